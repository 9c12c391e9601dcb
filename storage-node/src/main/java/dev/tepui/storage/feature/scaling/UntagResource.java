package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** UntagResource: removes tags from a scalable target, ignoring those that it does not have. */
final class UntagResource implements Operation {
    private final Targets targets;

    UntagResource(Targets targets) {
        this.targets = targets;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        List<String> keys = call.request().stringList("TagKeys");
        return targets.changeNamed(call, target -> target.withTags(TargetTags.without(target.tags(), keys)))
                .thenApply(changed -> Targets.NOTHING);
    }
}
