package dev.tepui.storage.background.load;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.runner.ItemLoader;
import dev.tepui.storage.background.runner.LoadWindow;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.load.LoadedRanges;
import dev.tepui.storage.model.load.SortedItem;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.task.Stages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a range of a table or index, whose items arrive in ascending order, as sorted runs. Each run is one log entry.
 * Runs are small beside clients, and otherwise as large as replication allows. Methods block. Not thread-safe.
 */
final class RunWriter implements ExternalSort.Sink {

    private static final Logger LOG = LoggerFactory.getLogger(RunWriter.class);

    /** Two runs are in flight. */
    private static final int WINDOW_MAX_BYTES = 16 << 20;

    /** A replica holds the entries of all local indexes of a run in memory, too. */
    private static final int WITH_LOCAL_INDEXES_MAX_BYTES = 1 << 20;

    private static final Bytes NO_ITEMS = new Bytes(SortedItem.pack(List.of(), SortedItem.SMALL));

    /** @param memoryBytes the size of its unpacked items */
    private record Run(Command.LoadRun command, int memoryBytes) {}

    private final Groups groups;
    private final BackgroundRunner runner;
    private final Table table;
    private final int number;
    private final LocalIndexes indexes;
    private final LoadedRanges loaded;
    private final LoadWindow window = new LoadWindow(WINDOW_MAX_BYTES);
    private final ItemLoader<Run> loader;
    private final Queue<Run> rejected = new ArrayDeque<>();
    private final List<SortedItem> items = new ArrayList<>();
    private int itemBytes;
    private int runBytes;
    private KeyCodec.Range rest;
    private int sortedPercent;

    /** Reads what earlier attempts have loaded. {@code number} is that of the table or of one of its indexes. */
    RunWriter(Groups groups, BackgroundRunner runner, Table table, int number) throws InterruptedException {
        this.groups = groups;
        this.runner = runner;
        this.table = table;
        this.number = number;
        indexes = number == table.number() ? LocalIndexes.of(table, Long.MAX_VALUE) : null;
        loader = new ItemLoader<>(runner, number == table.number() ? Work.LOAD : Work.BACKFILL, window, new Target());
        loaded = Stages.await(LoadProgress.ranges(groups, number));
    }

    /** What was loaded before this writer began. */
    LoadedRanges loaded() {
        return loaded;
    }

    /** Begins a range, after the previous one has ended. */
    void begin(KeyCodec.Range range) {
        rest = range;
        runBytes = runBytes();
    }

    @Override
    public void add(SortedItem item) throws InterruptedException {
        if (itemBytes >= runBytes) {
            sendUpTo(item.position());
        }
        if (loaded.ranges().isEmpty() || !loaded.contains(item.position())) {
            items.add(item);
            itemBytes += item.memoryBytes();
        }
    }

    /** Returns when every run of the range has been applied or rejected. */
    void end() throws InterruptedException {
        sendUpTo(rest.to());
        loader.drain();
    }

    /** Whether a group has items from another source, so that the rest must be written item by item. */
    boolean isRejected() {
        return !rejected.isEmpty();
    }

    /** Ends the load without sending further items, and passes all that no group has taken to a sink. */
    void abort(ExternalSort.Sink sink) throws InterruptedException {
        loader.drain();
        for (Run run : rejected) {
            for (SortedItem item : SortedItem.unpack(run.command().items().array())) {
                sink.add(item);
            }
        }
        for (SortedItem item : items) {
            sink.add(item);
        }
    }

    /** Stores how much of the input is sorted, at least 1%. Throws if the table may not grow. */
    void beginSorting() throws InterruptedException {
        Stages.await(report(1));
    }

    /** Like {@link #beginSorting}, without waiting. A later run repeats the value. */
    void reportSorted(double share) {
        int percent = (int) (100 * Math.min(1, share));
        if (percent > sortedPercent) {
            report(percent).exceptionally(failure -> {
                LOG.debug(
                        "cannot record the progress of a load table={} reason={}",
                        table.name(),
                        FailureReason.of(failure));
                return null;
            });
        }
    }

