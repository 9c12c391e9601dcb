package dev.tepui.operator.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClaimedAudiencesTest {
    private static String token(String claims) {
        byte[] json = claims.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return "e30." + Base64.getUrlEncoder().withoutPadding().encodeToString(json) + ".c2ln";
    }

    @Test
    void shouldReviewATokenForItsOwnPool() {
        assertThat(ClaimedAudiences.of(token("{'aud': ['vault', 'tepui.dev/default']}")))
                .containsExactly("tepui.dev/default");
        assertThat(ClaimedAudiences.of(token("{'aud': 'tepui.dev/default.shop'}")))
                .containsExactly("tepui.dev/default.shop");
    }

    @Test
    void shouldNeverReviewATokenForTheApiServer() {
        assertThat(List.of(token("{'aud': ['https://kubernetes']}"), token("{}"), token("{"), "a.?.c", "opaque"))
                .allSatisfy(token -> assertThat(ClaimedAudiences.of(token)).containsExactly("tepui.dev"));
    }
}
