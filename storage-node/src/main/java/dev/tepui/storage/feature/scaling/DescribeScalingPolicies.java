package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** DescribeScalingPolicies: lists the target tracking policies as they were specified. */
final class DescribeScalingPolicies implements Operation {
    /** Source: the API reference. */
    private static final int PAGE_MAX = 10;

    private final Targets targets;
    private final Arns arns;

    DescribeScalingPolicies(Targets targets, Arns arns) {
        this.targets = targets;
        this.arns = arns;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Filter filter = Filter.ofResource(call);
        List<String> names = call.request().stringList("PolicyNames");
        return targets.latest().thenApply(catalogue -> {
            Page<ScalableTarget> page = Page.of(
                    call.request(),
                    PAGE_MAX,
                    filter.in(catalogue)
                            .filter(target -> target.policy() != null)
                            .filter(target -> names.isEmpty()
                                    || names.contains(target.policy().name())),
                    target -> target.of().text());
            return out -> page.write(out, "ScalingPolicies", target -> write(out, target));
        });
    }

    private void write(JsonOutput out, ScalableTarget target) {
        out.beginObject()
                .member("PolicyARN", arns.ofPolicy(target))
                .member("PolicyName", target.policy().name());
        TargetName.write(out, target.of())
                .member("PolicyType", PutScalingPolicy.TYPE)
                .name(PutScalingPolicy.CONFIGURATION)
                .json(target.policy().configuration());
        arns.writeAlarms(out, target);
        out.name("CreationTime").epochSeconds(target.policy().createdAtMillis()).endObject();
    }
}
