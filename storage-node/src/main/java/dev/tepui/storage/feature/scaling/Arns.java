package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.ScheduledAction;
import dev.tepui.storage.wire.json.JsonOutput;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/** Builds the ARNs of scalable targets, scaling policies, scheduled actions and alarms, as AWS would. */
record Arns(String region) {
    /** AWS monitors a policy's metrics with four alarms. */
    private static final List<String> ALARMS =
            List.of("AlarmHigh", "AlarmLow", "ProvisionedCapacityHigh", "ProvisionedCapacityLow");

    /** The service-linked role that scales tables. AWS reports it for every target, and clients require it. */
    static String role(ScalableTarget target) {
        return "arn:aws:iam::" + account(target)
                + ":role/aws-service-role/dynamodb.application-autoscaling.amazonaws.com"
                + "/AWSServiceRoleForApplicationAutoScaling_DynamoDBTable";
    }

    /** The ARN of a target. */
    String of(ScalableTarget target) {
        return "arn:aws:application-autoscaling:" + region + ":" + account(target) + ":scalable-target/" + target.id();
    }

    /** The {@link ScalableTarget#id} in a target's ARN. */
    static String idIn(String targetArn) {
        return targetArn.substring(targetArn.lastIndexOf('/') + 1);
    }

    /** The ARN of a target's policy. */
    String ofPolicy(ScalableTarget target) {
        return "arn:aws:autoscaling:" + region + ":" + account(target) + ":scalingPolicy:"
                + target.policy().id() + ":" + resource(target) + ":policyName/"
                + target.policy().name();
    }

    /** The ARN of a target's scheduled action. */
    String of(ScalableTarget target, ScheduledAction action) {
        return "arn:aws:autoscaling:" + region + ":" + account(target) + ":scheduledAction:" + action.id() + ":"
                + resource(target) + ":scheduledActionName/" + action.name();
    }

    private static String account(ScalableTarget target) {
        return Account.of(target.of().table()).id();
    }

    private static String resource(ScalableTarget target) {
        return "resource/" + TargetName.NAMESPACE + "/" + target.of().resourceId();
    }

    /** Writes the member Alarms, with the names that AWS would give to the alarms of a target's policy. */
    void writeAlarms(JsonOutput out, ScalableTarget target) {
        out.name("Alarms").beginArray();
        for (String kind : ALARMS) {
            UUID id = UUID.nameUUIDFromBytes((target.policy().id() + kind).getBytes(StandardCharsets.UTF_8));
            String name = "TargetTracking-" + target.of().resourceId() + "-" + kind + "-" + id;
            out.beginObject()
                    .member("AlarmName", name)
                    .member("AlarmARN", "arn:aws:cloudwatch:" + region + ":" + account(target) + ":alarm:" + name)
                    .endObject();
        }
        out.endArray();
    }
}
