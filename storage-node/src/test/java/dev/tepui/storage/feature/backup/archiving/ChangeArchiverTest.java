package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ChangeArchiverTest {
    private static final int PAGE = 1_000;
    private static final int REMOVALS = 100_000;

    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
    private final Table table = world.declare("orders", true);
    private final ArchiveWriter writer = new ArchiveWriter(world.store, world.archive(table, "continuous-1"), 0);

    private ChangeArchiver.RunResult copy(Position trimmed) {
        ArchiveContext parts = world.parts();
        GroupReader group = new GroupReader(new Removals(trimmed), parts.threads(), 0);
        return new ChangeArchiver(parts, group, table, writer).run(Position.START, Position.endOf(REMOVALS), 5_000);
    }

    /** Many items expired during an object store outage. Their deletions must not all be in memory at once. */
    @Test
    void shouldCopyRemovalsInObjectsOfLimitedSize() {
        ChangeArchiver.RunResult done = copy(Position.START);

        assertThat(done).isEqualTo(new ChangeArchiver.RunResult(Position.endOf(REMOVALS), true, 3));
        assertThat(writer.files().changes()).hasSize(3);
    }

    /** This node is a stale leader. The new leader has copied further and trimmed those changes. */
    @Test
    void shouldWriteNothingForTrimmedChanges() {
        assertThat(copy(Position.endOf(PAGE / 2))).isEqualTo(new ChangeArchiver.RunResult(Position.START, false, 0));
        assertThat(writer.files().changes()).isEmpty();
    }

    /**
     * A fake group whose change log contains only item deletions.
     *
     * @param trimmed the position up to which the log is trimmed
     */
    private record Removals(Position trimmed) implements Groups {
        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            long after = ((Read.GetChanges) read).after().index();
            List<Change> changes = LongStream.rangeClosed(after + 1, after + PAGE)
                    .mapToObj(Removals::removal)
                    .toList();
            return CompletableFuture.completedFuture(new ReadReply.ChangesAre(
                    changes, Position.endOf(after + PAGE), new Captures(1, trimmed, List.of()), 0));
        }

        private static Change removal(long index) {
            Bytes key = new Bytes(new byte[36]);
            return new Change(
                    new Position(index, 0), 1, Change.Kind.REMOVE, Change.Cause.EXPIRY, 1, key, null, null, 1_000);
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            throw new UnsupportedOperationException();
        }

        @Override
        public GroupLayout layout() {
            return GroupLayout.of(ArchiveTaskFixture.GROUPS);
        }

        @Override
        public long appliedIndex(int group) {
            return 0;
        }
    }
}
