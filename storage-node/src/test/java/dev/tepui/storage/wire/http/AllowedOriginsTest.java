package dev.tepui.storage.wire.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedOriginsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://localhost",
                "https://localhost:5173",
                "http://shop.localhost:3000",
                "http://127.0.0.1:8100",
                "http://[::1]:3000"
            })
    void shouldAllowLoopbackOrigins(String origin) {
        assertThat(AllowedOrigins.LOOPBACK.allows(origin)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "https://example.com",
                "http://localhost.example.com",
                "http://notlocalhost",
                "http://127.0.0.1.example.com",
                "http://192.0.2.1:8000"
            })
    void shouldAllowOtherOriginsOnlyWithTheWildcard(String origin) {
        assertThat(AllowedOrigins.LOOPBACK.allows(origin)).isFalse();
        assertThat(AllowedOrigins.of(List.of("*")).allows(origin)).isTrue();
    }

    @Test
    void shouldAllowExactlyTheListedOriginsBesideLoopback() {
        AllowedOrigins origins = AllowedOrigins.of(List.of("https://App.example.com:443", "http://example.com:8080"));

        assertThat(List.of("https://app.example.com", "http://example.com:8080", "http://localhost"))
                .allMatch(origins::allows);
        assertThat(List.of("http://app.example.com", "http://example.com", "https://app.example.com.example.org"))
                .noneMatch(origins::allows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "example.com", "https://example.com/", "https://*.example.com"})
    void shouldRejectAnEntryThatIsNoOrigin(String entry) {
        assertThatIllegalArgumentException().isThrownBy(() -> AllowedOrigins.of(List.of(entry)));
    }
}
