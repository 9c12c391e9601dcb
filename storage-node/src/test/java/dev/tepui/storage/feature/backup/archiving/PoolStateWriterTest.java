package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PoolStateWriterTest {
    private final VirtualTime time = new VirtualTime();
    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", time, new MemoryObjectStore());
    private final PoolStateWriter writer = new PoolStateWriter(world.parts(60_000), world.urgency);

    @BeforeEach
    void writeTheFirstState() {
        assertThat(writesAfter(100_000)).isTrue();
    }

    @Test
    void shouldWriteTwiceASecondUntilTheUrgentLeaseExpires() {
        world.urgency.renew();

        assertThat(writesAfter(499)).isFalse();
        assertThat(writesAfter(1)).isTrue();
        assertThat(writesAfter(5_000)).isFalse();
    }

    @Test
    void shouldWriteOncePerHeartbeatWhileNoTableIsMissing() {
        assertThat(writesAfter(5_000)).isFalse();
        assertThat(writesAfter(54_999)).isFalse();
        assertThat(writesAfter(1)).isTrue();
    }

    @Test
    void shouldWriteAtTheMinimumIntervalWhileATableIsMissing() {
        assertThat(writesAfter(10_000)).isFalse();

        world.declare("orders", true);

        assertThat(writesAfter(250)).isTrue();
        assertThat(writesAfter(4_999)).isFalse();
        assertThat(writesAfter(1)).isTrue();
    }

    @Test
    void shouldRecordRecoveryWindows() {
        assertThat(recordedIn(PoolVersion.PREVIOUS).window()).isNotNull();
    }

    private PoolState.RestorableTable recordedIn(int poolVersion) {
        ArchiveTaskFixture pool = new ArchiveTaskFixture("other", time, new MemoryObjectStore(), poolVersion);
        Table orders = pool.declare("orders", true);
        pool.copied(orders, orders.continuousBackups().archive(), 102_000, 130_000);
        new PoolStateWriter(pool.parts(), pool.urgency).run();
        return pool.parts().location().files().state().tables().getFirst();
    }

    private boolean writesAfter(long millis) {
        time.pass(millis);
        writer.run();
        return stored().writtenAtMillis() == time.nowMillis();
    }

    private PoolState stored() {
        return world.parts().location().files().state();
    }
}
