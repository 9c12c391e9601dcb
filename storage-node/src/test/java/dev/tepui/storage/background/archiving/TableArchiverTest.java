package dev.tepui.storage.background.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.archive.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.task.TaskMonitor;
import org.junit.jupiter.api.Test;

class TableArchiverTest {
    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());

    /** A small table's full copy finishes within the round that started it. The next round must not wait a minute. */
    @Test
    void shouldContinueAtOnceWhenAFullCopyEndsDuringTheRound() {
        Table table = world.declare("orders", false);
        world.beginBackup(table, "1");
        Table archived = world.settle(world.catalogue().get("orders"));
        world.time.pass(5_000);
        ArchiveContext parts = world.parts();
        TableArchiver archiving = new TableArchiver(
                parts,
                new GroupReader(parts.groups(), parts.threads(), 0),
                new ArchivedTable(archived, "backup-1"),
                new TaskMonitor("archiving", 0, () -> 0));

        ArchiveProgress first = archiving.advance(Position.endOf(world.groups.appliedIndex(0)), null);
        assertThat(first.firstMillis()).isZero();
        assertThat(archiving.dueAtMillis()).isLessThanOrEqualTo(world.time.nowMillis());

        ArchiveProgress second = archiving.advance(Position.endOf(world.groups.appliedIndex(0)), null);
        assertThat(second.firstMillis()).isPositive();
    }
}
