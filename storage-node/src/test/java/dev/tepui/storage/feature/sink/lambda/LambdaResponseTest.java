package dev.tepui.storage.feature.sink.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.feature.sink.destination.SendOutcome.Accepted;
import dev.tepui.storage.feature.sink.destination.SendOutcome.FailedAt;
import dev.tepui.storage.feature.sink.destination.SendOutcome.FunctionError;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.wire.json.SequenceNumber;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the bodies, {@code #0} to {@code #2} stand for the sequence numbers of the batch, and ' for a double quote. */
class LambdaResponseTest {
    private static final List<Change> SENT = Stream.of(7, 8, 12)
            .map(index -> new Change(
                    new Position(index, 0), 0, Change.Kind.INSERT, Change.Cause.CLIENT, 0, null, null, null, 0))
            .toList();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{}",
                "'done'",
                "{'batchItemFailures':[]}",
                "{'batchItemFailures':null}",
                "{'nested':{'batchItemFailures':[{}],'errorType':'x'}}",
                "{'errorType':null,'errorMessage':null}"
            })
    void shouldAcceptAnEmptyOrNullListOrResponse(String body) {
        assertThat(pushed(body, true)).isEqualTo(new Accepted());
        assertThat(pulled(body, true)).isEqualTo(new Accepted());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'batchItemFailures':[{'itemIdentifier':'#1'}]}",
                "{'batchItemFailures':[{'itemIdentifier':'#2'},{'why':[{}],'itemIdentifier':'#1'}],'other':[1]}",
                "{'batchItemFailures':[{'itemIdentifier':#1},{'itemIdentifier':'#2'}]}",
                "{'batchItemFailures':[{'itemIdentifier':'#1'}],'batchItemFailures':[]}"
            })
    void shouldResumeAtTheLowestFailedSequenceNumber(String body) {
        assertThat(pulled(body, true))
                .isInstanceOfSatisfying(
                        FailedAt.class, failed -> assertThat(failed.index()).isEqualTo(1));
        assertThat(pushed(body, true)).isEqualTo(pulled(body, true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'batchItemFailures':[{'itemIdentifier':''}]}",
                "{'batchItemFailures':[{'itemIdentifier':null}]}",
                "{'batchItemFailures':[{'id':'#1'}]}",
                "{'batchItemFailures':[{'itemIdentifier':'#2'},{'itemIdentifier':'confidential'}]}",
                "{'batchItemFailures':['#1']}",
                "{'batchItemFailures':'#1'}",
                "{'batchItemFailures':[{'itemIdentifier':'#2'}",
                "confidential"
            })
    void shouldFailTheWholeBatchForAnInvalidReportOnlyIfReportsAreEnabled(String body) {
        assertThat(pulled(body, true))
                .isInstanceOfSatisfying(
                        FunctionError.class, error -> assertThat(error.reason()).doesNotContain("confidential"));
        assertThat(pulled(body, false)).isEqualTo(new Accepted());
        assertThat(pushed(body, false)).isEqualTo(new Accepted());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'errorType':'Error','errorMessage':'confidential','trace':[]}",
                "{'stackTrace':['a'],'errorMessage':'confidential'}",
                "Task timed out after 3.00 seconds"
            })
    void shouldDetectTheErrorsThatTheEmulatorSendsWithStatus200(String body) {
        assertThat(pushed(body, false))
                .isInstanceOfSatisfying(
                        FunctionError.class, error -> assertThat(error.reason()).doesNotContain("confidential"));
        assertThat(pulled(body, false)).isEqualTo(new Accepted());
    }

    @Test
    void shouldDetectTheFunctionErrorHeader() {
        assertThat(LambdaResponse.outcome(bytes("{}"), "Unhandled", SENT, false))
                .isInstanceOf(FunctionError.class);
    }

    @Test
    void shouldRejectDeepNesting() {
        assertThat(pulled("{'a':" + "[".repeat(100_000), true)).isInstanceOf(FunctionError.class);
    }

    private static SendOutcome pushed(String body, boolean reportsItemFailures) {
        return LambdaResponse.outcome(bytes(body), null, SENT, reportsItemFailures);
    }

    private static SendOutcome pulled(String body, boolean reportsItemFailures) {
        return LambdaResponse.outcomeOfResult(bytes(body), SENT, reportsItemFailures);
    }

    private static byte[] bytes(String body) {
        String json = body.replace('\'', '"');
        for (int i = 0; i < SENT.size(); i++) {
            json = json.replace("#" + i, SequenceNumber.of(SENT.get(i).position()));
        }
        return json.getBytes(StandardCharsets.UTF_8);
    }
}
