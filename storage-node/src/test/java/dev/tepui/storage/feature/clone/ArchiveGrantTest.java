package dev.tepui.storage.feature.clone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Position;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArchiveGrantTest {
    private static final Archive ARCHIVE =
            new Archive("a-pool", "an-id", "continuous-1", 1).endingAt(List.of(Position.endOf(20)));
    private static final ArchiveGrant GRANT = new ArchiveGrant(ARCHIVE, 5_000, 9_000);

    @Test
    void shouldAcceptOnlyAnUnchangedTokenOfThisPoolUntilItExpires() {
        String token = GRANT.token("secret");

        assertThat(ArchiveGrant.verify(token, "secret", 8_999)).isEqualTo(GRANT);
        assertThat(ArchiveGrant.verify(token, "secret", 9_000)).isNull();
        assertThat(ArchiveGrant.verify(token, "another", 0)).isNull();
        assertThat(ArchiveGrant.verify("", "secret", 0)).isNull();
        byte[] bytes = Base64.getDecoder().decode(token);
        for (int i = 0; i < bytes.length; i++) {
            byte[] changed = bytes.clone();
            changed[i] ^= 1;
            assertThat(ArchiveGrant.verify(Base64.getEncoder().encodeToString(changed), "secret", 0))
                    .isNull();
        }
    }
}
