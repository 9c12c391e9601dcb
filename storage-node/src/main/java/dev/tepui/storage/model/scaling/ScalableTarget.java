package dev.tepui.storage.model.scaling;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An Application Auto Scaling target: provisioned capacity that is scaled between two bounds. It remains when its table
 * switches to on-demand mode or is deleted. Immutable.
 *
 * @param of the scaled dimension
 * @param id the last part of its ARN, made of letters, digits and {@code -}
 * @param minUnits the lower bound, at least 1
 * @param maxUnits the upper bound, at least {@code minUnits}
 * @param suspended the suspended kinds of scaling
 * @param createdAtMillis the creation time in epoch milliseconds
 * @param policy the target tracking policy, or null. There is only one metric, so there is at most one policy
 * @param actions the scheduled actions by name
 * @param tags the tags by key
 * @param activities the latest scaling activities, newest first, at most {@link #ACTIVITIES_MAX}
 * @param declared the range that the Table resource declares; null if it declares none and the target was created in
 *     another way
 */
@RecordBuilder
public record ScalableTarget(
        ScalableDimension of,
        String id,
        long minUnits,
        long maxUnits,
        Suspended suspended,
        long createdAtMillis,
        Policy policy,
        SortedMap<String, ScheduledAction> actions,
        SortedMap<String, String> tags,
        List<Activity> activities,
        Declared declared)
        implements ScalableTargetBuilder.With {
    /** The number of activities kept per target. */
    public static final int ACTIVITIES_MAX = 20;

    /**
     * The range that a Table resource declares in {@code spec.autoscaling}.
     *
     * @param targetPercent the target utilization, as in {@link Policy}
     */
    public record Declared(long minUnits, long maxUnits, int targetPercent) {}

    /** The kinds of scaling that are suspended. */
    public record Suspended(boolean scalingIn, boolean scalingOut, boolean scheduled) {
        /** Nothing is suspended. */
        public static final Suspended NOTHING = new Suspended(false, false, false);
    }

    /**
     * A target tracking policy, which keeps the utilization of the provisioned units near a target.
     *
     * @param id a UUID, part of its ARN
     * @param targetPercent the target utilization, from {@link #TARGET_MIN_PERCENT} to {@link #TARGET_MAX_PERCENT}
     * @param scaleOutCooldownSeconds the minimum time between two scale-outs
     * @param scaleInCooldownSeconds the minimum time between any change and a scale-in
     * @param configuration the configuration JSON as submitted, which is returned verbatim
     */
    public record Policy(
            String name,
            String id,
            double targetPercent,
            long scaleOutCooldownSeconds,
            long scaleInCooldownSeconds,
            boolean scaleInDisabled,
            String configuration,
            long createdAtMillis) {
        /** Source: the lowest value that the AWS service accepts. */
        public static final double TARGET_MIN_PERCENT = 10;

        /** Source: the highest value that the AWS service accepts. */
        public static final double TARGET_MAX_PERCENT = 90;
    }

    /**
     * A scheduled action, which changes the bounds at set times.
     *
     * @param id a UUID, part of its ARN
     * @param schedule {@code at(…)}, {@code rate(…)} or {@code cron(…)}
     * @param timezone an IANA name; null for the default, UTC
     * @param startMillis the earliest time to run; 0 if not set
     * @param endMillis the latest time to run; 0 if not set
     * @param minUnits the new lower bound; 0 leaves it unchanged
     * @param maxUnits the new upper bound; 0 leaves it unchanged
     * @param doneAtMillis the time up to which scheduled runs are ignored: that of the last run or of the last change
     *     to the action; 0 initially
     */
    @RecordBuilder
    public record ScheduledAction(
            String name,
            String id,
            String schedule,
            String timezone,
            long startMillis,
            long endMillis,
            long minUnits,
            long maxUnits,
            long createdAtMillis,
            long doneAtMillis)
            implements ScalableTargetScheduledActionBuilder.With {}

    /**
     * A scaling activity: the record of one scaling attempt.
     *
     * @param id a UUID
     * @param successful whether the requested change was made
     * @param unitsBefore the previous provisioned units; 0 if the activity was not meant to change them
     * @param unitsAfter the requested provisioned units; 0 if the activity was not meant to change them
     */
    public record Activity(
            String id,
            long startMillis,
            long endMillis,
            String cause,
            String description,
            boolean successful,
            String statusMessage,
            long unitsBefore,
            long unitsAfter) {
        /** Creates an activity that is not meant to change the provisioned units. */
        public Activity(
                String id,
                long startMillis,
                long endMillis,
                String cause,
                String description,
                boolean successful,
                String statusMessage) {
            this(id, startMillis, endMillis, cause, description, successful, statusMessage, 0, 0);
        }

        /** Whether the activity increased the provisioned units. */
        public boolean hasGrown() {
            return successful && unitsAfter > unitsBefore;
        }

        /** Whether the activity increased or decreased the provisioned units. */
        public boolean hasChangedUnits() {
            return successful && unitsAfter != unitsBefore;
        }
    }

    /** Creates a new target for the range that a Table resource declares. */
    public static ScalableTarget declared(ScalableDimension of, Declared range, String id, long nowMillis) {
        String configuration = "{\"PredefinedMetricSpecification\":{\"PredefinedMetricType\":\"DynamoDB"
                + of.units().displayName() + "CapacityUtilization\"},\"TargetValue\":" + range.targetPercent() + ".0}";
        return new ScalableTarget(
                of,
                id,
                range.minUnits(),
                range.maxUnits(),
                Suspended.NOTHING,
                nowMillis,
                new Policy("spec.autoscaling", id, range.targetPercent(), 0, 0, false, configuration, nowMillis),
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                List.of(),
                range);
    }

    /** Returns a copy with other bounds and another suspension state. */
    public ScalableTarget with(long newMinUnits, long newMaxUnits, Suspended newlySuspended) {
        return withMinUnits(newMinUnits).withMaxUnits(newMaxUnits).withSuspended(newlySuspended);
    }

    /**
     * Returns this target updated to a resource's declaration. An unchanged declaration has no effect, even if other
     * clients have modified the target since.
     */
    public ScalableTarget declaredAs(ScalableTarget wanted) {
        return wanted.declared.equals(declared)
                ? this
                : withMinUnits(wanted.minUnits)
                        .withMaxUnits(wanted.maxUnits)
                        .withPolicy(wanted.policy)
                        .withDeclared(wanted.declared);
    }

    /** Returns a copy with the activity recorded. */
    public ScalableTarget after(Activity activity) {
        List<Activity> latest = Stream.concat(Stream.of(activity), activities.stream())
                .limit(ACTIVITIES_MAX)
                .toList();
        return withActivities(latest);
    }

    /**
     * Returns this target after a scheduled action has run. A bound that the action does not set is adjusted if it
     * conflicts with the other one. While scheduled actions are suspended, their runs have no effect.
     *
     * @param atMillis the scheduled time of the run
     */
    public ScalableTarget after(ScheduledAction action, long atMillis) {
        SortedMap<String, ScheduledAction> passed = new TreeMap<>(actions);
        passed.put(action.name(), action.withDoneAtMillis(atMillis));
        ScalableTarget after = withActions(Collections.unmodifiableSortedMap(passed));
        if (suspended.scheduled()) {
            return after;
        }
        long min = action.minUnits() == 0 ? minUnits : action.minUnits();
        long max = action.maxUnits() == 0 ? maxUnits : action.maxUnits();
        return action.minUnits() == 0
                ? after.with(Math.min(min, max), max, suspended)
                : after.with(min, Math.max(min, max), suspended);
    }

    /** Clamps units to the bounds. */
    public long clamp(long units) {
        return Math.clamp(units, minUnits, maxUnits);
    }
}
