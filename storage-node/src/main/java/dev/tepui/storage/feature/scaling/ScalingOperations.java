package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations of Application Auto Scaling. */
public final class ScalingOperations {
    /** The operations' names, as {@link ApiModel} spells them. */
    public static final Set<String> NAMES = Stream.of(
                    "DeleteScalingPolicy",
                    "DeleteScheduledAction",
                    "DeregisterScalableTarget",
                    "DescribeScalableTargets",
                    "DescribeScalingActivities",
                    "DescribeScalingPolicies",
                    "DescribeScheduledActions",
                    "ListTagsForResource",
                    "PutScalingPolicy",
                    "PutScheduledAction",
                    "RegisterScalableTarget",
                    "TagResource",
                    "UntagResource")
            .map(ApiModel.SCALING::concat)
            .collect(Collectors.toUnmodifiableSet());

    private ScalingOperations() {}

    /**
     * The operations by name. They are thread-safe.
     *
     * @param provisioning updates tables
     * @param region the region in ARNs
     * @param ids generates the IDs of new targets, policies and actions
     */
    public static Map<String, Operation> of(
            ScalableTargets stored, Provisioning provisioning, String region, PoolTime poolTime, Supplier<UUID> ids) {
        Targets targets = new Targets(stored, poolTime, ids);
        Arns arns = new Arns(region);
        Map<String, Operation> operations = new TreeMap<>();
        operations.put("DeleteScalingPolicy", new DeleteScalingPolicy(targets));
        operations.put("DeleteScheduledAction", new DeleteScheduledAction(targets));
        operations.put("DeregisterScalableTarget", new DeregisterScalableTarget(targets, provisioning));
        operations.put("DescribeScalableTargets", new DescribeScalableTargets(targets, arns));
        operations.put("DescribeScalingActivities", new DescribeScalingActivities(targets));
        operations.put("DescribeScalingPolicies", new DescribeScalingPolicies(targets, arns));
        operations.put("DescribeScheduledActions", new DescribeScheduledActions(targets, arns));
        operations.put("ListTagsForResource", new ListTagsForResource(targets));
        operations.put("PutScalingPolicy", new PutScalingPolicy(targets, arns));
        operations.put("PutScheduledAction", new PutScheduledAction(targets));
        operations.put("RegisterScalableTarget", new RegisterScalableTarget(targets, arns));
        operations.put("TagResource", new TagResource(targets));
        operations.put("UntagResource", new UntagResource(targets));
        return operations.entrySet().stream()
                .collect(Collectors.toMap(entry -> ApiModel.SCALING + entry.getKey(), Map.Entry::getValue));
    }
}
