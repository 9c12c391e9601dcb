package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Suspended;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/**
 * RegisterScalableTarget: enables autoscaling of a capacity, or updates its bounds. Unspecified settings keep their
 * values.
 */
final class RegisterScalableTarget implements Operation {
    private final Targets targets;
    private final Arns arns;

    RegisterScalableTarget(Targets targets, Arns arns) {
        this.targets = targets;
        this.arns = arns;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        ScalableDimension of = TargetName.of(call).scaled();
        if (of == null) {
            throw ApiError.validation("Unsupported service namespace, resource type or scalable dimension");
        }
        Bounds bounds = Bounds.of(request);
        return targets.change(call, of, (catalogue, before) -> {
                    checkIsThere(catalogue, of);
                    return before == null ? registered(request, of, bounds) : changed(request, before, bounds);
                })
                .thenApply(target -> out -> out.beginObject()
                        .member("ScalableTargetARN", arns.of(target))
                        .endObject());
    }

    private static void checkIsThere(Catalogue catalogue, ScalableDimension of) {
        Table table = catalogue.get(of.table());
        if (table == null || table.status() == Table.Status.DELETING) {
            throw ApiError.validation("DynamoDB table does not exist: table/" + of.table());
        }
        TableIndex index =
                of.index() == null ? null : table.consumers().indexes().find(of.index());
        if (of.index() != null && (index == null || !index.isWanted())) {
            throw ApiError.validation("DynamoDB index does not exist: " + of.resourceId());
        }
        if (table.definition().billingMode() == BillingMode.PAY_PER_REQUEST) {
            throw ApiError.validation(
                    "Validation failed for scalable target. Reason: PAY_PER_REQUEST table mode is" + " not scalable.");
        }
    }

    private ScalableTarget registered(Structure request, ScalableDimension of, Bounds bounds) {
        if (bounds.min() == null || bounds.max() == null) {
            throw ApiError.validation("MinCapacity and MaxCapacity must be specified for a new scalable target");
        }
        return new ScalableTarget(
                of,
                targets.newId(),
                bounds.min(),
                bounds.max(),
                suspended(request, Suspended.NOTHING),
                targets.now(),
                null,
                Collections.emptySortedMap(),
                TargetTags.with(Collections.emptySortedMap(), request),
                List.of(),
                null);
    }

    private static ScalableTarget changed(Structure request, ScalableTarget before, Bounds given) {
        SortedMap<String, String> tags = TargetTags.with(before.tags(), request);
        if (!tags.equals(before.tags())) {
            throw ApiError.validation("The scalable target that you tried to tag already exists. To update tags on an"
                    + " existing scalable target, use the TagResource API.");
        }
        Bounds bounds = given.or(before.minUnits(), before.maxUnits());
        return before.with(bounds.min(), bounds.max(), suspended(request, before.suspended()));
    }

    private static Suspended suspended(Structure request, Suspended before) {
        Structure given = request.structure("SuspendedState");
        return given == null
                ? before
                : new Suspended(
                        flag(given, "DynamicScalingInSuspended", before.scalingIn()),
                        flag(given, "DynamicScalingOutSuspended", before.scalingOut()),
                        flag(given, "ScheduledScalingSuspended", before.scheduled()));
    }

    private static boolean flag(Structure given, String member, boolean before) {
        return given.has(member) ? given.isTrue(member) : before;
    }
}
