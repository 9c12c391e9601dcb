package dev.tepui.storage.api.scaling;

import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.ScheduledAction;
import dev.tepui.storage.wire.json.JsonOutput;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/** Builds the ARNs of scalable targets, scaling policies, scheduled actions and alarms, as AWS would. */
record Arns(String region) {
    /** The service-linked role that scales tables. AWS reports it for every target, and clients require it. */
    static final String ROLE = "arn:aws:iam::" + Principal.ACCOUNT
            + ":role/aws-service-role/dynamodb.application-autoscaling.amazonaws.com"
            + "/AWSServiceRoleForApplicationAutoScaling_DynamoDBTable";

    /** AWS monitors a policy's metrics with four alarms. */
    private static final List<String> ALARMS =
            List.of("AlarmHigh", "AlarmLow", "ProvisionedCapacityHigh", "ProvisionedCapacityLow");

    /** The ARN of a target. */
    String of(ScalableTarget target) {
        return "arn:aws:application-autoscaling:" + region + ":" + Principal.ACCOUNT + ":scalable-target/"
                + target.id();
    }

    /** The {@link ScalableTarget#id} in a target's ARN, whose region and account are ignored. */
    static String idIn(String targetArn) {
        return targetArn.substring(targetArn.lastIndexOf('/') + 1);
    }

    /** The ARN of a target's policy. */
    String ofPolicy(ScalableTarget target) {
        return "arn:aws:autoscaling:" + region + ":" + Principal.ACCOUNT + ":scalingPolicy:"
                + target.policy().id() + ":" + resource(target) + ":policyName/"
                + target.policy().name();
    }

    /** The ARN of a target's scheduled action. */
    String of(ScalableTarget target, ScheduledAction action) {
        return "arn:aws:autoscaling:" + region + ":" + Principal.ACCOUNT + ":scheduledAction:" + action.id() + ":"
                + resource(target) + ":scheduledActionName/" + action.name();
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
                    .member("AlarmARN", "arn:aws:cloudwatch:" + region + ":" + Principal.ACCOUNT + ":alarm:" + name)
                    .endObject();
        }
        out.endArray();
    }
}
