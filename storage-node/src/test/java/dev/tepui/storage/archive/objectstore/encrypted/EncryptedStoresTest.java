package dev.tepui.storage.archive.objectstore.encrypted;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.archive.objectstore.ObjectStore;
import dev.tepui.storage.archive.objectstore.ObjectStoreException;
import dev.tepui.storage.archive.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.archive.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.PoolSecret;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class EncryptedStoresTest {
    private static final String MARKER = "nobody-may-read-this";
    private static final String NAME = "pools/one/backups/b";

    @TempDir
    Path root;

    private final MemoryObjectStore objects = new MemoryObjectStore();
    private PoolSecret secret;

    /** A member of a pool. */
    private final class Member {
        private final KeyRing ring;
        private final ObjectKeys keys;
        private final ObjectStore store;

        Member(String name, String pool, PoolSecret secret) {
            ring = KeyRing.open(root.resolve(name), secret.directory()).orElseThrow();
            ring.activate();
            keys = new ObjectKeys(objects, ring, () -> Optional.of(pool));
            store = new EncryptedStore(objects, keys);
        }

        void refresh() {
            ring.refresh();
            keys.refresh();
        }
    }

    @BeforeEach
    void begin() {
        secret = new PoolSecret(root.resolve("secret")).with(1);
    }

    private Member member(String name) {
        return new Member(name, "one", secret);
    }

    private static String read(ObjectStore store, String name) throws IOException {
        try (InputStream content = store.get(name)) {
            return new String(content.readAllBytes(), UTF_8);
        }
    }

    @Test
    void shouldReadWhatAnyMemberHasWritten() throws IOException {
        Member one = member("a");
        one.store.put(NAME, MARKER.getBytes(UTF_8));
        for (String object : objects.names()) {
            try (InputStream content = objects.get(object)) {
                assertThat(new String(content.readAllBytes(), StandardCharsets.ISO_8859_1))
                        .doesNotContain(MARKER);
            }
        }
        assertThat(read(one.store, NAME)).isEqualTo(MARKER);
        assertThat(read(member("b").store, NAME)).isEqualTo(MARKER);
        assertThat(read(new Member("c", "another", secret).store, NAME)).isEqualTo(MARKER);

        objects.put("plain", MARKER.getBytes(UTF_8));
        objects.put("empty", new byte[0]);
        assertThat(read(one.store, "plain")).isEqualTo(MARKER);
        assertThat(read(one.store, "empty")).isEmpty();
    }

    @Test
    void shouldNotOverwriteItsKeyAfterARestart() throws IOException {
        objects.lock();
        member("a").store.put("first", MARKER.getBytes(UTF_8));

        member("a").store.put("second", MARKER.getBytes(UTF_8));

        assertThat(read(member("b").store, "second")).isEqualTo(MARKER);
    }

    @Test
    void shouldWritePlaintextWhileAMemberHasNoKeys() throws IOException {
        Member one = member("a");
        one.ring.setReaderCheck(() -> false);
        one.store.put(NAME, MARKER.getBytes(UTF_8));
        assertThat(read(objects, NAME)).isEqualTo(MARKER);
    }

    /** A neighbouring pool may have other keys; its objects are neither damaged nor missing. */
    @Test
    void shouldReportWhichKeyIsMissing() {
        member("a").store.put(NAME, MARKER.getBytes(UTF_8));
        Member other = new Member("b", "other", new PoolSecret(root.resolve("other secret")).with(2));
        assertThatThrownBy(() -> other.store.get(NAME))
                .isInstanceOfSatisfying(
                        ObjectStoreException.class, e -> assertThat(e.kind()).isEqualTo(Kind.CREDENTIALS))
                .hasMessageContaining("it needs key-1 (");
        other.refresh();
        assertThat(other.keys.areUpToDate()).isTrue();

        objects.delete(objects.names().getFirst());
        assertThatThrownBy(() -> member("c").store.get(NAME))
                .isInstanceOfSatisfying(
                        ObjectStoreException.class, e -> assertThat(e.kind()).isEqualTo(Kind.CREDENTIALS))
                .hasMessageContaining("its data key is missing");
    }

    @Test
    void shouldNameTheKeyThatBackupsNeed() {
        member("a").store.put(NAME, MARKER.getBytes(UTF_8));
        Member other = new Member("b", "other", new PoolSecret(root.resolve("other secret")).with(2));

        assertThat(new MissingKeys(objects, other.ring).find()).contains("keys/one/", "it needs key-1 (");
        assertThat(new MissingKeys(objects, null).find()).contains("needs key-1 (", "no spec.encryption");
        assertThat(new MissingKeys(objects, new Member("c", "other", secret).ring).find())
                .isNull();
    }

    @Test
    void shouldNotNeedTheOldKeyAfterRewrapping() throws IOException {
        Member gone = member("gone");
        gone.store.put(NAME, MARKER.getBytes(UTF_8));
        Member stays = member("a");
        Member late = member("late");
        late.refresh();
        secret.with(2);
        stays.refresh();
        assertThat(stays.keys.areUpToDate()).isTrue();
        secret.without(1);
        assertThat(read(member("b").store, NAME)).isEqualTo(MARKER);

        // A member that has not yet seen the removal of the first key does not reintroduce it.
        stays.refresh();
        late.keys.refresh();
        secret.without(2).with(1);
        assertThatThrownBy(() -> new Member("c", "one", secret).store.get(NAME))
                .hasMessageContaining("it needs key-2 (");
    }
}
