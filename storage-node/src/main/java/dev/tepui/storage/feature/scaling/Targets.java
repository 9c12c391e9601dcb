package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation.ResponseBody;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.wire.error.ApiError;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Looks up and changes the pool's scalable targets on behalf of requests. Thread-safe.
 *
 * @param ids generates the IDs of new targets, policies and actions
 */
record Targets(ScalableTargets stored, PoolTime poolTime, Supplier<UUID> ids) {
    /** The empty response of operations that return nothing. */
    static final ResponseBody NOTHING = out -> out.beginObject().endObject();

    /** The catalogue, including every previously acknowledged change. */
    CompletionStage<Catalogue> latest() {
        return stored.tables().latest();
    }

    /** Changes the target that a request names. Fails if it does not exist. */
    CompletionStage<ScalableTarget> change(Call call, UnaryOperator<ScalableTarget> change) {
        TargetName name = TargetName.of(call);
        if (name.scaled() == null) {
            throw name.notRegistered();
        }
        return change(call, name.scaled(), (catalogue, before) -> {
            if (before == null) {
                throw name.notRegistered();
            }
            return change.apply(before);
        });
    }

    /** Changes the target of a dimension, which need not exist yet. */
    CompletionStage<ScalableTarget> change(Call call, ScalableDimension of, ScalableTargets.Change change) {
        return stored.change(
                of,
                (catalogue, before) -> {
                    if (catalogue.get(of.table()) != null) {
                        call.table(of.table());
                    }
                    return change.apply(catalogue, before);
                },
                call.fence());
    }

    /** Changes the target with the request's ARN. Fails if it does not exist. */
    CompletionStage<ScalableTarget> changeNamed(Call call, UnaryOperator<ScalableTarget> change) {
        return latest().thenCompose(seen -> {
            ScalableDimension of = named(call, seen).of();
            return change(call, of, (catalogue, before) -> change.apply(named(call, catalogue)));
        });
    }

    /** The target with the request's ARN. */
    static ScalableTarget named(Call call, Catalogue catalogue) {
        String id = Arns.idIn(call.request().string("ResourceARN"));
        return catalogue.scaling().values().stream()
                .filter(target -> target.id().equals(id)
                        && call.account().owns(target.of().table()))
                .findFirst()
                .orElseThrow(() -> ApiError.resourceNotFound("Scalable Target not found"));
    }

    String newId() {
        return ids.get().toString();
    }

    long now() {
        return poolTime.timestampMillis();
    }
}
