package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.ScheduledAction;
import dev.tepui.storage.model.scaling.Schedule;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * PutScheduledAction: creates or updates a scheduled change of capacity bounds. An omitted schedule, time zone or
 * bounds keep their values, but omitted start and end times do not.
 */
final class PutScheduledAction implements Operation {
    /** Source: the AWS service quotas. */
    private static final int ACTIONS_MAX = 200;

    private static final double SECOND_MILLIS = 1_000;

    private final Targets targets;

    PutScheduledAction(Targets targets) {
        this.targets = targets;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure given = call.request().structure("ScalableTargetAction");
        Bounds bounds = given == null ? null : Bounds.of(given);
        return targets.change(call, target -> with(target, call.request(), bounds))
                .thenApply(changed -> Targets.NOTHING);
    }

    private ScalableTarget with(ScalableTarget target, Structure request, Bounds boundsOrNull) {
        String name = request.string("ScheduledActionName");
        ScheduledAction before = target.actions().get(name);
        if (before == null && target.actions().size() >= ACTIONS_MAX) {
            throw ApiError.limitExceeded(
                    "A scalable target cannot have more than " + ACTIONS_MAX + " scheduled actions");
        }
        ScheduledAction action = changed(before == null ? empty(name) : before, request, boundsOrNull);
        if (action.equals(before)) {
            return target;
        }
        SortedMap<String, ScheduledAction> actions = new TreeMap<>(target.actions());
        // Runs that the old schedule missed, or that would be overdue under the new one, are not made up.
        actions.put(name, before == null ? action : action.withDoneAtMillis(targets.now()));
        return target.withActions(Collections.unmodifiableSortedMap(actions));
    }

    private ScheduledAction empty(String name) {
        return new ScheduledAction(name, targets.newId(), null, null, 0, 0, 0, 0, targets.now(), 0);
    }

    private static ScheduledAction changed(ScheduledAction before, Structure request, Bounds boundsOrNull) {
        String schedule = given(request, "Schedule", before.schedule());
        String timezone = given(request, "Timezone", before.timezone());
        check(schedule, timezone);
        long start = millis(request, "StartTime");
        long end = millis(request, "EndTime");
        if (end != 0 && start >= end) {
            throw ApiError.validation("StartTime must be before EndTime");
        }
        return new ScheduledAction(
                before.name(),
                before.id(),
                schedule,
                timezone,
                start,
                end,
                boundsOrNull == null ? before.minUnits() : orZero(boundsOrNull.min()),
                boundsOrNull == null ? before.maxUnits() : orZero(boundsOrNull.max()),
                before.createdAtMillis(),
                before.doneAtMillis());
    }

    private static void check(String scheduleOrNull, String timezoneOrNull) {
        if (scheduleOrNull == null) {
            throw ApiError.validation("Schedule must be set");
        }
        try {
            Schedule.of(scheduleOrNull, timezoneOrNull);
        } catch (IllegalArgumentException wrong) {
            throw ApiError.validation(wrong.getMessage());
        }
    }

    private static String given(Structure request, String member, String otherwise) {
        return request.has(member) ? request.string(member) : otherwise;
    }

    private static long orZero(Long units) {
        return units == null ? 0 : units;
    }

    private static long millis(Structure request, String member) {
        Double seconds = (Double) request.get(member);
        return seconds == null ? 0 : Math.max(1, Math.round(seconds * SECOND_MILLIS));
    }
}
