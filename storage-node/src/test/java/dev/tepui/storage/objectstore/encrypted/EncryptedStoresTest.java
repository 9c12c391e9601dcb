package dev.tepui.storage.objectstore.encrypted;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.PoolSecret;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.memory.LockedStore;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@IntegrationTest
class EncryptedStoresTest {
    private static final String MARKER = "nobody-may-read-this";
    private static final String NAME = "pools/one/backups/b";

    @TempDir
    Path root;

    private final MemoryObjectStore objects = new MemoryObjectStore();
    private PoolSecret secret;
    private ObjectStore bucket = objects;
    private int poolVersion = PoolVersion.NEWEST;

    /** A member of a pool. */
    private final class Member {
        private final KeyRing ring;
        private final ObjectKeys keys;
        private final ObjectStore store;

        Member(String name, String pool, PoolSecret secret) {
            ring = KeyRing.open(root.resolve(name), secret.directory()).orElseThrow();
            keys = new ObjectKeys(bucket, ring, () -> Optional.of(pool), () -> poolVersion);
            store = new EncryptedStore(bucket, keys);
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNeedOnlyTheNewestKeyAfterEachRotation(boolean isLocked) throws IOException {
        bucket = isLocked ? new LockedStore(objects) : objects;
        member("removed").store.putOnce(NAME, MARKER.getBytes(UTF_8));
        for (int key = 2; key <= 4; key++) {
            secret.with(key);
            Member restarted = member("a");
            restarted.refresh();
            assertThat(restarted.keys.areUpToDate()).isTrue();
            secret.without(key - 1);
            restarted.refresh();

            Member successor = new Member("successor-" + key, "other", secret);
            assertThat(read(successor.store, NAME)).isEqualTo(MARKER);
            assertThat(new MissingKeys(objects, successor.ring).find()).isNull();
            assertThat(new MissingKeys(objects, null).find()).contains("key-" + key + " (");
        }
        List<String> names = objects.names();
        member("a").refresh();
        assertThat(objects.names()).isEqualTo(names);
    }

    /** Members of pool version 15 read only the object with the name of the key. */
    @Test
    void shouldRotateALockedKeyOnlyWhenAllMembersReadSupplements() {
        poolVersion = PoolVersion.PREVIOUS;
        Member one = member("a");
        one.store.put(NAME, MARKER.getBytes(UTF_8));
        List<String> names = objects.names();
        secret.with(2);
        one.refresh();
        objects.lock();
        secret.with(3);

        assertThatThrownBy(one::refresh).hasMessageContaining("when all members of the pool have been upgraded");
        assertThat(one.keys.areUpToDate()).isFalse();
        assertThat(objects.names()).isEqualTo(names);

        poolVersion++;
        one.refresh();
        assertThat(one.keys.areUpToDate()).isTrue();
    }

    @Test
    void shouldNotTakeTheLockOfItsKeyForThatOfTheObject() throws IOException {
        poolVersion = PoolVersion.PREVIOUS;
        bucket = new LockedStore(objects);
        Member one = member("a");

        assertThatThrownBy(() -> one.store.putOnce(NAME, MARKER.getBytes(UTF_8)))
                .isInstanceOf(ObjectStoreException.class);
        one.store.putOnce(NAME, MARKER.getBytes(UTF_8));

        assertThat(read(member("b").store, NAME)).isEqualTo(MARKER);
    }

    @Test
    void shouldRepairADamagedKeyThatIsLocked() throws IOException {
        member("a").store.put(NAME, MARKER.getBytes(UTF_8));
        objects.put(objects.names().getFirst(), "damaged".getBytes(UTF_8));
        objects.lock();

        member("a").store.put("second", MARKER.getBytes(UTF_8));

        assertThat(read(member("b").store, NAME)).isEqualTo(MARKER);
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
