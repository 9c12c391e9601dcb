package dev.tepui.storage.pool.control.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReplicatedTablesTest {
    private final MachineGroups groups = new MachineGroups(1);
    private final VirtualTime time = new VirtualTime();
    private final Tables tables = new ReplicatedTables(
            groups,
            () -> CompletableFuture.completedFuture(0L),
            new ReplicatedTables.Follower(groups::catalogue, () -> 0),
            time,
            new ReplicatedTables.Identity(UUID::randomUUID, FakePoolTime.of(time::nowMillis), () -> "pool", "local"));
    private boolean holds;

    @Test
    void shouldWaitUntilAConditionHolds() {
        var latest = tables.latestWhen(catalogue -> holds, 10_000).toCompletableFuture();
        time.pass(1_000);
        assertThat(latest).isNotDone();

        holds = true;
        time.pass(100);

        assertThat(latest).isCompleted();
    }

    @Test
    void shouldReturnTheCatalogueWhenTheWaitTimesOut() {
        var latest = tables.latestWhen(catalogue -> false, 10_000).toCompletableFuture();

        time.pass(10_100);

        assertThat(latest).isCompletedWithValue(tables.current());
    }
}
