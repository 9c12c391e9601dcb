package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.feature.backup.file.MemoryScratch;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class BackupFinalizerTest {
    @Test
    void shouldUseTheEarliestRecoveryPointThatAllGroupsCover() {
        assertThat(BackupFinalizer.finishCommand("b", 0, List.of(group(5_000, 9_000), group(8_000, 8_000))))
                .isEqualTo(new Command.FinishBackup("b", 8_000, 6, 200, List.of(Position.START, Position.START)));
    }

    @Test
    void shouldWaitForTheChangesBeforeTheRecoveryPoint() {
        assertThat(BackupFinalizer.finishCommand("b", 0, List.of(group(5_000, 7_000), group(8_000, 9_000))))
                .isNull();
    }

    @Test
    void shouldKeepAFixedRecoveryPointAndWaitForTheChangesDuringEachCopy() {
        assertThat(BackupFinalizer.finishCommand("b", 1_234, List.of(group(5_000, 5_000), group(8_000, 8_000)))
                        .atMillis())
                .isEqualTo(1_234);
        assertThat(BackupFinalizer.finishCommand("b", 1_234, List.of(group(5_000, 5_000), group(8_000, 0))))
                .isNull();
        assertThat(BackupFinalizer.finishCommand("b", 5_001, List.of(group(5_000, 5_000))))
                .isNull();
    }

    @Test
    void shouldWaitForItemsThatAreStillBeingCopied() {
        assertThat(BackupFinalizer.finishCommand("b", 0, List.of(group(5_000, 7_000), group(0, 0))))
                .isNull();
        assertThat(BackupFinalizer.finishCommand("b", 0, null)).isNull();
    }

    @Test
    void shouldCompleteABackupAlthoughAnotherOneIsDamaged() {
        ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
        Table table = world.declare("orders", false);
        Archive damaged = world.beginBackup(table, "1").archive();
        Archive whole = world.beginBackup(table, "2").archive();
        world.settle(world.catalogue().get("orders"));
        world.copied(table, damaged.name(), 1_000, 2_000);
        world.copied(table, whole.name(), 1_000, 2_000);
        ArchiveWriter writer = new ArchiveWriter(world.store, damaged, 0);
        writer.copy(KeyCodec.of(table), Position.START, UUID.randomUUID()).finish(1_000);
        writer.changes(Position.START, Position.endOf(9), 0, List.of());
        world.store.names().stream()
                .filter(name -> name.startsWith(damaged.path() + "0000/changes/0"))
                .forEach(name -> world.store.put(name, new byte[] {1}));

        assertThatThrownBy(new BackupFinalizer(world.parts(), MemoryScratch::new)::run)
                .isInstanceOf(ObjectStoreException.class);

        assertThat(world.catalogue().backups().get("1").status()).isEqualTo(Backup.Status.CREATING);
        assertThat(world.catalogue().backups().get("2").status()).isEqualTo(Backup.Status.AVAILABLE);
    }

    /** After a failover, the count that a group has reported may be that of either leader's copy. */
    @Test
    void shouldCountTheItemsOfAGroupThatTwoLeadersHaveCopied() {
        ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
        Table table = world.declare("orders", false);
        Archive archive = world.beginBackup(table, "1").archive();
        world.store.names().forEach(world.store::delete);
        world.settle(world.catalogue().get("orders"));
        world.copied(table, archive.name(), 1_000, 2_000);
        for (int group : List.of(0, 1, 1, 2)) {
            new ArchiveWriter(world.store, archive, group)
                    .copy(KeyCodec.of(table), Position.START, UUID.randomUUID())
                    .finish(1_000);
        }

        new BackupFinalizer(world.parts(), MemoryScratch::new).run();

        Backup backup = world.catalogue().backups().get("1");
        assertThat(backup.status()).isEqualTo(Backup.Status.AVAILABLE);
        assertThat(backup.items())
                .as("the copies are empty, although each group has reported one item")
                .isZero();
    }

    @Test
    void shouldMarkABackupAsDamagedWhileItsObjectsAreMissing() throws IOException {
        ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
        Table table = world.declare("orders", false);
        Archive archive = world.beginBackup(table, "1").archive();
        world.store.names().forEach(world.store::delete);
        for (int group = 0; group < ArchiveTaskFixture.GROUPS; group++) {
            new ArchiveWriter(world.store, archive, group)
                    .copy(KeyCodec.of(table), Position.START, UUID.randomUUID())
                    .finish(1_000);
        }
        world.apply(new Command.FinishBackup("1", 1_000, 0, 0, List.of()));
        String lost = List.copyOf(world.store.names()).getLast();
        byte[] content = world.store.get(lost).readAllBytes();
        BackupInspector inspector = new BackupInspector(world.parts());
        Supplier<Backup.Status> inspected = () -> {
            world.time.pass(60_000);
            inspector.run();
            return world.catalogue().backups().get("1").status();
        };
        assertThat(inspected.get()).isEqualTo(Backup.Status.AVAILABLE);

        world.store.delete(lost);
        assertThat(inspected.get()).isEqualTo(Backup.Status.DAMAGED);

        world.store.put(lost, content);
        assertThat(inspected.get()).isEqualTo(Backup.Status.AVAILABLE);
    }

    /** Other pools consider a pool lost after ten minutes without a new state. */
    @Test
    void shouldNotBlockThePoolHeartbeat() {
        ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
        ArchiveContext parts = world.parts();
        assertThat(new BackupFinalizer(parts, MemoryScratch::new).schedule().lane())
                .isNotEqualTo(
                        new PoolStateWriter(parts, world.urgency).schedule().lane());
    }

    private static ArchiveProgress group(long firstMillis, long lastMillis) {
        return new ArchiveProgress(1, "backup-b", Position.START, firstMillis, lastMillis, 3, 100);
    }
}
