package dev.tepui.storage.background.load;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.index.IndexEntry;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.load.LoadedRanges;
import dev.tepui.storage.model.load.SortedItem;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.control.catalogue.AllGroups;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.task.Stages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the entries of a table's existing items into its {@code LOADING} indexes. It scans the table, sorts the entries
 * and sends them as runs. Blocks. It may be repeated, also by two members at once.
 *
 * <p>Clients write during the scan. The groups have captured every change since before it began, and deliver them after
 * the last run. Whichever version of an item the scan has seen, these changes replace its entry with the latest one.
 *
 * <p>If the entries cannot be sorted here, the groups backfill the indexes item by item.
 */
final class IndexLoad {

    private static final Logger LOG = LoggerFactory.getLogger(IndexLoad.class);

    /** Each pass scans the whole table. With more, all groups together are faster item by item. */
    private static final int PASSES_MAX = 8;

    private static final int HASHES = StoreLayout.HASH_MAX + 1;
    private static final int ITEM_COST_BYTES = 64;
    private static final int READ_ATTEMPTS = 6;
    private static final long RETRY_MILLIS = 500;
    private static final Bytes NO_ITEM = new Bytes(new byte[0]);

    private record Index(Function<Bytes, IndexEntry> entries, RunWriter runs) {}

    /** Receives the pages of a scan, and returns whether it needs more. */
    private interface PageHandler {
        boolean handle(List<Bytes> items, double share) throws InterruptedException;
    }

    private final Groups groups;
    private final BackgroundRunner runner;
    private final ScratchFiles scratch;
    private final Table table;
    private final Pacer pacer;
    private final SortedMap<Integer, Index> indexes = new TreeMap<>();

    IndexLoad(Groups groups, BackgroundRunner runner, ScratchFiles scratch, Table table) {
        this.groups = groups;
        this.runner = runner;
        this.scratch = scratch;
        this.table = table;
        pacer = runner.budget().pacer(Work.BACKFILL);
    }

    /** @param tableBytes the size of the table's items */
    void run(long tableBytes) throws InterruptedException {
        for (TableIndex index : table.consumers().indexes().all()) {
            if (index.isLoading()) {
                RunWriter runs = new RunWriter(groups, runner, table, index.number());
                runs.beginSorting();
                indexes.put(index.number(), new Index(IndexEntry.ofStored(index.schema(table.definition())), runs));
            }
        }
        long passes = passes(tableBytes);
        boolean isLoaded = passes <= PASSES_MAX;
        for (int pass = 0; pass < passes && isLoaded; pass++) {
            isLoaded = tryLoad(pass, (int) passes);
        }
        if (!isLoaded) {
            LOG.warn(
                    "cannot load sorted entries; backfilling item by item table={} bytes={} spareBytes={}",
                    table.name(),
                    tableBytes,
                    scratch.spareBytes().getAsLong());
        }
        AllGroups all = new AllGroups(groups);
        for (int number : indexes.keySet()) {
            if (isLoaded) {
                // Leaves no items for the backfill. The index is complete once it has the changes up to here.
                Stages.await(all.apply(new Command.RecordItems(
                        table.number(), ConsumerPropagationStep.captureOfIndex(number), NO_ITEM, List.of(), null, 0)));
            }
            Stages.await(all.report(new Command.FinishIndexLoad(table.number(), number)));
        }
    }

    /** Estimates from the first page in how many parts the entries fit into half of the spare space. */
    private long passes(long tableBytes) throws InterruptedException {
        List<Bytes> sample = new ArrayList<>();
        scan((items, share) -> !sample.addAll(items));
        double itemBytes = sample.stream()
                .mapToLong(item -> ItemCodec.sizeBytes(item.array()))
                .sum();
        double entryBytes = indexes.values().stream()
                .flatMap(index -> sample.stream().map(index.entries()))
                .mapToLong(IndexEntry::sizeBytes)
                .sum();
        double needed = tableBytes * entryBytes / Math.max(1, itemBytes);
        return needed < ExternalSort.MEMORY_BYTES
                ? 1
                : (long) Math.ceil(2 * needed / Math.max(1, scratch.spareBytes().getAsLong()));
    }

