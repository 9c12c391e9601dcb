package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.MemoryScratch;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArchiveMaintenanceTest {
    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());

    @Test
    void shouldDeleteALockedDescriptionLaterWithoutReportingAFailure() {
        world.store.lock();
        world.backUp(world.declare("orders", false), "1");
        ArchiveMaintenance chores =
                new ArchiveMaintenance(world.parts(), List.of(new BackupDescriptionSync(world.parts())));
        chores.start();
        world.time.pass(5_000);

        world.apply(new Command.RemoveBackup("1"));
        world.time.pass(60_000);
        assertThat(chores.persistentFailure()).isNull();
        assertThat(world.parts().location().files().backupIds()).containsExactly("1");

        world.store.lock(name -> false);
        world.time.pass(3_600_000);
        assertThat(world.parts().location().files().backupIds()).isEmpty();
    }

    @Test
    void shouldReportAPersistentFailureToWriteThePoolState() {
        ArchiveMaintenance chores = ArchiveMaintenance.ofStore(
                world.parts(), MemoryScratch::new, new PoolStateWriter(world.parts(60_000), world.urgency));
        chores.start();
        world.time.pass(30_000);
        world.store.failWith(new ObjectStoreException(ObjectStoreException.Kind.DENIED, "too many versions", null));

        world.time.pass(33_000);
        assertThat(chores.persistentFailure()).as("after one failure").isNull();
        world.time.pass(60_000);
        assertThat(chores.persistentFailure()).contains("total loss", "too many versions");

        world.store.failWith(null);
        world.time.pass(60_000);
        assertThat(chores.persistentFailure()).isNull();
    }
}
