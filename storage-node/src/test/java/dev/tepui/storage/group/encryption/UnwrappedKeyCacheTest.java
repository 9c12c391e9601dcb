package dev.tepui.storage.group.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests pool keys that only a key service can decrypt. */
@IntegrationTest
class UnwrappedKeyCacheTest {
    private static final byte[] KEY = new byte[Aes.KEY_BYTES];

    @TempDir
    Path root;

    private long now;
    private int asked;
    private boolean rejects;

    private byte[] respond(String sealed) {
        asked++;
        if (rejects) {
            throw new PoolKeyException("rejected: " + sealed);
        }
        return KEY;
    }

    @Test
    void shouldCallTheServiceOnceAndThenPeriodically() {
        UnwrappedKeyCache opened = new UnwrappedKeyCache(this::respond, () -> now);
        for (int i = 0; i < 3; i++) {
            assertThat(opened.open("sealed")).isEqualTo(KEY);
        }
        assertThat(asked).isEqualTo(1);

        rejects = true;
        now = 600_000;
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> opened.open("sealed")).hasMessage("rejected: sealed");
        }
        assertThat(asked).isEqualTo(2);
        rejects = false;
        now += 30_000;
        assertThat(opened.open("sealed")).isEqualTo(KEY);
    }

    /**
     * Migrates from a plaintext key in the Secret to one that only Vault can decrypt, without a restart or an
     * interruption.
     */
    @Test
    void shouldMigrateFromPlainKeysToSealedOnes() {
        PoolSecret secret = new PoolSecret(root.resolve("secret")).with(1);
        KeyRing ring = KeyRing.open(root.resolve("keys"), secret.directory(), this::respond)
                .orElseThrow();
        ring.forWriting(new KeyName("items", 1));
        assertThat(asked).isZero();

        rejects = true;
        secret.withEntry("key-2", "vault:v1:abc");
        ring.refresh();
        assertThat(ring.state().problem()).isEqualTo("rejected: vault:v1:abc");
        assertThat(ring.state().current()).startsWith("key-1 (");

        rejects = false;
        KeyRing next = KeyRing.open(root.resolve("keys"), secret.directory(), this::respond)
                .orElseThrow();
        assertThat(next.state().current()).startsWith("key-2 (");
        assertThat(next.state().removable()).containsExactly("key-1");
        secret.without(1);
        assertThat(KeyRing.open(root.resolve("keys"), secret.directory(), this::respond))
                .isPresent();
        assertThatThrownBy(() -> KeyRing.open(root.resolve("keys"), secret.directory()))
                .hasMessageContaining("is not valid base64");
    }
}
