package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link TableStep}s that complete table changes, on the catalogue leader.
 *
 * <p>All pending work is recorded in the catalogue and every step is idempotent, so another node starts over after a
 * restart or failover. For the same reason, two leaders of different terms may run a step concurrently.
 */
public final class TableStepRunner extends PeriodicWorker.Polling {
    private static final Logger LOG = LoggerFactory.getLogger(TableStepRunner.class);
    private static final long PERIOD_MILLIS = 200;

    /** An unchanged table can need a step only because time has passed, so it is examined this rarely. */
    private static final long SETTLED_MILLIS = 5_000;

    /** The retry delay of a step that waits for other work. A waiting table frees its slot for other tables. */
    private static final long WAIT_MILLIS = 300;

    /**
     * The number of tables processed concurrently. A step is cheap, but the operator may change hundreds of tables at
     * once.
     */
    private static final int TABLES_MAX = 8;

    private final List<TableStep> steps;
    private final Supplier<Catalogue> catalogue;
    private final BooleanSupplier leading;
    private final Scheduler scheduler;
    private final Map<Integer, Long> waiting = new ConcurrentHashMap<>();

    // Confined to the scheduler's thread.
    private final Set<Table> settled = Collections.newSetFromMap(new IdentityHashMap<>());
    private long settledSinceMillis;

    /** {@code steps} may grow until {@link #start}. */
    public TableStepRunner(
            List<TableStep> steps, Supplier<Catalogue> catalogue, BooleanSupplier leading, Scheduler scheduler) {
        super("table-changes", PERIOD_MILLIS, scheduler);
        this.steps = steps;
        this.catalogue = catalogue;
        this.leading = leading;
        this.scheduler = scheduler;
    }

    /** Polls at once. Does not block, so it may be called while the catalogue is being changed. */
    public void wake() {
        task.wake();
    }

    @Override
    protected void poll() {
        long now = scheduler.nowMillis();
        waiting.values().removeIf(until -> until <= now);
        if (now - settledSinceMillis >= SETTLED_MILLIS) {
            settled.clear();
            settledSinceMillis = now;
        }
        if (leading.getAsBoolean()) {
            Catalogue current = catalogue.get();
            for (Table table : current.allTables()) {
                if (!settled.contains(table) && !waiting.containsKey(table.number())) {
                    poll(table, current);
                }
            }
        }
    }

    private void poll(Table table, Catalogue before) {
        boolean isDeleted = table.generation().isDeleted();
        // The steps of a deletion, and of a restore's hidden generations, also depend on other records.
        boolean isSettled = table.status() != Table.Status.DELETING
                && (isDeleted || !table.generation().isHidden());
        for (TableStep step : steps) {
            boolean isNeeded = (!isDeleted || step.takesDeletedTables()) && step.isNeeded(table);
            isSettled &= !isNeeded;
            if (isNeeded && task.monitor().runningSubtasks() < TABLES_MAX) {
                String generation = table.generation().isHidden() ? " number=" + table.number() : "";
                task.fork("table=" + table.name() + generation, () -> take(step, table))
                        .thenRun(() -> {
                            if (catalogue.get() != before) {
                                wake();
                            }
                        });
            }
        }
        if (isSettled) {
            settled.add(table);
        }
    }

    private CompletionStage<Void> take(TableStep step, Table table) {
        return step.take(table).thenAccept(done -> {
            if (done) {
                LOG.info(
                        "finished a table step step={} table={} number={}",
                        step.getClass().getSimpleName(),
                        table.name(),
                        table.number());
            } else {
                waiting.put(table.number(), scheduler.nowMillis() + WAIT_MILLIS);
            }
        });
    }
}
