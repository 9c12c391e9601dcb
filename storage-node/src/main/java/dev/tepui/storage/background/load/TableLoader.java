package dev.tepui.storage.background.load;

import dev.tepui.storage.background.job.NewTableTarget;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.runner.ItemLoader;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.load.LoadedRanges;
import dev.tepui.storage.model.load.SortedItem;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the initial items of a table that is {@code LOADING}. It uses sorted runs if it can, and otherwise writes item
 * by item. A load may be repeated. Of different items with the same key, an arbitrary one wins. Methods block. Not
 * thread-safe.
 */
public final class TableLoader implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TableLoader.class);

    private final Table table;
    private final ItemLoader<Command.LoadedItem> singly;

    /** Null once the items are written one by one. */
    private RunWriter runs;

    /** Null unless the items are being collected. */
    private ExternalSort sort;

    private TableLoader(Groups groups, BackgroundRunner runner, Table table) {
        this.table = table;
        singly = NewTableTarget.loader(groups, runner, table);
    }

    /** For items in any order, which other loaders may add to. */
    public static TableLoader ofSome(Groups groups, BackgroundRunner runner, Table table) {
        return new TableLoader(groups, runner, table);
    }

    /** For all items with the hashes {@code first} to {@code last}, in ascending order. */
    public static TableLoader ofSorted(Groups groups, BackgroundRunner runner, Table table, int first, int last)
            throws InterruptedException {
        TableLoader loader = new TableLoader(groups, runner, table);
        loader.runs = new RunWriter(groups, runner, table, table.number());
        loader.runs.begin(LoadedRanges.hashes(first, last));
        return loader;
    }

    /** For all items of the table, in any order. */
    public static TableLoader ofAll(Groups groups, BackgroundRunner runner, Table table, ScratchFiles scratch)
            throws InterruptedException {
        TableLoader loader = ofSorted(groups, runner, table, 0, StoreLayout.HASH_MAX);
        loader.runs.beginSorting();
        loader.sort = new ExternalSort(scratch, runner.budget().pacer(Work.LOAD), ExternalSort.MEMORY_BYTES);
        return loader;
    }

    /** Adds an item, given its key in this table and its value encoding. */
    public void add(KeyCodec.Key key, Bytes item) throws InterruptedException {
        SortedItem sorted = SortedItem.of(table.number(), key, item);
        if (sort == null) {
            send(sorted);
        } else if (!sort.tryAdd(sorted)) {
            LOG.warn("too little free space to sort; loading item by item table={}", table.name());
            runs = null;
            drainSort();
        }
    }

    /** Reports which share of the input has been added, 0 to 1. */
    public void reportRead(double share) {
        if (sort != null) {
            runs.reportSorted(share);
        }
    }

    /** Returns when all items are in their groups. */
    public void finish() throws InterruptedException {
        if (sort != null) {
            runs.reportSorted(1);
            drainSort();
        }
        if (runs != null) {
            runs.end();
            abortRunsIfRejected();
        }
        singly.drain();
    }

    private void drainSort() throws InterruptedException {
        sort.drainTo(this::send);
        sort = null;
    }

    private void send(SortedItem item) throws InterruptedException {
        if (runs == null) {
            sendSingly(item);
        } else {
            runs.add(item);
            abortRunsIfRejected();
        }
    }

    private void abortRunsIfRejected() throws InterruptedException {
        if (runs.isRejected()) {
            runs.abort(this::sendSingly);
            runs = null;
        }
    }

    private void sendSingly(SortedItem item) throws InterruptedException {
        singly.add(NewTableTarget.item(KeyCodec.Key.at(item.position()), item.value()));
    }

    @Override
    public void close() {
        if (sort != null) {
            sort.close();
        }
    }
}
