package dev.tepui.operator.model;

import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.operator.observe.MemberPod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A pod in {@link ModelWorkloads}. Each zone has one node. */
final class ModelPod {
    final String name;
    final String zone;
    final String revision;
    final String image;

    /** The UID of its StatefulSet; null while it is orphaned. */
    String owner;

    Instant adoptedAt;

    /** When the garbage collector learns of that owner. */
    Instant ownerKnownAt;

    /** Null until the pod is scheduled. */
    String volume;

    /** Why it cannot be scheduled, or null. */
    String unschedulable;

    Instant startsAt = Instant.MAX;

    /** Null unless it is terminating. */
    Instant deletedAt;

    boolean isReady;

    ModelPod(String name, String zone, String revision, String image) {
        this.name = name;
        this.zone = zone;
        this.revision = revision;
        this.image = image;
    }

    String claim() {
        return "data-" + name;
    }

    int ordinal() {
        return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
    }

    String statefulSet() {
        return VolumeLabels.statefulSetOf(name);
    }

    MemberPod observed() {
        return new MemberPod(
                revision,
                isReady,
                deletedAt != null,
                unschedulable != null,
                false,
                false,
                Optional.ofNullable(unschedulable).map(reason -> name + " cannot be scheduled: " + reason + "."),
                volume == null ? null : "node-" + zone,
                adoptedAt,
                deletedAt == null ? null : deletedAt.plusSeconds(60),
                List.of(image));
    }
}
