package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.DamagedFiles;
import dev.tepui.storage.group.store.ExportedFile;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.integrity.damage.Incident;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.pool.integrity.damage.RepairTransition;
import dev.tepui.storage.task.Pacer;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class StoreIntegrityTest {

    private static final int ITEMS = 200;
    private static final Store.Range ALL = new Store.Range(Family.ITEMS, key(0), key(ITEMS));

    @TempDir
    Path directory;

    private Incidents incidents;
    private RocksStore store;

    @BeforeEach
    void writeOneFile() {
        incidents = new Incidents(directory, () -> 0, true);
        open();
        WriteBatch batch = new WriteBatch();
        Random random = new Random(1);
        for (int item = 0; item < ITEMS; item++) {
            byte[] value = new byte[2_000];
            random.nextBytes(value);
            batch.put(Family.ITEMS, key(item), value);
        }
        store.write(batch);
        store.flush();
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void shouldReportNothingForIntactFiles() {
        scrub();
        assertThat(incidents.all()).isEmpty();
    }

    @Test
    void shouldDeleteOnlyTheRangeOfADamagedFile() throws IOException {
        store.compact(ALL);
        DamagedFiles.flipMiddleByte(table());
        put(ITEMS + 1);

        scrub();

        Damage damage = incidents.present().getFirst();
        assertThat(damage.extent()).isEqualTo(Damage.Extent.TABLE_FILE);
        assertThat(new Bytes(damage.unreadable().from())).isBetween(new Bytes(key(90)), new Bytes(key(110)));
        assertThat(store.tryDiscard(damage)).isTrue();
        assertThat(store.get(Family.ITEMS, key(100))).isNull();
        assertThat(store.get(Family.ITEMS, key(ITEMS + 1))).isNotNull();
        assertThat(store.needsRestart()).isFalse();
    }

    @Test
    void shouldAcceptWritesAfterARestartWhenACompactionHasMetDamage() throws IOException {
        DamagedFiles.flipMiddleByte(table());
        await().ignoreExceptionsInstanceOf(StoreException.class).until(() -> {
            if (!store.needsRestart()) {
                put(1);
                store.flush();
            }
            return store.needsRestart();
        });
        assertThat(incidents.present()).extracting(Damage::finder).containsExactly(Damage.Finder.COMPACTION);
        assertThatThrownBy(store::close).isInstanceOf(StoreException.class);

        open();
        for (int flush = 0; flush < 10; flush++) {
            put(1);
            store.flush();
        }

        assertThat(store.needsRestart()).isFalse();
        assertThat(store.get(Family.ITEMS, key(0))).isNotNull();
    }

    @Test
    void shouldServeTheRestWhenAFileIsMissingAtTheStart() throws IOException {
        store.compact(ALL);
        Path file = table();
        put(ITEMS + 1);
        store.close();
        Files.delete(file);

        open();

        assertThat(incidents.present()).extracting(Damage::file).containsExactly(file);
        assertThatThrownBy(() -> store.get(Family.ITEMS, key(0))).isInstanceOf(DamageException.class);
        assertThat(store.get(Family.ITEMS, key(ITEMS + 1))).isNotNull();
        assertThat(store.tryDiscard(incidents.present().getFirst())).isTrue();
        incidents.advance(Incident::isPresent, RepairTransition.DATA_DISCARDED);
        assertThat(store.needsRestart()).isTrue();
    }

    @Test
    void shouldWithdrawAVerdictWhenTheFileReadsCorrectly() throws IOException {
        Path file = table();
        byte[] content = Files.readAllBytes(file);
        DamagedFiles.flipMiddleByte(file);
        scrub();
        Damage damage = incidents.present().getFirst();
        assertThat(store.recheck(damage)).map(Damage::cause).contains(Damage.Cause.CORRUPTION);

        Files.write(file, content);

        assertThat(incidents.tryWithdraw(damage, store.recheck(damage))).isTrue();
        store.resumeCompactions();
        await("the file is compacted").until(() -> {
            put(1);
            store.flush();
            return Files.notExists(file);
        });
    }

    @Test
    void shouldFailAnExportWhoseSnapshotHasLostAFile() throws IOException {
        store.compact(ALL);
        try (Store.Snapshot view = store.snapshot()) {
            ExportedFile exported =
                    store.exportRanges(view, List.of(ALL)).firstEntry().getValue();
            DamagedFiles.flipMiddleByte(table());
            scrub();

            assertThat(store.tryDiscard(incidents.present().getFirst())).isTrue();

            assertThatThrownBy(() -> exported.writeTo(directory.resolve("exported")))
                    .hasMessageContaining("a repair has deleted a table file");
        }
    }

    @Test
    void shouldFindADamagedManifestAndRewriteItAtTheEnd() throws IOException {
        DamagedFiles.flipMiddleByte(manifest());

        scrub();
        store.close();
        open();

        assertThat(incidents.present()).extracting(Damage::extent).containsExactly(Damage.Extent.STORE);
        assertThat(store.get(Family.ITEMS, key(0))).isNotNull();
    }

    /** RocksDB would skip the edit that adds a file, and apply the later edits of the next block. */
    @Test
    void shouldFindAZeroedRecordHeaderInTheManifest() throws IOException {
        Path manifest = manifest();
        long before = Files.size(manifest);
        flushKeyOf(1_000);
        long damaged = Files.size(manifest);
        // An edit has the key twice. A block ends when less than a header fits.
        flushKeyOf(1_000 + (int) (32_768 - 2 - damaged - (damaged - before)) / 2);
        assertThat(Files.size(manifest)).isBetween(32_768L - 6, 32_768L);
        flushKeyOf(2_000);
        store.close();
        DamagedFiles.overwrite(manifest, damaged, new byte[7]);

        assertThatThrownBy(this::open).isInstanceOf(DamageException.class).hasMessageContaining("MANIFEST");
    }

    private void flushKeyOf(int length) {
        WriteBatch batch = new WriteBatch();
        batch.put(Family.ITEMS, Arrays.copyOf(key(length), length), new byte[] {1});
        store.write(batch);
        store.flush();
    }

    private Path manifest() throws IOException {
        Path database = store.databaseDirectory();
        return database.resolve(Files.readString(database.resolve("CURRENT")).strip());
    }

    @Test
    void shouldNotCreateAnEmptyDatabaseOverOneWithoutItsPointer() throws IOException {
        Path file = table();
        store.close();
        Files.delete(file.resolveSibling("CURRENT"));

        assertThatThrownBy(this::open).isInstanceOf(DamageException.class);
        assertThat(file).exists();
    }

    @Test
    void shouldRejectADamagedExport() throws IOException {
        Path export = Files.createDirectory(directory.resolve("export"));
        try (Store.Snapshot view = store.snapshot()) {
            List<String> files = WholeExport.write(store, view, List.of(ALL), export);
            store.verifyFiles(export, files);
            DamagedFiles.flipMiddleByte(export.resolve(files.getFirst()));

            assertThatThrownBy(() -> store.verifyFiles(export, files)).isInstanceOf(DamageException.class);
        }
        assertThat(incidents.present()).as("damage of the store itself").isEmpty();
    }

    private void open() {
        store = RocksStore.open(directory.resolve("store"), StoreLimits.ONE_GIBIBYTE_POD, null, incidents);
    }

    private void put(int item) {
        WriteBatch batch = new WriteBatch();
        batch.put(Family.ITEMS, key(item), new byte[] {1});
        store.write(batch);
    }

    private void scrub() {
        store.verifiableFiles()
                .list()
                .keySet()
                .forEach(file -> store.verifiableFiles().verify(file, Pacer.NONE));
    }

    private Path table() {
        return store.verifiableFiles().list().keySet().stream()
                .filter(RocksFiles::isTable)
                .findAny()
                .orElseThrow();
    }

    private static byte[] key(int item) {
        return StoreLayout.itemsFrom(1, item);
    }
}
