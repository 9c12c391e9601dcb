package dev.tepui.crd.volume;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.regex.Pattern;

/** The labels and annotations with which the operator marks each member's PVC and PersistentVolume. */
public final class VolumeLabels {
    public static final String POOL = "tepui.dev/pool";
    public static final String ZONE = "tepui.dev/zone";
    public static final String POOL_ID = "tepui.dev/pool-id";

    /** The name of the member's pod. */
    public static final String MEMBER = "tepui.dev/member";

    /** Counts the volumes of a member, from 1. */
    public static final String GENERATION = "tepui.dev/generation";

    /** A {@link State}. */
    public static final String STATE = "tepui.dev/volume-state";

    /** An annotation with the size that the PVC requests. */
    public static final String REQUESTED_SIZE = "tepui.dev/requested-size";

    /** An annotation with a {@link PoolRecord}, on the volumes of the first cell. */
    public static final String RECORD = "tepui.dev/pool-record";

    /** On a PersistentVolume: a {@link Content}. */
    public static final String CONTENT = "tepui.dev/content";

    /** An annotation of a PersistentVolume: how long it outlives its PVC, as an ISO 8601 duration. */
    public static final String UNDO_PERIOD = "tepui.dev/undo-period";

    /** An annotation of a PersistentVolume: the reclaim policy that the operator has replaced with Retain. */
    public static final String RECLAIM_POLICY = "tepui.dev/reclaim-policy";

    /** What a pool holds, in ascending order of retention. The names are the values of the label. */
    public enum Content {
        /** The pool has never had a table. */
        Empty,
        /** The pool has or had tables, so it may keep deleted ones. */
        Tables,
        /** The pool has a protected or retained table. */
        Protected;

        public Content atLeast(Content other) {
            return compareTo(other) < 0 ? other : this;
        }
    }

    /** Whether the pool needs a volume. The names are the values of the label. */
    public enum State {
        /** Its member has not been ready yet, but may hold replicas. */
        Joining,
        /** Its member holds replicas. */
        InUse,
        /** Its member has left the pool, or has another volume. */
        Superseded
    }

    private VolumeLabels() {}

    /** Returns the value of a label, or null. */
    public static String get(HasMetadata volume, String label) {
        Map<String, String> labels = volume.getMetadata().getLabels();
        return labels == null ? null : labels.get(label);
    }

    public static boolean hasState(HasMetadata volume, State state) {
        return state.name().equals(get(volume, STATE));
    }

    /** Returns 0 if the label is absent or no number. */
    public static int generation(HasMetadata volume) {
        String value = get(volume, GENERATION);
        return value != null && value.matches("[0-9]{1,9}") ? Integer.parseInt(value) : 0;
    }

    /** The size that a PVC or a volume claim template requests. */
    public static Quantity requestedSize(PersistentVolumeClaim claim) {
        return claim.getSpec().getResources().getRequests().get("storage");
    }

    /** The name of the PVC of a member's pod. */
    public static String claimOf(String pod) {
        return "data-" + pod;
    }

    /** The name of the pod that uses a member's PVC. */
    public static String podOf(HasMetadata claim) {
        return claim.getMetadata().getName().substring(claimOf("").length());
    }

    /** The StatefulSet that a pod is named after. */
    public static String statefulSetOf(String pod) {
        return pod.substring(0, pod.lastIndexOf('-'));
    }

    /** Matches the names of a pool's PVCs. Its groups are the zone and the cell. */
    public static Pattern claimPattern(String pool) {
        return Pattern.compile(Pattern.quote(claimOf(pool)) + "-(.+)-([0-9]{1,4})");
    }
}