    private CompletionStage<Void> report(int percent) {
        sortedPercent = percent;
        GroupLayout layout = groups.layout();
        return Stages.all(IntStream.range(0, layout.count()).mapToObj(group -> {
            Bytes start = LoadedRanges.hashes(layout.firstHash(group), layout.lastHash(group))
                    .from();
            return groups.write(
                    group,
                    new Command.LoadRun(
                            table.number(), number, new KeyCodec.Range(start, start), NO_ITEMS, null, percent));
        }));
    }

    private void sendUpTo(Bytes end) throws InterruptedException {
        List<Run> runs = byGroup(new KeyCodec.Range(rest.from(), end), items);
        rest = new KeyCodec.Range(end, rest.to());
        items.clear();
        itemBytes = 0;
        for (Run run : runs) {
            loader.add(run);
        }
        runBytes = runBytes();
    }

    private int runBytes() {
        int most = indexes == null ? window.batchBytes() : Math.min(window.batchBytes(), WITH_LOCAL_INDEXES_MAX_BYTES);
        return runner.budget().hasClients() ? Math.min(most, runner.budget().stepBytes()) : most;
    }

    /** Returns one run for each group that owns a part of the range. */
    private List<Run> byGroup(KeyCodec.Range range, List<SortedItem> sorted) {
        GroupLayout layout = groups.layout();
        List<Run> runs = new ArrayList<>();
        int first = 0;
        for (KeyCodec.Range left = range; !left.isEmpty(); ) {
            int group = layout.groupOf(KeyCodec.hashOf(left.from()));
            KeyCodec.Range own =
                    left.intersection(LoadedRanges.hashes(layout.firstHash(group), layout.lastHash(group)));
            int found = Collections.binarySearch(
                    sorted, new SortedItem(new Bytes(StoreLayout.itemAt(number, own.to())), NO_ITEMS));
            List<SortedItem> part = sorted.subList(first, found < 0 ? -found - 1 : found);
            Command.LoadRun command = new Command.LoadRun(
                    table.number(),
                    number,
                    own,
                    new Bytes(SortedItem.pack(part, SortedItem.SMALL)),
                    indexes,
                    sortedPercent);
            runs.add(new Run(
                    command, part.stream().mapToInt(SortedItem::memoryBytes).sum()));
            first += part.size();
            left = new KeyCodec.Range(own.to(), left.to());
        }
        return runs;
    }

    private final class Target implements ItemLoader.Target<Run> {

        @Override
        public int groupCount() {
            return groups.count();
        }

        @Override
        public int groupOf(Run run) {
            return groups.groupOf(KeyCodec.hashOf(run.command().range().from()));
        }

        @Override
        public int bytesOf(Run run) {
            return run.memoryBytes();
        }

        @Override
        public CompletionStage<Supplier<List<Run>>> send(int group, List<Run> runs) {
            List<CompletableFuture<Reply>> replies = runs.stream()
                    .map(run -> groups.write(group, run.command()).toCompletableFuture())
                    .toList();
            return Stages.all(replies.stream())
                    .thenApply(done -> () -> IntStream.range(0, runs.size())
                            .boxed()
                            .flatMap(i -> toRetry(runs.get(i), replies.get(i).resultNow()).stream())
                            .toList());
        }

        private List<Run> toRetry(Run run, Reply reply) {
            return switch (reply) {
                case Reply.Done _ -> List.of();
                case Reply.Moved _ ->
                    byGroup(
                            run.command().range(),
                            SortedItem.unpack(run.command().items().array()));
                case Reply.Rejected rejection
                when rejection.kind() == Reply.Rejected.Kind.RESOURCE_IN_USE -> {
                    rejected.add(run);
                    yield List.of();
                }
                case Reply.NoSuchTable _ ->
                    throw new JobFailedException("TableNotFound", "The table has been deleted.", null);
                default -> throw new IllegalStateException("a group rejected a run: " + reply);
            };
        }
    }
}
