package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.text.Shell;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.table.TableHold;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The conditions TablesRecovered and BackupsReadable of a pool. Each is absent while nothing is wrong. */
final class RecoveryFacts {
    private RecoveryFacts() {}

    /** The conditions keep their values while no member can report them. */
    static List<Fact> of(ObservedPool observed, List<Condition> before) {
        Optional<NodeStatus> leader =
                observed.statuses().stream().filter(NodeStatus::leadsCatalogue).findFirst();
        Optional<Fact> recovered = leader.isPresent()
                ? leader.map(NodeStatus::objectStore)
                        .map(NodeStatus.ObjectStore::recovery)
                        .map(state -> notRecovered(state, observed.pool().getMetadata()))
                : Conditions.factOf(before, ConditionType.TABLES_RECOVERED);
        Optional<Fact> readable = observed.statuses().isEmpty()
                ? Conditions.factOf(before, ConditionType.BACKUPS_READABLE)
                : missingKey(observed);
        return Stream.concat(recovered.stream(), readable.stream()).toList();
    }

    private static Fact notRecovered(RecoveryState state, ObjectMeta pool) {
        if (!state.isTakenOver()) {
            return Fact.isFalse(ConditionType.TABLES_RECOVERED, TableHold.reason(state), TableHold.describeWait(state));
        }
        int unnamed = state.heldCount() - state.heldNames().size();
        return Fact.isFalse(
                ConditionType.TABLES_RECOVERED,
                ConditionReason.HELD_FOR_RECOVERY,
                "Tables of a predecessor do not have their data yet: " + String.join(", ", state.heldNames())
                        + (unnamed > 0 ? " and " + unnamed + " more" : "")
                        + ". spec.objectStore.recovery.policy restores them (Restore) or starts them empty (Skip). The"
                        + " Ready condition of each Table lists its own choices. If only tables without a Table"
                        + " resource remain and you do not need them, run: "
                        + Shell.command(
                                "kubectl patch storagepool",
                                pool.getName(),
                                "-n",
                                pool.getNamespace(),
                                "--type",
                                "merge",
                                "-p",
                                "{\"spec\":{\"objectStore\":{\"recovery\":{\"policy\":\"Skip\"}}}}"));
    }

    private static Optional<Fact> missingKey(ObservedPool observed) {
        return observed.statuses().stream()
                .sorted(Comparator.comparing(NodeStatus::node))
                .flatMap(node ->
                        Optional.ofNullable(node.objectStore()).map(NodeStatus.ObjectStore::missingKey).stream())
                .findFirst()
                .map(detail -> Fact.isFalse(
                        ConditionType.BACKUPS_READABLE,
                        ConditionReason.ENCRYPTION_KEY_MISSING,
                        "Backups in the object store cannot be decrypted: " + detail + ". Add that key to the Secret"
                                + " of spec.encryption, under any free number."));
    }
}
