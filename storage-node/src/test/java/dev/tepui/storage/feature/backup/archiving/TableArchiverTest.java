package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.task.TaskMonitor;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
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

    /** A reader takes the first file for the time before the capture, and would skip the changes that it spans. */
    @Test
    void shouldNotExtendTheFirstFileWhenTheBackupEndsDuringTheRound() {
        String id = "1" + TableArchive.UNDO_SUFFIX;
        Backup backup = world.beginBackup(world.declare("orders", false), id);
        Table table = world.settle(world.catalogue().get("orders"));
        ArchiveContext parts = world.parts();
        Queue<Runnable> afterNextRead = new ArrayDeque<>();
        TableArchiver archiving = new TableArchiver(
                parts,
                new GroupReader(parts.groups(), world.threadsThatRun(afterNextRead), 0),
                new ArchivedTable(table, backup.archive().name()),
                new TaskMonitor("archiving", 0, () -> 0));
        world.calm.write(0, new Command.MarkTime(world.time.nowMillis()));
        Position goal = Position.endOf(world.groups.appliedIndex(0));
        archiving.advance(goal, null);
        ArchiveProgress copied =
                new ArchiveProgress(table.number(), backup.archive().name(), goal, 0, 0, 0, 0);
        world.calm.write(0, new Command.NoteArchived(List.of(copied)));
        afterNextRead.add(() -> {
            world.apply(new Command.FinishBackup(id, world.time.nowMillis(), 0, 0, List.of()));
            world.settle(world.catalogue().get("orders"));
        });

        archiving.advance(goal, null);

        assertThat(new ArchiveWriter(world.store, backup.archive(), 0).files().changes())
                .filteredOn(file -> file.after().equals(Position.START))
                .singleElement()
                .matches(file -> goal.isAfter(file.upTo()));
    }
}
