package dev.tepui.storage.feature.backup.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.RecoveryWindow;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Reads stored metadata of lost pools: {@code pools/1} from before pool version 9, {@code pools/2} from version 9, and
 * {@code pools/3} from later versions. {@code -Dstored.update=true} writes the newest layout if it is missing.
 */
class StoredPoolFilesTest {
    private static final Path ALL = Path.of("src/test/resources/pools");
    private static final long THEN = 1_764_000_010_000L;

    private static final Table TABLE = new Table(
            7,
            "5f0c9a1e-0000-4000-8000-000000000001",
            new TableDefinition(
                    "orders",
                    List.of(new AttributeDefinition("id", KeyType.S)),
                    List.of(new KeyElement("id", Role.HASH)),
                    List.of(),
                    List.of(),
                    BillingMode.PAY_PER_REQUEST,
                    null,
                    Options.NONE.withContinuousBackups(new ContinuousBackupsSpecification(true, 7))),
            Table.Status.ACTIVE,
            null,
            THEN - 5_000);

    private static final Backup BACKUP = new Backup(
            "01764000010000-0a1b2c3d",
            "nightly",
            Backup.Type.USER,
            Backup.Status.AVAILABLE,
            TABLE,
            new Archive("lost", TABLE.id(), "backup-01764000010000-0a1b2c3d", 12),
            THEN,
            THEN + 2_000,
            0,
            3,
            300,
            "uid-1");

    private static final PoolState STATE = new PoolState(
            THEN + 60_000,
            List.of(new PoolState.RestorableTable(
                    TABLE,
                    new Archive("lost", TABLE.id(), TABLE.continuousBackups().archive(), 12),
                    THEN + 59_000,
                    null)),
            List.of("lost-before"));

    private static final PoolState NEWER_STATE = new PoolState(
            THEN + 120_000,
            List.of(new PoolState.RestorableTable(
                    TABLE,
                    new Archive("lost", TABLE.id(), TABLE.continuousBackups().archive(), 2)
                            .endingAt(List.of(Position.endOf(7), Position.START)),
                    THEN + 119_000,
                    null)),
            List.of("lost-before"));

    private static final PoolState.RestorableTable WITH_WINDOW = new PoolState.RestorableTable(
            TABLE,
            NEWER_STATE.tables().getFirst().archive(),
            THEN + 179_000,
            new RecoveryWindow(THEN, List.of(new ArchiveGap(THEN + 10_000, THEN + 20_000))));

    private static final PoolState STATE_WITH_WINDOW = new PoolState(THEN + 180_000, List.of(WITH_WINDOW), List.of());
    private static final Backup OF_DELETED_TABLE = WITH_WINDOW.toBackup(new MemoryObjectStore(), THEN + 180_000);

    @BeforeAll
    static void write() throws IOException {
        Path directory = ALL.resolve("3");
        if (!Boolean.getBoolean("stored.update") || Files.exists(directory)) {
            return;
        }
        MemoryObjectStore store = new MemoryObjectStore();
        PoolFiles files = new PoolFiles(store, "lost");
        files.add(STATE_WITH_WINDOW, 43);
        files.put(OF_DELETED_TABLE);
        for (String name : store.names()) {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.write(directory.resolve(name), store.get(name).readAllBytes());
        }
    }

    @Test
    void shouldFindTheNewestStateOfAnUpgradedPool() throws IOException {
        PoolFiles lost = new PoolFiles(stored("2"), "new").others().getFirst();

        assertThat(lost.state()).isEqualTo(NEWER_STATE);
        assertThat(lost.version()).isEqualTo(42);
    }

    @Test
    void shouldFindTheRecoveryWindowsOfALostPool() throws IOException {
        PoolFiles lost = new PoolFiles(stored("3"), "new").others().getFirst();

        assertThat(lost.state()).isEqualTo(STATE_WITH_WINDOW);
        assertThat(lost.backup(OF_DELETED_TABLE.id())).isEqualTo(OF_DELETED_TABLE);
        assertThat(OF_DELETED_TABLE.window()).isEqualTo(WITH_WINDOW.window());
    }

    @Test
    void shouldNotFallBackToTheDiscoveryObjectWhenAllStatesAreDamaged() throws IOException {
        MemoryObjectStore store = stored("2");
        store.names().stream()
                .filter(name -> name.contains("/states/"))
                .forEach(name -> store.put(name, new byte[] {1, 2, 3}));

        PoolFiles lost = new PoolFiles(store, "new").others().getFirst();

        assertThatThrownBy(lost::state)
                .isInstanceOf(ObjectStoreException.class)
                .hasMessageContainingAll("pools/lost/states/", "checksum");
        assertThat(lost.intactState()).isNull();
    }

    @Test
    void shouldReadTheMetadataOfALostPool() throws IOException {
        MemoryObjectStore store = stored("1");
        List<PoolFiles> others = new PoolFiles(store, "new").others();
        assertThat(others).extracting(PoolFiles::pool).containsExactly("lost");

        PoolFiles lost = others.getFirst();
        assertThat(lost.state()).isEqualTo(STATE);
        assertThat(lost.backupIds()).containsExactly(BACKUP.id());
        assertThat(lost.backup(BACKUP.id())).isEqualTo(BACKUP);
    }

    @Test
    void shouldRejectDamagedObjects() throws IOException {
        MemoryObjectStore store = stored("1");
        byte[] state = store.get("catalogues/lost").readAllBytes();
        state[state.length / 2] ^= 1;
        store.put("catalogues/lost", state);
        assertThatThrownBy(() -> new PoolFiles(store, "lost").state())
                .isInstanceOf(ObjectStoreException.class)
                .hasMessageContaining("catalogues/lost");
        assertThat(new PoolFiles(store, "new").state()).isNull();
    }

    private static MemoryObjectStore stored(String layout) throws IOException {
        Path directory = ALL.resolve(layout);
        MemoryObjectStore store = new MemoryObjectStore();
        try (Stream<Path> files = Files.walk(directory).filter(Files::isRegularFile)) {
            for (Path file : files.toList()) {
                store.put(directory.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return store;
    }
}
