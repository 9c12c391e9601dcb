package dev.tepui.operator.naming;

import dev.tepui.crd.kept.CreationRequest;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Annotations that the operator reads and writes. */
public final class Annotations {
    /** On a StatefulSet: the fingerprint of the desired pod template. */
    public static final String TEMPLATE_FINGERPRINT = "tepui.dev/template-fingerprint";
    /**
     * On a StatefulSet of a pool that is not bootstrapped yet: the fingerprint of the fields that become immutable at
     * bootstrap.
     */
    public static final String FIXED_FINGERPRINT = "tepui.dev/fixed-fingerprint";
    /** On a pod template: fingerprint of the node configuration, so that a change restarts the pods. */
    public static final String CONFIGURATION_FINGERPRINT = "tepui.dev/configuration-fingerprint";
    /** On a Table that an SDK created: the request ID and attempt number. */
    public static final String CREATED_BY_ATTEMPT = "tepui.dev/created-by-attempt";
    /** On such a Table: the fence of the latest attempt that relies on the resource. */
    public static final String CREATION_FENCE = "tepui.dev/creation-fence";

    /** On a Table: the time at which an SDK requested the deletion, which is then neither delayed nor undoable. */
    public static final String DELETED_BY_SDK = "tepui.dev/deleted-by-sdk";

    /** On a StoragePool: the token of the quorum loss for which an administrator confirms a forced recovery. */
    public static final String FORCE_RECOVERY = "tepui.dev/force-recovery";

    /** On a StoragePool: the comma-separated tokens of the poison entries that an administrator rejects. */
    public static final String REJECT_ENTRIES = "tepui.dev/reject-entries";

    /** On a StoragePool: the comma-separated pods that get a new volume, once for each entry. */
    public static final String REPLACE_MEMBERS = "tepui.dev/replace-members";

    /** On a StoragePool: the number of copies to which a change may reduce the data. */
    public static final String CONFIRM_COPIES = "tepui.dev/confirm-copies";

    /** On a self-managed StoragePool: autoscaling continues from this number of cells, although a user has set it. */
    public static final String AUTOSCALE_FROM = "tepui.dev/autoscale-from";

    /** On a StoragePool, by the operator: when it next tries to add zones, and why the last attempt failed. */
    public static final String ZONES_POSTPONED = "tepui.dev/zones-postponed";

    /** On a StoragePool: each new value, usually a timestamp, requests a verification of all data. */
    public static final String VERIFICATION_REQUESTED_AT = "tepui.dev/verification-requested-at";

    /** On a new StoragePool: its members start although they do not mount all volumes of an earlier pool. */
    public static final String IGNORE_EARLIER_VOLUMES = "tepui.dev/ignore-earlier-volumes";

    /** On a Table: its deletion does not wait until other regions have received its writes. */
    public static final String DISCARD_UNREPLICATED_WRITES = "tepui.dev/discard-unreplicated-writes";

    /** On a Table: a migration that has been removed ends without waiting for late changes of its source. */
    public static final String DISCARD_LATE_CHANGES = "tepui.dev/discard-late-changes";

    /** On a Backup: the ARN of an existing backup that was created without this resource. */
    public static final String BACKUP_ARN = "tepui.dev/backup-arn";

    /** On a client credentials Secret: the ServiceAccount that the key represents, as name or namespace/name. */
    public static final String SERVICE_ACCOUNT = "tepui.dev/service-account";

    /** On a runtime Secret: the function sink for which the operator generated it, as table/sink. */
    public static final String FUNCTION_SINK = "tepui.dev/function-sink";

    /** On a pool's access Secret: the time at which the session keys last changed. */
    public static final String SESSION_KEYS_SINCE = "tepui.dev/session-keys-since";

    /** On a member pod: the time at which a refresh of its Secret volumes was last requested. */
    public static final String FILES_REFRESHED_AT = "tepui.dev/files-refreshed-at";

    /** ACK's prefix keeps ACK manifests working. It is first, so that Tepui's prefix wins if both are set. */
    private static final List<String> PREFIXES = List.of("services.k8s.aws/", "tepui.dev/");

    private static final String DELETION_POLICY = "deletion-policy";

    /** The deletion policy that keeps the underlying table or backup when its resource is deleted. */
    public static final String RETAIN = "retain";

    /** The deletion policy that deletes the underlying table or backup without an undo period. */
    public static final String DELETE = "delete";

    /** On a resource: what happens to the underlying table or backup when the resource is deleted. */
    public static final String OWN_DELETION_POLICY = "tepui.dev/deletion-policy";

    private static final String REQUESTED_AT = "tepui.dev/reconcile-requested-at";
    private static final String CERTIFICATES_REQUESTED_AT = "tepui.dev/certificates-requested-at";

    /** Exceeds the time that a request takes, and the usual clock skew between the operator and the API server. */
    private static final Duration SDK_DELETION_WITHIN = Duration.ofMinutes(1);

    private Annotations() {}

    /** The annotations of a resource that have one of the operator's prefixes. */
    public static Map<String, String> ofOperator(HasMetadata resource) {
        Map<String, String> own = new HashMap<>(all(resource));
        own.keySet().removeIf(key -> PREFIXES.stream().noneMatch(key::startsWith));
        return own;
    }

    private static Map<String, String> all(HasMetadata resource) {
        return Objects.requireNonNullElse(resource.getMetadata().getAnnotations(), Map.of());
    }

