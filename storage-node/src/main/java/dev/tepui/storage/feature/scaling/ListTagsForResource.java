package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import java.util.concurrent.CompletionStage;

/** ListTagsForResource: the tags of a scalable target. */
final class ListTagsForResource implements Operation {
    private final Targets targets;

    ListTagsForResource(Targets targets) {
        this.targets = targets;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return targets.latest()
                .thenApply(catalogue -> Targets.named(call, catalogue))
                .thenApply(target -> out -> {
                    out.beginObject().name("Tags").beginObject();
                    target.tags().forEach(out::member);
                    out.endObject().endObject();
                });
    }
}
