package dev.tepui.storage.model.table;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlsTest {
    @ParameterizedTest
    @CsvSource({
        "https://hooks.example/services/T0/secret, https://hooks.example",
        "http://shop:8080/?token=secret, http://shop:8080",
        "https://shop?token=a@secret, https://shop",
        "https://user:secret@shop, https://shop",
        "http://[::1]:80/, http://[::1]:80"
    })
    void shouldNameOnlyTheOriginOfASinkInItsDeadLetters(String url, String origin) {
        assertThat(new StreamSink.Endpoint(url, 10, null).target().describe()).isEqualTo(origin);
    }
}
