package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.RecoveryWindow;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A pool is lost with its cluster, and another pool finds its objects in the object store. */
class LostPoolTakeoverTest {
    private static final long DAY_MILLIS = 86_400_000;

    private final VirtualTime time = new VirtualTime();
    private final MemoryObjectStore store = new MemoryObjectStore();
    private final ArchiveTaskFixture old = new ArchiveTaskFixture("old", time, store);

    @Test
    void shouldTakeOverBackupsAndTheLastRecoveryPointOfEachTable() {
        time.pass(100_000);
        Table orders = old.declare("orders", true);
        Table carts = old.declare("carts", true);
        old.copied(orders, orders.continuousBackups().archive(), 102_000, 130_000);
        old.copied(carts, carts.continuousBackups().archive(), 102_000, 130_000);
        old.declare("unprotected", false);
        Backup nightly = old.backUp(orders, "1");
        time.pass(30_000);
        live(old);

        ArchiveTaskFixture young = new ArchiveTaskFixture("young", time, store);
        // An established pool is no successor, so nothing is urgent.
        young.establish();
        time.pass(LostPoolTakeover.SILENCE_MILLIS - 1);
        new LostPoolTakeover(young.parts()).run();
        // The pool may still be running: its last state is ten minutes old.
        assertThat(young.catalogue().backups()).isEmpty();

        time.pass(1);
        new LostPoolTakeover(young.parts()).run();
        assertThat(young.catalogue().backups().values())
                .extracting(Backup::name)
                .containsExactlyInAnyOrder("nightly", "orders$DeletedTableBackup", "carts$DeletedTableBackup");
        assertThat(young.catalogue().backups()).containsEntry("1", nightly);
        Backup last = find(young, "orders$DeletedTableBackup");
        assertThat(last.type()).isEqualTo(Backup.Type.SYSTEM);
        assertThat(last.atMillis()).isEqualTo(130_000);
        assertThat(last.window()).isEqualTo(new RecoveryWindow(102_000, List.of()));
        assertThat(last.archive())
                .isEqualTo(old.archive(orders, orders.continuousBackups().archive())
                        .endingAt(Collections.nCopies(ArchiveTaskFixture.GROUPS, Position.START)));
        assertThat(last.expiresAtMillis()).isEqualTo(time.nowMillis() + 35 * DAY_MILLIS);
    }

    @Test
    void shouldRecoverTheLatestStateFromAStoreThatRejectsOverwrites() {
        store.lock();
        Table orders = old.declare("orders", true);
        for (int minute = 1; minute <= 30; minute++) {
            time.pass(60_000);
            old.copied(orders, orders.continuousBackups().archive(), 2_000, minute * 60_000);
            live(old);
        }
        time.pass(LostPoolTakeover.SILENCE_MILLIS);
        ArchiveTaskFixture young = new ArchiveTaskFixture("young", time, store);
        live(young);

        new LostPoolTakeover(young.parts()).run();

        assertThat(find(young, "orders$DeletedTableBackup").atMillis()).isEqualTo(30 * 60_000);
    }

    @Test
    void shouldNotWaitForAPoolThatHasRecordedItsEndUnlessItRanAgain() {
        time.pass(100_000);
        live(old);
        PoolFiles files = old.parts().location().files();
        files.recordEnd(time.nowMillis());
        assertThat(OtherPool.read(files).heartbeatTimeoutMillis()).isZero();

        time.pass(60_000);
        live(old);

        assertThat(OtherPool.read(files).heartbeatTimeoutMillis()).isPositive();
    }

    @Test
    void shouldKeepAFewStatesAndSkipADamagedOne() {
        for (int minute = 0; minute < 30; minute++) {
            time.pass(60_000);
            live(old);
        }

        new PoolStateCleanup(old.parts()).run();
        List<String> states =
                store.names().stream().filter(name -> name.contains("/states/")).toList();
        store.put(states.getFirst(), new byte[] {1, 2, 3});

        assertThat(states).hasSize(10);
        assertThat(old.parts().location().files().intactState().writtenAtMillis())
                .isEqualTo(time.nowMillis() - 60_000);
    }

