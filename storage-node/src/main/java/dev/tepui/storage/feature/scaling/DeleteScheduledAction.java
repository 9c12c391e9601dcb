package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.scaling.ScalableTarget.ScheduledAction;
import dev.tepui.storage.wire.error.ApiError;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** DeleteScheduledAction: removes a scheduled change of bounds. The bounds stay at their current values. */
final class DeleteScheduledAction implements Operation {
    private final Targets targets;

    DeleteScheduledAction(Targets targets) {
        this.targets = targets;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String name = call.request().string("ScheduledActionName");
        return targets.change(call, target -> {
                    SortedMap<String, ScheduledAction> actions = new TreeMap<>(target.actions());
                    if (actions.remove(name) == null) {
                        throw ApiError.of(
                                ApiError.Type.OBJECT_NOT_FOUND,
                                "No scheduled action found for service namespace: " + TargetName.NAMESPACE
                                        + ", scalable target ID: " + target.id() + ", scheduled action name: " + name);
                    }
                    return target.withActions(Collections.unmodifiableSortedMap(actions));
                })
                .thenApply(changed -> Targets.NOTHING);
    }
}
