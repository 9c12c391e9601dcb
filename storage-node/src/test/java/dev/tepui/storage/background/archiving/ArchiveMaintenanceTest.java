package dev.tepui.storage.background.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.archive.file.MemoryScratch;
import dev.tepui.storage.archive.objectstore.ObjectStoreException;
import dev.tepui.storage.archive.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import org.junit.jupiter.api.Test;

class ArchiveMaintenanceTest {
    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());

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
