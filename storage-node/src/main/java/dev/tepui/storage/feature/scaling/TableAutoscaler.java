package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.scaling.DueAction;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Activity;
import dev.tepui.storage.model.scaling.ScaledUnits;
import dev.tepui.storage.model.scaling.ScalingDecision;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.capacity.Consumption;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Stages;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scales the provisioned capacity of tables with their load, on the catalogue's leader. It applies
 * {@link ScalingDecision} within bounds that scheduled actions can change. Its actions are recorded only in the
 * scalable target, so a new leader can resume after a failover.
 */
public final class TableAutoscaler extends PeriodicWorker {
    private static final Logger LOG = LoggerFactory.getLogger(TableAutoscaler.class);
    private static final long PERIOD_MILLIS = 10_000;
    private static final double MINUTE_SECONDS = 60;
    private static final long STAY_MILLIS = ScalingDecision.SHRINKS_AFTER * 60_000L;

    /** The next due time of a target's scheduled actions; valid while the target is unchanged. */
    private record Due(ScalableTarget target, long atMillis) {}

    /** The provisioned units, and the time since which there have been at least that many. */
    private record Provisioned(long units, long sinceMillis) {
        Provisioned then(Provisioned later) {
            return later.units() > units ? later : new Provisioned(later.units(), sinceMillis);
        }
    }

    private final Tables tables;
    private final ScalableTargets targets;
    private final Consumption consumption;
    private final BooleanSupplier leads;
    private final PoolTime poolTime;
    private final Supplier<UUID> ids;

    /**
     * Caches the due times of targets with scheduled actions, because evaluating schedules is slow. Accessed only by
     * rounds.
     */
    private final Map<ScalableDimension, Due> due = new HashMap<>();

    /**
     * The provisioned units observed while this node leads. A table that is new or was on demand consumed none of its
     * units in the preceding minutes, which does not mean that it needs none.
     */
    private final Map<ScalableDimension, Provisioned> provisioned = new ConcurrentHashMap<>();

    /**
     * @param consumption the consumed capacity, known to this node while it leads
     * @param leads whether this node leads the catalogue
     * @param ids generates activity IDs
     */
    public TableAutoscaler(
            Tables tables,
            ScalableTargets targets,
            Consumption consumption,
            BooleanSupplier leads,
            PoolTime poolTime,
            Supplier<UUID> ids,
            Scheduler scheduler) {
        super("table-autoscaling", PERIOD_MILLIS, scheduler);
        this.tables = tables;
        this.targets = targets;
        this.consumption = consumption;
        this.leads = leads;
        this.poolTime = poolTime;
        this.ids = ids;
    }

    @Override
    protected CompletionStage<Void> round() {
        if (!leads.getAsBoolean()) {
            due.clear();
            provisioned.clear();
            return CompletableFuture.completedFuture(null);
        }
        long now = poolTime.timestampMillis();
        Catalogue catalogue = tables.current();
        due.values()
                .removeIf(known -> catalogue.scaling().get(known.target().of().text()) != known.target());
        provisioned.keySet().removeIf(of -> !catalogue.scaling().containsKey(of.text()));
        // A failing target does not block the others.
        return Stages.all(catalogue.scaling().values().stream()
                .map(target -> CompletableFuture.completedFuture(target)
                        .thenCompose(each -> isDue(each, now) ? applyScheduledActions(each, now) : done(each))
                        .thenCompose(each -> each == null ? done(null) : scale(each, catalogue, now))));
    }

    private static <T> CompletionStage<T> done(T value) {
        return CompletableFuture.completedFuture(value);
    }

    private boolean isDue(ScalableTarget target, long now) {
        return !target.actions().isEmpty()
                && due.computeIfAbsent(target.of(), of -> new Due(target, DueAction.nextMillis(target, now)))
                                .atMillis()
                        <= now;
    }

