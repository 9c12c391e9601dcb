package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import java.util.concurrent.CompletionStage;

/** TagResource: adds tags to a scalable target or overwrites their values. */
final class TagResource implements Operation {
    private final Targets targets;

    TagResource(Targets targets) {
        this.targets = targets;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return targets.changeNamed(call, target -> target.withTags(TargetTags.with(target.tags(), call.request())))
                .thenApply(changed -> Targets.NOTHING);
    }
}
