package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.CatalogueView;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Worker;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * While tables are archived, writes a time mark for each whole second into the logs of the groups that this node leads,
 * so that every change is ordered before or after that second. Leaders of different terms may do so concurrently,
 * because a group's time never goes back.
 */
public final class TimeMarker implements Worker {
    private static final long SECOND_MILLIS = 1_000;

    /**
     * How soon a new leader marks the current second. Earlier writes get the time that the previous leader last marked.
     */
    private static final long POLL_MILLIS = 50;

    private final Groups groups;
    private final IntPredicate leads;
    private final PoolTime poolTime;
    private final PeriodicTask task;
    private final CatalogueView<Boolean> hasArchives;

    // Confined to the scheduler's thread.
    private final Map<Integer, Long> marked = new HashMap<>();
    private boolean archiving;
    private long lastRunMillis;

    /** @param leads whether this node leads a group */
    public TimeMarker(
            Groups groups, Supplier<Catalogue> catalogue, IntPredicate leads, PoolTime poolTime, Scheduler scheduler) {
        this.groups = groups;
        this.leads = leads;
        this.poolTime = poolTime;
        this.hasArchives = new CatalogueView<>(
                catalogue,
                known -> known.allTables().stream()
                        .anyMatch(table -> !table.consumers().archives().all().isEmpty()));
        this.task = PeriodicTask.of("time-marking", SECOND_MILLIS, scheduler, this::round)
                .withDelay(this::delayMillis);
    }

    @Override
    public void start() {
        task.startAfter(0);
    }

    @Override
    public void close() {
        task.close();
    }

    private void round() {
        lastRunMillis = poolTime.millis().orElse(0);
        if (lastRunMillis > 0 && refreshAndCheckEnabled()) {
            markAll(lastRunMillis - lastRunMillis % SECOND_MILLIS);
        }
    }

    private long delayMillis() {
        long untilNext = SECOND_MILLIS - lastRunMillis % SECOND_MILLIS;
        return archiving ? Math.min(POLL_MILLIS, untilNext) : untilNext;
    }

    private boolean refreshAndCheckEnabled() {
        archiving = hasArchives.get();
        return archiving;
    }

    /** Does not wait for the groups, so that one without quorum does not block the others. */
    private void markAll(long second) {
        for (int group = 0; group < groups.count(); group++) {
            if (!leads.test(group)) {
                marked.remove(group);
            } else if (!Long.valueOf(second).equals(marked.get(group))) {
                mark(group, second);
            }
        }
    }

    private void mark(int group, long second) {
        task.fork("group=" + group, () -> {
            marked.put(group, second);
            return groups.write(group, new Command.MarkTime(second));
        });
    }
}