    /** Applies the scheduled actions that are due, and completes with the updated target. */
    private CompletionStage<ScalableTarget> applyScheduledActions(ScalableTarget target, long now) {
        return targets.change(target.of(), (catalogue, before) -> {
            ScalableTarget after = before;
            for (DueAction action : before == null ? List.<DueAction>of() : DueAction.of(before, now)) {
                after = after.after(action.action(), action.atMillis());
                if (!before.suspended().scheduled()) {
                    after = after.after(activity(
                            action,
                            "min capacity to " + after.minUnits() + " and max capacity to " + after.maxUnits(),
                            now));
                }
            }
            return after;
        });
    }

    private Activity activity(DueAction action, String what, long now) {
        return new Activity(
                ids.get().toString(),
                now,
                now,
                "scheduled action name " + action.action().name() + " was triggered",
                "Setting " + what,
                true,
                "Successfully set " + what);
    }

    private CompletionStage<Void> scale(ScalableTarget target, Catalogue catalogue, long now) {
        ScalableDimension of = target.of();
        Table table = catalogue.get(of.table());
        long units = table == null || table.status() != Table.Status.ACTIVE
                ? 0
                : ScaledUnits.provisionedUnits(table.definition(), of);
        if (units == 0) {
            provisioned.remove(of);
            return done(null);
        }
        Provisioned there = provisioned.merge(of, new Provisioned(units, now), Provisioned::then);
        long staysUntil = there.sinceMillis() + STAY_MILLIS;
        List<Double> wanted = consumption.lastMinutes(of).stream()
                .map(minute -> minute.requestedUnits() / MINUTE_SECONDS)
                .toList();
        return ScalingDecision.of(target, units, wanted, now)
                .filter(scaling -> scaling.units() > units || units > target.maxUnits() || staysUntil <= now)
                .map(scaling -> scale(table, new Step(of, units, scaling), now))
                .orElseGet(() -> done(null));
    }

    private CompletionStage<Void> scale(Table table, Step step, long now) {
        ScalableDimension of = step.of();
        ScalingDecision scaling = step.scaling();
        Throughput wanted =
                of.units() == Units.READ ? new Throughput(scaling.units(), 0) : new Throughput(0, scaling.units());
        return tables.pinnedTo(table)
                .change(of.table(), TableChange.ofUnits(of.index(), wanted))
                .thenCompose(reply -> recordActivity(
                        of, activity(step, reply instanceof Reply.Rejected rejected ? rejected.message() : null, now)));
    }

    /** One change of provisioned units. */
    private record Step(ScalableDimension of, long before, ScalingDecision scaling) {}

    private Activity activity(Step step, String rejectionOrNull, long now) {
        String what = step.of().units().displayName().toLowerCase(Locale.ROOT) + " capacity units to "
                + step.scaling().units() + ".";
        return new Activity(
                ids.get().toString(),
                now,
                poolTime.timestampMillis(),
                step.scaling().cause(),
                "Setting " + what,
                rejectionOrNull == null,
                rejectionOrNull == null
                        ? "Successfully set " + what + " Change successfully fulfilled by dynamodb."
                        : "Failed to set " + what + " Reason: " + rejectionOrNull,
                step.before(),
                step.scaling().units());
    }

    /** Records an activity. Repeated identical failures are recorded once. */
    private CompletionStage<Void> recordActivity(ScalableDimension of, Activity activity) {
        return targets.change(
                        of,
                        (catalogue, before) ->
                                before == null || isRepeated(activity, before) ? before : before.after(activity))
                .thenAccept(noted -> {
                    if (noted != null && noted.activities().contains(activity)) {
                        LOG.info(
                                "recorded an auto scaling activity target={} status={} reason={}",
                                of.text(),
                                activity.statusMessage(),
                                activity.cause());
                    }
                });
    }

    private static boolean isRepeated(Activity activity, ScalableTarget target) {
        return !activity.successful()
                && target.activities().stream()
                        .limit(1)
                        .anyMatch(latest -> latest.statusMessage().equals(activity.statusMessage()));
    }
}
