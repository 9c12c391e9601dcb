package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.ScheduledAction;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** DescribeScheduledActions: lists the scheduled changes of capacity bounds. */
final class DescribeScheduledActions implements Operation {
    /** Source: the API reference. */
    private static final int PAGE_MAX = 50;

    private record Found(ScalableTarget target, ScheduledAction action) {
        String key() {
            return target.of().text() + " " + action.name();
        }
    }

    private final Targets targets;
    private final Arns arns;

    DescribeScheduledActions(Targets targets, Arns arns) {
        this.targets = targets;
        this.arns = arns;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Filter filter = Filter.ofResource(call);
        List<String> names = call.request().stringList("ScheduledActionNames");
        return targets.latest().thenApply(catalogue -> {
            Page<Found> page = Page.of(
                    call.request(),
                    PAGE_MAX,
                    filter.in(catalogue)
                            .flatMap(target ->
                                    target.actions().values().stream().map(action -> new Found(target, action)))
                            .filter(found -> names.isEmpty()
                                    || names.contains(found.action().name())),
                    Found::key);
            return out -> page.write(out, "ScheduledActions", found -> write(out, found.target(), found.action()));
        });
    }

    private void write(JsonOutput out, ScalableTarget target, ScheduledAction action) {
        out.beginObject()
                .member("ScheduledActionName", action.name())
                .member("ScheduledActionARN", arns.of(target, action));
        TargetName.write(out, target.of()).member("Schedule", action.schedule()).member("Timezone", action.timezone());
        writeTime(out, "StartTime", action.startMillis());
        writeTime(out, "EndTime", action.endMillis());
        if (action.minUnits() > 0 || action.maxUnits() > 0) {
            out.name("ScalableTargetAction").beginObject();
            bound(out, "MinCapacity", action.minUnits());
            bound(out, "MaxCapacity", action.maxUnits());
            out.endObject();
        }
        writeTime(out, "CreationTime", action.createdAtMillis());
        out.endObject();
    }

    private static void writeTime(JsonOutput out, String member, long millis) {
        if (millis != 0) {
            out.name(member).epochSeconds(millis);
        }
    }

    private static void bound(JsonOutput out, String member, long units) {
        if (units != 0) {
            out.member(member, units);
        }
    }
}