    /** A deleted backup stays deleted, although the lost pool's description of it remains. */
    @Test
    void shouldTakeOverAPoolOnce() {
        old.backUp(old.declare("orders", false), "1");
        live(old);
        time.pass(LostPoolTakeover.SILENCE_MILLIS);
        ArchiveTaskFixture young = new ArchiveTaskFixture("young", time, store);
        new LostPoolTakeover(young.parts()).run();
        assertThat(young.catalogue().backups()).containsOnlyKeys("1");

        young.apply(new Command.RemoveBackup("1"));
        live(young);
        new LostPoolTakeover(young.parts()).run();
        assertThat(young.catalogue().backups()).isEmpty();
    }

    @Test
    void shouldTakeOverTheIntactBackupsOfADamagedPoolThatIsNoPredecessor() {
        Table orders = old.declare("orders", false);
        old.backUp(orders, "1");
        old.backUp(orders, "2");
        live(old);
        time.pass(LostPoolTakeover.SILENCE_MILLIS);
        store.put("pools/old/backups/1", new byte[] {1, 2, 3});
        store.names().stream()
                .filter(name -> name.contains("/states/") || name.equals("catalogues/old"))
                .forEach(name -> store.put(name, new byte[] {1, 2, 3}));
        ArchiveTaskFixture young = new ArchiveTaskFixture("young", time, store);
        young.establish();
        new LostPoolTakeover(young.parts()).run();
        assertThat(young.catalogue().backups()).containsOnlyKeys("2");
    }

    @Test
    void shouldRewriteItsOwnDamagedObjects() {
        store.put("catalogues/old", new byte[] {1, 2, 3});
        live(old);
        assertThat(old.parts().location().files().state().writtenAtMillis()).isEqualTo(time.nowMillis());
    }

    @Test
    void shouldFindTheBackupsOfAPoolThatWasLostBeforeTheLastOne() {
        Backup first = old.backUp(old.declare("orders", false), "1");
        live(old);
        time.pass(LostPoolTakeover.SILENCE_MILLIS);
        ArchiveTaskFixture second = new ArchiveTaskFixture("second", time, store);
        new LostPoolTakeover(second.parts()).run();
        live(second);
        time.pass(LostPoolTakeover.SILENCE_MILLIS);
        // The first pool's metadata has been deleted; only that of the second pool remains.
        store.names().stream()
                .filter(name -> name.equals("catalogues/old") || name.startsWith("pools/old/backups/"))
                .forEach(store::delete);

        ArchiveTaskFixture third = new ArchiveTaskFixture("third", time, store);
        new LostPoolTakeover(third.parts()).run();
        assertThat(third.catalogue().backups()).containsExactly(Map.entry("1", first));
    }

    @Test
    void shouldDropExpiredBackups() {
        Table orders = old.declare("orders", true);
        old.copied(orders, orders.continuousBackups().archive(), 2_000, 3_000);
        time.pass(2_000);
        live(old);
        time.pass(LostPoolTakeover.SILENCE_MILLIS);
        ArchiveTaskFixture young = new ArchiveTaskFixture("young", time, store);
        new LostPoolTakeover(young.parts()).run();
        live(young);
        assertThat(young.catalogue().backups()).hasSize(1);
        assertThat(store.names()).anyMatch(name -> name.startsWith("pools/young/backups/"));

        time.pass(35 * DAY_MILLIS);
        live(young);
        live(young);
        assertThat(young.catalogue().backups()).isEmpty();
        assertThat(store.names()).noneMatch(name -> name.startsWith("pools/young/backups/"));
    }

    private static void live(ArchiveTaskFixture world) {
        new PoolStateWriter(world.parts(), world.urgency).run();
        new BackupDescriptionSync(world.parts()).run();
    }

    private static Backup find(ArchiveTaskFixture world, String name) {
        return world.catalogue().backups().values().stream()
                .filter(backup -> backup.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
