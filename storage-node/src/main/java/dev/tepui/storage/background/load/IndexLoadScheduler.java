package dev.tepui.storage.background.load;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.CatalogueView;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.control.catalogue.AllGroups;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Stages;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an {@link IndexLoad} for each table that has {@code LOADING} indexes. The leader of one of the pool's initial
 * groups is responsible for a table, so that a split does not restart its load.
 */
public final class IndexLoadScheduler extends PeriodicWorker.Polling {

    private static final Logger LOG = LoggerFactory.getLogger(IndexLoadScheduler.class);
    private static final long PERIOD_MILLIS = 500;

    /** A table below this size loads in a second, and must not wait for hours behind large ones. */
    private static final long SMALL_BYTES = 4 << 20;

    private static final int LOADS_MAX = 2;

    private record Running(Thread thread, Set<Integer> indexes) {}

    private final Groups groups;

    private final IntPredicate leads;
    private final BackgroundRunner runner;
    private final ScratchFiles scratch;
    private final Supplier<List<Table>> loading;
    private final Semaphore small = new Semaphore(LOADS_MAX, true);
    private final Semaphore large = new Semaphore(LOADS_MAX, true);

    /** The last load of each table, by its number. Confined to the scheduler's thread. */
    private final Map<Integer, Running> started = new TreeMap<>();

    public IndexLoadScheduler(
            Groups groups,
            Supplier<Catalogue> catalogue,
            IntPredicate leads,
            BackgroundRunner runner,
            ScratchFiles scratch) {
        super("index-loading", PERIOD_MILLIS, runner);
        this.groups = groups;

        this.leads = leads;
        this.runner = runner;
        this.scratch = scratch;
        loading = new CatalogueView<>(
                catalogue,
                now -> now.allTables().stream()
                        .filter(table -> table.status() != Table.Status.DELETING
                                && !loadingIndexes(table).isEmpty())
                        .toList());
        task.withLongRuns();
    }

    private static Set<Integer> loadingIndexes(Table table) {
        return table.consumers().indexes().all().stream()
                .filter(TableIndex::isLoading)
                .map(TableIndex::number)
                .collect(Collectors.toSet());
    }

    /** Polls at once. Does not block. */
    public void wake() {
        task.wake();
    }

    @Override
    protected void poll() {
        List<Table> own = loading.get().stream()
                .filter(table -> leads.test(table.number() % groups.layout().initial()))
                .toList();
        Set<Integer> wanted =
                own.stream().flatMap(table -> loadingIndexes(table).stream()).collect(Collectors.toSet());
        started.values().removeIf(load -> {
            boolean isObsolete = !wanted.containsAll(load.indexes());
            if (isObsolete) {
                load.thread().interrupt();
            }
            return isObsolete;
        });
        own.forEach(table -> task.fork("table=" + table.name() + " number=" + table.number(), () -> begin(table)));
    }

    private CompletionStage<Void> begin(Table table) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Thread thread = runner.start("index-load-" + table.number(), () -> {
            try {
                load(table);
                ended.complete(null);
            } catch (InterruptedException | RuntimeException failure) {
                if (failure instanceof InterruptedException || Thread.interrupted()) {
                    LOG.debug("stopped loading indexes table={}", table.name());
                    ended.complete(null);
                } else {
                    ended.completeExceptionally(failure);
                }
            }
        });
        started.put(table.number(), new Running(thread, loadingIndexes(table)));
        return ended;
    }

    private void load(Table table) throws InterruptedException {
        long bytes = Stages.await(new AllGroups(groups).statistics(table)).sizeBytes();
        Semaphore permits = bytes < SMALL_BYTES ? small : large;
        permits.acquire();
        try {
            LOG.info("loading indexes table={} bytes={}", table.name(), bytes);
            new IndexLoad(groups, runner, scratch, table).run(bytes);
        } finally {
            permits.release();
        }
    }
}
