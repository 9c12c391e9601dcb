package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.definition.EffectiveDefinition.Advice;
import dev.tepui.crd.v1alpha1.SseSpecification;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.ObservedTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Computes the condition that reports whether the members encrypt their files, and which of the pool's keys they need.
 */
final class EncryptionFact {
    private EncryptionFact() {}

    /** Empty if the pool does not enable encryption, or no member responds. */
    static Optional<Fact> of(ObservedPool observed) {
        List<NodeStatus> nodes = observed.statuses().stream()
                .sorted(Comparator.comparing(NodeStatus::node))
                .toList();
        if (observed.pool().getSpec().encryption == null || nodes.isEmpty()) {
            return Optional.empty();
        }
        List<NodeStatus.Encryption> reported = nodes.stream()
                .map(NodeStatus::encryption)
                .filter(Objects::nonNull)
                .toList();
        Optional<String> problem = reported.stream()
                .map(NodeStatus.Encryption::problem)
                .filter(Objects::nonNull)
                .findFirst();
        if (problem.isPresent()) {
            return Optional.of(Fact.isFalse(
                    ConditionType.ENCRYPTED_AT_REST,
                    ConditionReason.KEYS_UNUSABLE,
                    "The members keep using their previous keys: " + problem.get()));
        }
        String unfinished = nodes.stream()
                .filter(node -> node.encryption() == null || node.encryption().percent() < 100)
                .map(node -> node.node() + " "
                        + (node.encryption() == null ? 0 : node.encryption().percent()) + "%")
                .collect(Collectors.joining(", "));
        if (!unfinished.isEmpty()) {
            return Optional.of(Fact.isFalse(
                    ConditionType.ENCRYPTED_AT_REST,
                    ConditionReason.ENCRYPTING_FILES,
                    "Files are being encrypted: " + unfinished + "."));
        }
        return Optional.of(Fact.isTrue(
                ConditionType.ENCRYPTED_AT_REST, ConditionReason.FILES_ENCRYPTED, encrypted(observed, reported)));
    }

    /** The advice for a Table that specifies its own KMS key. */
    static Optional<Advice> advice(ObservedTable observed) {
        SseSpecification wanted = observed.table().getSpec().sseSpecification;
        if (wanted == null || !Boolean.TRUE.equals(wanted.enabled())) {
            return Optional.empty();
        }
        return wanted.kmsMasterKeyID() == null && wanted.kmsMasterKeyRef() == null
                ? Optional.empty()
                : Optional.of(new Advice(
                        ConditionReason.FIELD_WITHOUT_EFFECT,
                        "sseSpecification: the KMS key has no effect, because the pool's key protects the table's"
                                + " data key."));
    }

    private static String encrypted(ObservedPool observed, List<NodeStatus.Encryption> reported) {
        String keys =
                reported.stream().map(NodeStatus.Encryption::key).distinct().collect(Collectors.joining(" and "));
        List<String> removable =
                new ArrayList<>(new TreeSet<>(reported.getFirst().removable()));
        reported.forEach(member -> removable.retainAll(member.removable()));
        String needed = "All files are encrypted. The members use " + keys + ".";
        // An unreachable member may still need the key.
        return removable.isEmpty() || !observed.allResponded()
                ? needed
                : needed + " No longer in use: " + String.join(" and ", removable)
                        + ". Remove unused keys from the Secret unless you may need to restore an older volume"
                        + " snapshot.";
    }
}
