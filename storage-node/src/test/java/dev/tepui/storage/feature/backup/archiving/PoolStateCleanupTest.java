package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolStateCleanupTest {
    @Test
    void shouldDeleteOldStatesSoonAfterAMemberBecomesTheLeader() {
        ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
        ArchiveContext parts = world.parts();
        for (int version = 1; version <= 30; version++) {
            parts.location().files().add(new PoolState(version, List.of(), List.of()), version);
        }
        world.leads = false;
        new ArchiveMaintenance(parts, List.of(new PoolStateCleanup(parts))).start();
        world.time.pass(90_000);
        assertThat(world.store.names())
                .filteredOn(name -> name.contains("/states/"))
                .hasSize(30);

        world.leads = true;
        world.time.pass(60_000);

        assertThat(world.store.names())
                .filteredOn(name -> name.contains("/states/"))
                .hasSize(10);
    }

    @Test
    void shouldDeleteTheStatesWhoseLocksHaveExpired() {
        ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
        for (int version = 1; version <= 30; version++) {
            world.parts().location().files().add(new PoolState(version, List.of(), List.of()), version);
        }
        List<String> locked = world.store.names().subList(0, 21);
        world.store.lock(locked::contains);

        new PoolStateCleanup(world.parts()).run();

        assertThat(world.store.names()).isEqualTo(locked);
    }
}
