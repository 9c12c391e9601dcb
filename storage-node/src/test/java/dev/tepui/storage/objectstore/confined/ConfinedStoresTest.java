package dev.tepui.storage.objectstore.confined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.PoolSecret;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.directory.DirectoryStores;
import dev.tepui.storage.objectstore.encrypted.EncryptedStores;
import dev.tepui.storage.objectstore.encrypted.ObjectKeys;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three pools share the bucket {@code store}: this one, a plain one, and an encrypted one with another prefix. */
@IntegrationTest
class ConfinedStoresTest {
    private static final String OWN = "store/shop/default";
    private static final String BACKUPS = "holds the backups of a pool";
    private static final byte[] CONTENT = {1, 2, 3};

    @TempDir
    private Path directory;

    private Path volume;

    @BeforeEach
    void writeBackups() throws IOException {
        volume = Files.createDirectory(directory.resolve("volume"));
        new DirectoryStores(volume, OWN).ofPool().put("pools/own/tables/a", CONTENT);
        backUp(new DirectoryStores(volume, "store/bank/default"));
        KeyRing ring = KeyRing.open(
                        directory.resolve("keys"),
                        new PoolSecret(directory.resolve("secret")).with(1).directory())
                .orElseThrow();
        ObjectStores plain = new DirectoryStores(volume, "store/other/prefix/hr/default");
        backUp(new EncryptedStores(
                plain, new ObjectKeys(plain.ofPool(), ring, () -> Optional.of("id"), () -> PoolVersion.NEWEST)));
    }

    private static void backUp(ObjectStores pool) {
        new PoolFiles(pool.ofPool(), "id").add(new PoolState(1, List.of(), List.of()), 1);
        pool.ofPool().put("pools/id/tables/a", CONTENT);
    }

    private ObjectStores confinedTo(String... locations) {
        return new ConfinedStores(
                new DirectoryStores(volume, OWN),
                StoreLocation.parse(OWN),
                Stream.of(locations).map(StoreLocation::parse).toList());
    }

    private static List<String> names(ObjectStore bucket, String prefix) {
        List<String> names = new ArrayList<>();
        bucket.list(prefix, entry -> names.add(entry.name()));
        return names;
    }

    private static void assertDenied(String reason, ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        ObjectStoreException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.DENIED))
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop/default/",
                "SHOP/Default/",
                "/shop//default/",
                "bank/default/",
                "bank/default/pools/id/tables/",
                "./bank/./default//pools/",
                "bank\\default\\",
                "other/prefix/hr/default/",
                "other/prefix/hr/default/pools/"
            })
    void shouldDenyTheBackupPrefixOfEveryPoolInEverySpelling(String prefix) {
        ObjectStore bucket = confinedTo("*").bucket("store");

        assertDenied(BACKUPS, () -> bucket.put(prefix + "a", CONTENT));
        assertDenied(BACKUPS, () -> bucket.get(prefix + "a"));
        assertDenied(BACKUPS, () -> bucket.delete(prefix + "a"));
        assertDenied(BACKUPS, () -> names(bucket, prefix));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "s", "shop/", "shop/default", "ba", "bank/default", "other/"})
    void shouldDenyAListingFromAboveABackupPrefix(String prefix) {
        ObjectStore bucket = confinedTo("*").bucket("store");

        assertDenied(BACKUPS, () -> names(bucket, prefix));
        assertDenied(BACKUPS, () -> bucket.get("bank/default/pools/id/tables/a"));
    }

    @Test
    void shouldAllowFilesBesideBackupsEvenWithTheirNames() throws IOException {
        List<String> files = List.of("bank/default-2/a", "bank/default-2/catalogues/id", "bank/default-2/pools/id/a");
        files.forEach(name -> confinedTo("*").bucket("store").put(name, CONTENT));
        ObjectStore bucket = confinedTo("*").bucket("store");

        assertThat(names(bucket, "bank/default-")).isEqualTo(files);
        try (InputStream content = bucket.get(files.getLast())) {
            assertThat(content.readAllBytes()).isEqualTo(CONTENT);
        }
    }

    @Test
    void shouldAllowOnlyTheAllowedLocations() {
        ObjectStores stores = confinedTo("store/shop.default", "moving");
        ObjectStore bucket = stores.bucket("store");

        bucket.put("shop.default/a", CONTENT);
        stores.bucket("moving").put("a", CONTENT);

        assertThat(names(bucket, "shop.default/")).containsExactly("shop.default/a");
        assertThat(stores.allowedPrefix("store", "shop.default/a")).isEqualTo("shop.default/");
        String advice = "use one of [store/shop.default/, moving/]";
        assertDenied(advice, () -> bucket.put("bank.default/a", CONTENT));
        assertDenied(advice, () -> bucket.get("shop.default-2/a"));
        assertDenied(advice, () -> names(bucket, "shop.default"));
        assertDenied(advice, () -> names(stores.bucket("moving-2"), ""));
        assertDenied("'..'", () -> bucket.get("shop.default/../bank.default/a"));
    }

    @Test
    void shouldProbeAgainAfterAnOutageButNeedNoPermissionToList() {
        MemoryObjectStore objects = new MemoryObjectStore();

        objects.failWith(new ObjectStoreException(Kind.UNAVAILABLE, "outage", null));
        assertThatThrownBy(() -> BackupPrefixes.isBackupPrefix(objects, "a/")).hasMessage("outage");

        objects.failWith(new ObjectStoreException(Kind.DENIED, "no s3:ListBucket", null));
        assertThat(BackupPrefixes.isBackupPrefix(objects, "a/")).isFalse();
    }
}