    /** Whether reconciliation is paused for the resource and the object that it represents. */
    public static boolean isPaused(HasMetadata resource) {
        return Boolean.parseBoolean(all(resource).get(ConditionType.PAUSED_ANNOTATION));
    }

    /** Whether deleting a Table may lose writes that other regions have not received. */
    public static boolean discardsUnreplicatedWrites(HasMetadata resource) {
        return Boolean.parseBoolean(all(resource).get(DISCARD_UNREPLICATED_WRITES));
    }

    /** Whether ending a Table's migration may lose changes that its source has not delivered. */
    public static boolean discardsLateChanges(HasMetadata resource) {
        return Boolean.parseBoolean(all(resource).get(DISCARD_LATE_CHANGES));
    }

    /** Whether {@link #IGNORE_EARLIER_VOLUMES} is true. */
    public static boolean ignoresEarlierVolumes(HasMetadata resource) {
        return Boolean.parseBoolean(all(resource).get(IGNORE_EARLIER_VOLUMES));
    }

    /**
     * Whether an SDK requested the deletion of a terminating resource. The annotation is written first and stays if the
     * request fails, so it does not apply to a later deletion.
     */
    public static boolean isDeletedBySdk(HasMetadata resource) {
        Instant deletedAt = Instant.parse(resource.getMetadata().getDeletionTimestamp());
        return Optional.ofNullable(all(resource).get(DELETED_BY_SDK))
                .flatMap(Annotations::time)
                .filter(requestedAt -> deletedAt.isBefore(requestedAt.plus(SDK_DELETION_WITHIN)))
                .isPresent();
    }

    /** The value of {@link CreationRequest#ANNOTATION}, or null. */
    public static String creationRequest(HasMetadata resource) {
        return all(resource).get(CreationRequest.ANNOTATION);
    }

    /** The ARN of the existing backup that a resource represents; null if the resource requests its own backup. */
    public static String backupArn(HasMetadata resource) {
        return all(resource).get(BACKUP_ARN);
    }

    /** The value with which a user requested an immediate reconcile, usually a timestamp; null if there is none. */
    public static String reconcileRequestedAt(HasMetadata resource) {
        return all(resource).get(REQUESTED_AT);
    }

    /**
     * Certificates of the pool that were issued before this time are rotated. Empty if the annotation is absent or not
     * a timestamp.
     */
    public static Optional<Instant> certificatesRequestedAt(HasMetadata resource) {
        return Optional.ofNullable(all(resource).get(CERTIFICATES_REQUESTED_AT)).flatMap(Annotations::time);
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** The value of {@link #FUNCTION_SINK}, or null. */
    public static String functionSink(HasMetadata secret) {
        return all(secret).get(FUNCTION_SINK);
    }

    /** The value of {@link #TEMPLATE_FINGERPRINT}, or null. */
    public static String templateFingerprint(HasMetadata statefulSet) {
        return all(statefulSet).get(TEMPLATE_FINGERPRINT);
    }

    /** The value of {@link #FORCE_RECOVERY}, or null. */
    public static String forceRecovery(HasMetadata resource) {
        return all(resource).get(FORCE_RECOVERY);
    }

    /** The value of {@link #VERIFICATION_REQUESTED_AT}; empty if it is absent or blank. */
    public static Optional<String> verificationRequestedAt(HasMetadata resource) {
        return Optional.ofNullable(all(resource).get(VERIFICATION_REQUESTED_AT)).filter(value -> !value.isBlank());
    }

    /** The tokens in {@link #REJECT_ENTRIES}. */
    public static List<String> rejectedEntries(HasMetadata resource) {
        return list(resource, REJECT_ENTRIES);
    }

    /** The entries of {@link #REPLACE_MEMBERS}. */
    public static List<String> replacedMembers(HasMetadata resource) {
        return list(resource, REPLACE_MEMBERS);
    }

    private static List<String> list(HasMetadata resource, String key) {
        return Stream.of(all(resource).getOrDefault(key, "").split("[,\\s]+"))
                .filter(entry -> !entry.isEmpty())
                .distinct()
                .toList();
    }

    /** Whether {@link #CONFIRM_COPIES} is exactly this number, so that an old confirmation allows no other change. */
    public static boolean confirmsCopies(HasMetadata resource, int copies) {
        return Integer.toString(copies).equals(all(resource).get(CONFIRM_COPIES));
    }

    public static boolean autoscalesFrom(HasMetadata resource, int cells) {
        return Integer.toString(cells).equals(all(resource).get(AUTOSCALE_FROM));
    }

    public static Optional<String> zonesPostponed(HasMetadata resource) {
        return Optional.ofNullable(all(resource).get(ZONES_POSTPONED));
    }

    /** Whether the deletion policy keeps the underlying object when the resource is deleted. */
    public static boolean retains(Map<String, String> annotations) {
        return deletionPolicy(annotations).filter(RETAIN::equalsIgnoreCase).isPresent();
    }

    static Optional<String> deletionPolicy(Map<String, String> annotations) {
        if (annotations == null) {
            return Optional.empty();
        }
        String policy = null;
        for (String prefix : PREFIXES) {
            policy = annotations.getOrDefault(prefix + DELETION_POLICY, policy);
        }
        return Optional.ofNullable(policy);
    }
}
