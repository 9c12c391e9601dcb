package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class StalePoolGuardTest {
    private final VirtualTime time = new VirtualTime();
    private final MemoryObjectStore store = new MemoryObjectStore();

    @Test
    void shouldAcceptAnOlderCatalogueAfterAForcedRecoveryAndAdoptItsBackupsOnce() {
        ArchiveTaskFixture lost = new ArchiveTaskFixture("pool", time, store);
        lost.backUp(lost.declare("orders", false), "forgotten");
        new BackupDescriptionSync(lost.parts()).run();
        new PoolStateWriter(lost.parts(), lost.urgency).run();
        ArchiveTaskFixture survivor = new ArchiveTaskFixture("pool", time, store);

        survivor.beginEpoch(Replica.CATALOGUE);
        new PoolStateWriter(survivor.parts(), survivor.urgency).run();

        assertThat(new StalePoolGuard(survivor.parts()).rejection()).isNull();
        assertThat(survivor.catalogue().backups()).containsOnlyKeys("forgotten");
        survivor.apply(new Command.RemoveBackup("forgotten"));
        new BackupDescriptionSync(survivor.parts()).run();
        assertThat(survivor.catalogue().backups()).isEmpty();
    }

    @Test
    void shouldRetainTheArchiveOfATableThatAForcedRecoveryHasLost() {
        ArchiveTaskFixture lost = new ArchiveTaskFixture("pool", time, store);
        time.pass(100_000);
        for (String name : List.of("kept", "forgotten")) {
            Table table = lost.declare(name, true);
            lost.copied(table, table.continuousBackups().archive(), 102_000, 130_000);
        }
        time.pass(30_000);
        new PoolStateWriter(lost.parts(), lost.urgency).run();
        Table forgotten = lost.catalogue().get("forgotten");
        Archive archive = lost.archive(forgotten, forgotten.continuousBackups().archive());
        ArchiveTaskFixture survivor = new ArchiveTaskFixture("pool", time, store);
        survivor.declare("kept", true);

        survivor.beginEpoch(Replica.CATALOGUE);
        new PoolStateWriter(survivor.parts(), survivor.urgency).run();

        assertThat(survivor.catalogue().backups().values())
                .extracting(Backup::name)
                .containsExactly("forgotten$DeletedTableBackup");
        assertThat(ArchiveReferences.of(survivor.catalogue(), "pool", survivor.calm.layout()))
                .contains(archive.path());
    }

    @Test
    void shouldDetectAnOlderCopyOfThePool() {
        ArchiveTaskFixture pool = new ArchiveTaskFixture("pool", time, store);
        StalePoolGuard own = new StalePoolGuard(pool.parts());
        assertThat(own.rejection()).as("before anything is noted").isNull();
        pool.declare("orders", true);
        new PoolStateWriter(pool.parts(), pool.urgency).run();
        assertThat(own.rejection()).isNull();

        ArchiveTaskFixture older = new ArchiveTaskFixture("pool", time, store);
        older.declare("orders", true);
        assertThat(new StalePoolGuard(older.parts()).rejection()).contains("newer state of this pool");
        assertThat(new StalePoolGuard(new ArchiveTaskFixture("another", time, store).parts()).rejection())
                .isNull();
    }
}