    /** Loads one range of hashes of all indexes. */
    private boolean tryLoad(int pass, int passes) throws InterruptedException {
        KeyCodec.Range range = LoadedRanges.hashes(HASHES * pass / passes, HASHES * (pass + 1) / passes - 1);
        if (indexes.values().stream().allMatch(index -> index.runs().loaded().containsAll(range))) {
            return true;
        }
        try (ExternalSort sort = new ExternalSort(scratch, pacer, ExternalSort.MEMORY_BYTES)) {
            boolean isSorted = scan((items, share) -> {
                indexes.values().forEach(index -> index.runs().reportSorted((pass + share) / passes));
                return tryAdd(items, range, sort);
            });
            if (isSorted) {
                send(sort, range);
            }
            return isSorted
                    && indexes.values().stream().noneMatch(index -> index.runs().isRejected());
        }
    }

    private boolean tryAdd(List<Bytes> items, KeyCodec.Range range, ExternalSort sort) throws InterruptedException {
        for (Map.Entry<Integer, Index> index : indexes.entrySet()) {
            for (Bytes item : items) {
                IndexEntry entry = index.getValue().entries().apply(item);
                if (entry != null
                        && isPending(entry.key().position(), range, index.getValue())
                        && !sort.tryAdd(SortedItem.of(
                                index.getKey(),
                                entry.key(),
                                new Bytes(entry.projected().bytes())))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean isPending(Bytes position, KeyCodec.Range range, Index index) {
        return position.compareTo(range.from()) >= 0
                && position.compareTo(range.to()) < 0
                && !index.runs().loaded().contains(position);
    }

    /** The entries are ordered by index, so only one index at a time holds a run in memory. */
    private void send(ExternalSort sort, KeyCodec.Range range) throws InterruptedException {
        Deque<Integer> open = new ArrayDeque<>(indexes.keySet());
        indexes.values().forEach(index -> index.runs().begin(range));
        sort.drainTo(entry -> {
            while (open.element() != entry.number()) {
                indexes.get(open.remove()).runs().end();
            }
            RunWriter runs = indexes.get(entry.number()).runs();
            if (!runs.isRejected()) {
                runs.add(entry);
            }
        });
        for (int number : open) {
            indexes.get(number).runs().end();
        }
    }

    /** Returns false if the handler has ended the scan. */
    private boolean scan(PageHandler handler) throws InterruptedException {
        KeyCodec.Range rest = LoadedRanges.hashes(0, StoreLayout.HASH_MAX);
        while (!rest.isEmpty()) {
            GroupLayout layout = groups.layout();
            int group = layout.groupOf(KeyCodec.hashOf(rest.from()));
            KeyCodec.Range own =
                    rest.intersection(LoadedRanges.hashes(layout.firstHash(group), layout.lastHash(group)));
            switch (read(group, own)) {
                case ReadReply.Page(var items, var lastKey, var bytes) -> {
                    rest = new KeyCodec.Range(lastKey == null ? own.to() : KeyCodec.after(lastKey), rest.to());
                    pacer.pace(Costs.ofRead(items.size(), bytes));
                    if (!handler.handle(items, rest.isEmpty() ? 1 : (double) KeyCodec.hashOf(rest.from()) / HASHES)) {
                        return false;
                    }
                }
                case ReadReply.Moved _ -> Stages.await(groups.layoutAfter(layout));
                default -> throw new OperationalException("the table has been deleted");
            }
        }
        return true;
    }

    /** Retries, because a failover of one group would otherwise discard all that is sorted. */
    private ReadReply read(int group, KeyCodec.Range range) throws InterruptedException {
        int bytes = runner.budget().stepBytes();
        Read read = new Read.CopyRange(new Read.GetRange(
                table.number(), range.from(), range.to(), Read.Direction.FORWARD, bytes / ITEM_COST_BYTES, bytes));
        for (int attempt = 1; ; attempt++) {
            try {
                return Stages.await(groups.read(group, read, true));
            } catch (Groups.UnavailableException unavailable) {
                if (attempt == READ_ATTEMPTS) {
                    throw unavailable;
                }
                runner.pause(RETRY_MILLIS);
            }
        }
    }
}
