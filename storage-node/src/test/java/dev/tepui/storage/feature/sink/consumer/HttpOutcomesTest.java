package dev.tepui.storage.feature.sink.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.item.Bytes;
import java.net.ConnectException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpOutcomesTest {
    /** 2025-11-24T16:00:00Z. */
    private static final long NOW = 1_764_000_000_000L;

    @ParameterizedTest
    @ValueSource(ints = {200, 202, 204})
    void shouldTreatEvery2xxStatusAsAccepted(int status) {
        assertThat(outcome(status, null)).isEqualTo(new SendOutcome.Accepted());
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 401, 403, 405, 410, 413, 415, 422})
    void shouldTreatAClientErrorAsARejection(int status) {
        assertThat(outcome(status, null)).isEqualTo(new SendOutcome.Rejected(status, "HTTP " + status));
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 307, 404, 408, 409, 425, 429, 500, 502, 503, 504})
    void shouldRetryWhenTheStatusIsUnrelatedToTheEvents(int status) {
        assertThat(outcome(status, null)).isEqualTo(new SendOutcome.Unavailable(status, "HTTP " + status, 0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "429 | 7                             | 7000",
                "503 | 0                             | 0",
                "503 | Mon, 24 Nov 2025 16:01:30 GMT | 90000",
                "503 | Mon, 24 Nov 2025 15:00:00 GMT | 0",
                "503 | 99999999                      | 600000",
                "503 | 99999999999999999999          | 0",
                "503 | soon                          | 0",
                "500 | 7                             | 0",
            })
    void shouldHonourRetryAfter(int status, String header, long millis) {
        assertThat(((SendOutcome.Unavailable) outcome(status, header)).retryAfterMillis())
                .isEqualTo(millis);
    }

    @Test
    void shouldNotQuoteAMalformedResponse() {
        assertThat(HttpOutcomes.of(new IllegalArgumentException("invalid version format: CARD=4111")))
                .isEqualTo(new SendOutcome.Unavailable(SendOutcome.NO_STATUS, "no valid HTTP response", 0));
    }

    @Test
    void shouldReportWhyThereIsNoResponse() {
        assertThat(HttpOutcomes.of(new CompletionException(new ConnectException("Connection refused"))))
                .isEqualTo(new SendOutcome.Unavailable(SendOutcome.NO_STATUS, "Connection refused", 0));
        assertThat(HttpOutcomes.of(new IllegalStateException()))
                .isEqualTo(new SendOutcome.Unavailable(SendOutcome.NO_STATUS, "no valid HTTP response", 0));
    }

    private static SendOutcome outcome(int status, String retryAfter) {
        return HttpOutcomes.of(new Poster.Response(status, retryAfter, null, new Bytes(new byte[0])), NOW);
    }
}
