package dev.tepui.storage.group.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.store.StoreException;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@IntegrationTest
class KeyRingTest {
    private static final KeyName ITEMS = new KeyName("items", 12);
    private static final byte[] PLACE = {1, 2, 3};
    private static final byte[] VALUE = "a value".getBytes(UTF_8);

    @TempDir
    Path root;

    private Path keys;
    private PoolSecret secret;

    @BeforeEach
    void begin() {
        keys = root.resolve("keys");
        secret = new PoolSecret(root.resolve("secret"));
    }

    private KeyRing open() {
        return KeyRing.open(keys, secret.directory()).orElseThrow();
    }

    private byte[] seal() {
        return open().forWriting(ITEMS).seal(PLACE, VALUE);
    }

    @Test
    void shouldReadAfterARestartWhatItHasWritten() {
        secret.with(1);
        byte[] sealed = seal();
        assertThat(sealed).hasSize(VALUE.length + DataKey.OVERHEAD_BYTES);
        assertThat(open().open(ITEMS, PLACE, sealed)).isEqualTo(VALUE);
        assertThat(open().open(ITEMS, PLACE, VALUE)).isEqualTo(VALUE);
    }

    /** Even in processes that start from identical files, as after an old copy of a volume was restored. */
    @Test
    void shouldNeverUseANonceTwiceWithOneKey() {
        secret.with(1);
        Set<String> used = new HashSet<>();
        for (int process = 0; process < 20; process++) {
            DataKey key = open().forWriting(ITEMS);
            for (int i = 0; i < 300; i++) {
                // This prefix alone determines the key and the nonce.
                assertThat(used.add(new String(
                                key.seal(PLACE, VALUE), 0, 17, java.nio.charset.StandardCharsets.ISO_8859_1)))
                        .isTrue();
            }
        }
    }

    @Test
    void shouldRejectAMovedOrCorruptValue() {
        secret.with(1);
        KeyRing ring = open();
        byte[] sealed = ring.forWriting(ITEMS).seal(PLACE, VALUE);
        assertThatThrownBy(() -> ring.open(ITEMS, new byte[] {1, 2, 4}, sealed)).isInstanceOf(StoreException.class);
        ring.forWriting(new KeyName("items", 13));
        assertThatThrownBy(() -> ring.open(new KeyName("items", 13), PLACE, sealed))
                .isInstanceOf(StoreException.class);
        sealed[20] ^= 1;
        assertThatThrownBy(() -> ring.open(ITEMS, PLACE, sealed))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("items-12");
    }

    @Test
    void shouldEncryptNothingWithoutAKeyAndWithoutAnythingEncrypted() {
        assertThat(KeyRing.open(keys, null)).isEmpty();
        assertThat(keys).doesNotExist();
    }

    @Test
    void shouldReportTheMissingKeyAndChangeNothing() throws IOException {
        secret.with(3);
        byte[] sealed = seal();
        byte[] before = Files.readAllBytes(keys.resolve("items-12"));

        assertThatThrownBy(() -> KeyRing.open(keys, null))
                .isInstanceOf(PoolKeyException.class)
                .hasMessageContaining("it needs key-3 (")
                .hasMessageContaining("was given no key");
        secret.without(3).with(4);
        assertThatThrownBy(this::open)
                .isInstanceOf(PoolKeyException.class)
                .hasMessageContaining("was given key-4 (")
                .hasMessageContaining("it needs key-3 (");
        // Another key under the same name.
        secret.without(4).with(3, "another");
        assertThatThrownBy(this::open).isInstanceOf(PoolKeyException.class).hasMessageContaining("it needs key-3 (");

        assertThat(Files.readAllBytes(keys.resolve("items-12"))).isEqualTo(before);
        secret.with(3);
        assertThat(open().open(ITEMS, PLACE, sealed)).isEqualTo(VALUE);
    }

    @Test
    void shouldFollowAChangeOfThePoolsKeysWithoutARestart() {
        secret.with(1);
        KeyRing ring = open();
        byte[] sealed = ring.forWriting(ITEMS).seal(PLACE, VALUE);
        assertThat(ring.state().removable()).isEmpty();

        secret.with(2);
        ring.refresh();
        assertThat(ring.state().current()).startsWith("key-2 (");
        assertThat(ring.state().removable()).containsExactly("key-1");
        // The user rolls back to the first key.
        secret.without(2);
        KeyRing next = open();
        assertThat(next.open(ITEMS, PLACE, sealed)).isEqualTo(VALUE);

        secret.with(2);
        next.refresh();
        secret.without(1);
        assertThat(open().open(ITEMS, PLACE, sealed)).isEqualTo(VALUE);
        assertThat(open().state().removable()).isEmpty();
        secret.with(1).without(2);
        assertThatThrownBy(this::open).isInstanceOf(PoolKeyException.class).hasMessageContaining("key-2");
    }

