package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;

/** DeleteScalingPolicy: stops target tracking. The capacity stays at its current value. */
final class DeleteScalingPolicy implements Operation {
    private final Targets targets;

    DeleteScalingPolicy(Targets targets) {
        this.targets = targets;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String name = call.request().string("PolicyName");
        return targets.change(call, target -> {
                    if (target.policy() == null || !target.policy().name().equals(name)) {
                        throw ApiError.of(
                                ApiError.Type.OBJECT_NOT_FOUND,
                                "No scaling policy found for " + TargetName.of(call) + ", policy name: " + name);
                    }
                    return target.withPolicy(null);
                })
                .thenApply(changed -> Targets.NOTHING);
    }
}
