package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Activity;
import dev.tepui.storage.model.scaling.ScalableTarget.Declared;
import dev.tepui.storage.model.scaling.ScalableTarget.Policy;
import dev.tepui.storage.model.scaling.ScalableTarget.ScheduledAction;
import dev.tepui.storage.model.scaling.ScalableTarget.Suspended;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The binary format of scalable targets in the catalogue and the log: 01 · dimension · the other fields in record
 * order. Numbers are varints, except for creation times and activity start times, which have 8 bytes. Policy
 * percentages are in hundredths. Never change; a new layout needs a new version.
 */
public final class ScalingCodec {
    private static final int VERSION = 1;
    private static final double HUNDREDTHS = 100;

    private ScalingCodec() {}

    /** Appends a target. */
    public static void put(BinaryWriter out, ScalableTarget target) {
        out.putByte(VERSION)
                .putString(target.of().text())
                .putString(target.id())
                .putVarint(target.minUnits())
                .putVarint(target.maxUnits())
                .putBoolean(target.suspended().scalingIn())
                .putBoolean(target.suspended().scalingOut())
                .putBoolean(target.suspended().scheduled())
                .putLong(target.createdAtMillis())
                .putBoolean(target.policy() != null);
        if (target.policy() != null) {
            put(out, target.policy());
        }
        out.putVarint(target.actions().size());
        target.actions().values().forEach(action -> put(out, action));
        out.putVarint(target.tags().size());
        target.tags().forEach((key, value) -> out.putString(key).putString(value));
        out.putList(target.activities(), activity -> put(out, activity));
        out.putBoolean(target.declared() != null);
        if (target.declared() != null) {
            out.putVarint(target.declared().minUnits())
                    .putVarint(target.declared().maxUnits())
                    .putVarint(target.declared().targetPercent());
        }
    }

    private static void put(BinaryWriter out, Policy policy) {
        out.putString(policy.name())
                .putString(policy.id())
                .putVarint(Math.round(policy.targetPercent() * HUNDREDTHS))
                .putVarint(policy.scaleOutCooldownSeconds())
                .putVarint(policy.scaleInCooldownSeconds())
                .putBoolean(policy.scaleInDisabled())
                .putString(policy.configuration())
                .putLong(policy.createdAtMillis());
    }

    private static void put(BinaryWriter out, ScheduledAction action) {
        out.putString(action.name())
                .putString(action.id())
                .putString(action.schedule())
                .putOptionalString(action.timezone())
                .putVarint(action.startMillis())
                .putVarint(action.endMillis())
                .putVarint(action.minUnits())
                .putVarint(action.maxUnits())
                .putLong(action.createdAtMillis())
                .putVarint(action.doneAtMillis());
    }

    private static void put(BinaryWriter out, Activity activity) {
        out.putString(activity.id())
                .putLong(activity.startMillis())
                .putVarint(activity.endMillis())
                .putString(activity.cause())
                .putString(activity.description())
                .putBoolean(activity.successful())
                .putString(activity.statusMessage())
                .putVarint(activity.unitsBefore())
                .putVarint(activity.unitsAfter());
    }

    /** Reads a target. */
    public static ScalableTarget get(BinaryReader in) {
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("scalable target of unknown version " + version);
        }
        return new ScalableTarget(
                getDimension(in),
                in.getString(),
                in.getVarint(),
                in.getVarint(),
                new Suspended(in.getBoolean(), in.getBoolean(), in.getBoolean()),
                in.getLong(),
                in.getBoolean() ? getPolicy(in) : null,
                getActions(in),
                getTags(in),
                in.getList(ScalingCodec::getActivity),
                in.getBoolean() ? new Declared(in.getVarint(), in.getVarint(), (int) in.getVarint()) : null);
    }

    /** Writes quotas. */
    public static void putQuotas(BinaryWriter out, Quotas quotas) {
        out.putVarint(quotas.tableReads())
                .putVarint(quotas.tableWrites())
                .putVarint(quotas.poolReads())
                .putVarint(quotas.poolWrites());
    }

    /** Reads quotas. */
    public static Quotas getQuotas(BinaryReader in) {
        return new Quotas(in.getVarint(), in.getVarint(), in.getVarint(), in.getVarint());
    }

    private static ScalableDimension getDimension(BinaryReader in) {
        try {
            return ScalableDimension.parse(in.getString());
        } catch (IllegalArgumentException unknown) {
            throw new EncodingException(unknown.getMessage());
        }
    }

    private static Policy getPolicy(BinaryReader in) {
        return new Policy(
                in.getString(),
                in.getString(),
                in.getVarint() / HUNDREDTHS,
                in.getVarint(),
                in.getVarint(),
                in.getBoolean(),
                in.getString(),
                in.getLong());
    }

    private static SortedMap<String, ScheduledAction> getActions(BinaryReader in) {
        SortedMap<String, ScheduledAction> actions = new TreeMap<>();
        in.getList(each -> new ScheduledAction(
                        each.getString(),
                        each.getString(),
                        each.getString(),
                        each.getOptionalString(),
                        each.getVarint(),
                        each.getVarint(),
                        each.getVarint(),
                        each.getVarint(),
                        each.getLong(),
                        each.getVarint()))
                .forEach(action -> actions.put(action.name(), action));
        return Collections.unmodifiableSortedMap(actions);
    }

    private static SortedMap<String, String> getTags(BinaryReader in) {
        SortedMap<String, String> tags = new TreeMap<>();
        for (long left = in.getVarint(); left > 0; left--) {
            tags.put(in.getString(), in.getString());
        }
        return Collections.unmodifiableSortedMap(tags);
    }

    private static Activity getActivity(BinaryReader in) {
        return new Activity(
                in.getString(),
                in.getLong(),
                in.getVarint(),
                in.getString(),
                in.getString(),
                in.getBoolean(),
                in.getString(),
                in.getVarint(),
                in.getVarint());
    }
}