    /** Entries are symbolic links into a hidden directory, which is replaced as a whole. */
    @Test
    void shouldReadASecretAsKubernetesMountsIt() throws IOException {
        PoolSecret first = new PoolSecret(root.resolve("secret").resolve("..first")).with(1);
        PoolSecret second = new PoolSecret(root.resolve("secret").resolve("..second"))
                .with(1)
                .with(2);
        Path data = secret.directory().resolve("..data");
        Files.createSymbolicLink(data, first.directory().getFileName());
        Files.createSymbolicLink(secret.directory().resolve("key-1"), Path.of("..data", "key-1"));
        KeyRing ring = open();
        assertThat(ring.state().current()).startsWith("key-1 (");
        Files.delete(data);
        ring.refresh();
        assertThat(ring.state().problem()).isNotNull();
        Files.createSymbolicLink(data, second.directory().getFileName());
        Files.createSymbolicLink(secret.directory().resolve("key-2"), Path.of("..data", "key-2"));
        ring.refresh();
        assertThat(ring.state().current()).startsWith("key-2 (");
        assertThat(ring.state().problem()).isNull();
    }

    @Test
    void shouldContinueWhileTheSecretIsInvalid() {
        secret.with(1);
        KeyRing ring = open();
        byte[] sealed = ring.forWriting(ITEMS).seal(PLACE, VALUE);
        secret.without(1);
        ring.refresh();
        assertThat(ring.state().problem()).contains("there is no key in");
        assertThat(ring.open(ITEMS, PLACE, ring.forWriting(ITEMS).seal(PLACE, VALUE)))
                .isEqualTo(VALUE);
        ring.forWriting(new KeyName("requests"));
        secret.with(1);
        ring.refresh();
        assertThat(ring.state().problem()).isNull();
        assertThat(open().open(ITEMS, PLACE, sealed)).isEqualTo(VALUE);
    }

    @ParameterizedTest
    @CsvSource({
        "key-1,c2hvcnQ=,has 5 bytes",
        "key-1,not base 64!,is not valid base64",
        "Key-1,AAAA,is not a key",
        "password,AAAA,is not a key"
    })
    void shouldExplainTheRequiredKeyFormat(String name, String content, String problem) {
        secret.withEntry(name, content);
        assertThatThrownBy(this::open)
                .isInstanceOf(PoolKeyException.class)
                .hasMessageContaining(problem)
                .hasMessageContaining("openssl rand -base64 32");
        assertThat(keys).doesNotExist();
    }

    @Test
    void shouldDestroyAKeyPermanently() throws IOException {
        secret.with(1);
        KeyRing ring = open();
        byte[] sealed = ring.forWriting(ITEMS).seal(PLACE, VALUE);
        ring.destroy(ITEMS);
        assertThat(Files.list(keys)).isEmpty();
        assertThatThrownBy(() -> ring.open(ITEMS, PLACE, sealed))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("its key has been deleted");
    }

    @Test
    void shouldStartAfterACrashInTheMiddleOfAChange() throws IOException {
        secret.with(1);
        byte[] sealed = seal();
        Files.write(keys.resolve("items-12.new"), new byte[] {1, 2});
        KeyRing ring = open();
        assertThat(ring.names()).containsExactly(ITEMS);
        assertThat(ring.open(ITEMS, PLACE, sealed)).isEqualTo(VALUE);
        assertThat(Files.list(keys)).containsExactly(keys.resolve("items-12"));
    }

    @Test
    void shouldRejectACorruptKey() throws IOException {
        secret.with(1);
        seal();
        byte[] content = Files.readAllBytes(keys.resolve("items-12"));
        content[30] ^= 1;
        Files.write(keys.resolve("items-12"), content);
        assertThatThrownBy(this::open).isInstanceOf(StoreException.class).hasMessageContaining("items-12 is damaged");
    }

    @Test
    void shouldShareAKeyWithMembersOfThePool() {
        secret.with(1);
        KeyRing.Parcel parcel = open().newParcel().orElseThrow();
        byte[] sealed = parcel.key().seal(PLACE, VALUE);
        // The other member has received a new key and no longer has the first.
        KeyRing other =
                KeyRing.open(root.resolve("other"), secret.with(2).directory()).orElseThrow();
        assertThat(other.openParcel(parcel.wrapped()).open(PLACE, sealed)).isEqualTo(VALUE);
        assertThat(parcel.toString()).doesNotContain("secret");
    }
}
