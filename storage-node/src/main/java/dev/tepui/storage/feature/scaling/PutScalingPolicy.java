package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Policy;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.StructureJson;
import dev.tepui.storage.wire.shape.Structure;
import java.util.concurrent.CompletionStage;

/** PutScalingPolicy: creates or updates a target tracking policy. Unspecified settings keep their values. */
final class PutScalingPolicy implements Operation {
    /** The only kind of policy that tables can have. */
    static final String TYPE = "TargetTrackingScaling";

    /** The request member with the target tracking configuration. */
    static final String CONFIGURATION = "TargetTrackingScalingPolicyConfiguration";

    private static final String PREDEFINED = "PredefinedMetricSpecification";
    private static final String CUSTOMIZED = "CustomizedMetricSpecification";

    private final Targets targets;
    private final Arns arns;

    PutScalingPolicy(Targets targets, Arns arns) {
        this.targets = targets;
        this.arns = arns;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return targets.change(call, target -> target.withPolicy(policy(call.request(), target)))
                .thenApply(target -> out -> {
                    out.beginObject().member("PolicyARN", arns.ofPolicy(target));
                    arns.writeAlarms(out, target);
                    out.endObject();
                });
    }

    private Policy policy(Structure request, ScalableTarget target) {
        String name = request.string("PolicyName");
        Policy present = target.policy();
        Policy before = present != null && present.name().equals(name) ? present : null;
        checkType(request.string("PolicyType"), before);
        Structure configuration = request.structure(CONFIGURATION);
        if (configuration == null && before != null) {
            return before;
        }
        check(configuration, target.of());
        if (present != null && before == null) {
            throw ApiError.validation("Only one " + TYPE + " policy for a given metric specification is allowed.");
        }
        return new Policy(
                name,
                before == null ? targets.newId() : before.id(),
                (Double) configuration.get("TargetValue"),
                seconds(configuration, "ScaleOutCooldown"),
                seconds(configuration, "ScaleInCooldown"),
                configuration.isTrue("DisableScaleIn"),
                StructureJson.text(configuration),
                before == null ? targets.now() : before.createdAtMillis());
    }

    private static void checkType(String typeOrNull, Policy before) {
        if (typeOrNull == null && before == null) {
            throw ApiError.validation("Scaling policy type must be specified");
        }
        if (typeOrNull != null && !typeOrNull.equals(TYPE)) {
            throw ApiError.validation(
                    "Policy type " + typeOrNull + " is not supported for service namespace " + TargetName.NAMESPACE);
        }
    }

    private static void check(Structure configurationOrNull, ScalableDimension of) {
        if (configurationOrNull == null) {
            throw ApiError.validation(TYPE + " policy configuration must be specified");
        }
        Structure metric = configurationOrNull.structure(PREDEFINED);
        boolean isCustomized = configurationOrNull.has(CUSTOMIZED);
        if (metric != null && isCustomized) {
            throw ApiError.validation(
                    "Only one of " + PREDEFINED + " or " + CUSTOMIZED + " can be set for target tracking scaling.");
        }
        if (isCustomized) {
            throw ApiError.validation("Scalable dimension " + of.dimension() + " does not support " + CUSTOMIZED + ".");
        }
        if (metric == null) {
            throw ApiError.validation(PREDEFINED + " or " + CUSTOMIZED + " must be set for target tracking scaling.");
        }
        String supported = "DynamoDB" + of.units().displayName() + "CapacityUtilization";
        if (!supported.equals(metric.string("PredefinedMetricType"))) {
            throw ApiError.validation("Scalable dimension " + of.dimension()
                    + " only supports the following predefined metric types: " + supported);
        }
        double value = (Double) configurationOrNull.get("TargetValue");
        if (value < Policy.TARGET_MIN_PERCENT || value > Policy.TARGET_MAX_PERCENT) {
            throw ApiError.validation("For predefined metric type " + supported + ", target value must be between '"
                    + Policy.TARGET_MIN_PERCENT + "' and '" + Policy.TARGET_MAX_PERCENT + "', but was '" + value
                    + "'.");
        }
    }

    private static long seconds(Structure configuration, String member) {
        Long given = configuration.number(member);
        if (given != null && given < 0) {
            throw ApiError.validation(member + " cannot be less than 0");
        }
        return given == null ? 0 : given;
    }
}
