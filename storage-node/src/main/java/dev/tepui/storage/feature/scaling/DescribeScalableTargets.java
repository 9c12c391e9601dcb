package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Suspended;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.concurrent.CompletionStage;

/** DescribeScalableTargets: lists the autoscaled capacities and their bounds. */
final class DescribeScalableTargets implements Operation {
    /** Source: the API reference. */
    private static final int PAGE_MAX = 50;

    private final Targets targets;
    private final Arns arns;

    DescribeScalableTargets(Targets targets, Arns arns) {
        this.targets = targets;
        this.arns = arns;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Filter filter = Filter.ofResources(call);
        return targets.latest().thenApply(catalogue -> {
            Page<ScalableTarget> page = Page.of(
                    call.request(),
                    PAGE_MAX,
                    filter.in(catalogue),
                    target -> target.of().text());
            return out -> page.write(out, "ScalableTargets", target -> write(out, target));
        });
    }

    private void write(JsonOutput out, ScalableTarget target) {
        Suspended suspended = target.suspended();
        TargetName.write(out.beginObject(), target.of());
        out.member("MinCapacity", target.minUnits())
                .member("MaxCapacity", target.maxUnits())
                .member("RoleARN", Arns.role(target))
                .name("CreationTime")
                .epochSeconds(target.createdAtMillis())
                .name("SuspendedState")
                .beginObject()
                .member("DynamicScalingInSuspended", suspended.scalingIn())
                .member("DynamicScalingOutSuspended", suspended.scalingOut())
                .member("ScheduledScalingSuspended", suspended.scheduled())
                .endObject()
                .member("ScalableTargetARN", arns.of(target))
                .endObject();
    }
}
