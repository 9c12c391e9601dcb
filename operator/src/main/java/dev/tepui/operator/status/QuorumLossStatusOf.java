package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolQuorumLoss;
import dev.tepui.crd.v1alpha1.PoolQuorumLoss.LostMember;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.ForcedRecovery;
import dev.tepui.operator.plan.pool.PoolHold;
import dev.tepui.operator.plan.pool.QuorumLoss;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code status.quorumLoss} and the condition {@code QuorumLost}. */
final class QuorumLossStatusOf {
    private static final String UNREACHABLE = "Unreachable";

    private QuorumLossStatusOf() {}

    static PoolQuorumLoss compute(ObservedPool observed, QuorumLoss loss) {
        Stream<PoolQuorumLoss.Group> surviving = loss.survivors().values().stream()
                .map(survivor -> new PoolQuorumLoss.Group(
                        survivor.replica().group(),
                        Member.podOf(survivor.host()),
                        time(survivor.replica().completeUntilMillis())));
        Stream<PoolQuorumLoss.Group> lost =
                loss.withoutReplica().stream().map(group -> new PoolQuorumLoss.Group(group, null, null));
        long earliest = loss.survivors().values().stream()
                .mapToLong(survivor -> survivor.replica().completeUntilMillis())
                .min()
                .orElse(0);
        return new PoolQuorumLoss(
                loss.obstacle().isEmpty() ? loss.token() : null,
                time(earliest),
                lostMembers(observed, loss),
                Stream.concat(surviving, lost).toList());
    }

    /** Empty while every group has quorum. */
    static Optional<Fact> fact(ObservedPool observed, ForcedRecovery recovery) {
        return recovery.loss().map(loss -> {
            PoolQuorumLoss status = compute(observed, loss);
            String members = status.lostMembers().stream()
                    .map(lost -> lost.member() + " (" + lost.state() + ", PVC " + lost.claim() + ")")
                    .collect(Collectors.joining(", "));
            String what = "Replication groups without quorum: "
                    + status.groups().size() + "." + (members.isEmpty() ? " " : " Lost members: " + members + ". ")
                    + (observed.volumes().detached().isEmpty()
                            ? ""
                            : "The volumes of deleted PVCs are kept, and reattaching them loses nothing."
                                    + PoolHold.reattachment(PoolNames.of(observed.pool())) + " ");
            if (loss.obstacle().isPresent()) {
                return lost(
                        ConditionReason.RECOVERY_IMPOSSIBLE,
                        what + "A forced recovery is impossible. "
                                + loss.obstacle().get()
                                + " Bring back a lost member, or restore the tables from backups.");
            }
            return recovery.plan().isPresent()
                    ? lost(ConditionReason.RECOVERY_CONFIRMED, what + "The forced recovery has been confirmed.")
                    : lost(ConditionReason.CONFIRMATION_REQUIRED, what + choices(observed.pool(), status));
        });
    }

    /** The condition Ready while members carry out a forced recovery. */
    static Fact notReady() {
        return Fact.isFalse(
                ConditionType.READY,
                ConditionReason.FORCED_RECOVERY,
                "A forced recovery is in progress: the surviving replicas take over, and the tables are repaired.");
    }

    private static Fact lost(ConditionReason reason, String message) {
        return Fact.isTrue(ConditionType.QUORUM_LOST, reason, message);
    }

    private static String choices(StoragePool pool, PoolQuorumLoss status) {
        boolean mayReturn = status.lostMembers().stream().anyMatch(lost -> UNREACHABLE.equals(lost.state()));
        String risk = status.writesAtRiskSince() == null
                ? "an unknown number of acknowledged writes"
                : "writes acknowledged after " + status.writesAtRiskSince();
        return (mayReturn ? "If an unreachable member returns with its volume, nothing is lost. " : "")
                + "A forced recovery continues from the surviving replicas, discards the data of the lost members,"
                + " and may lose " + risk + ". To confirm it: "
                + AnnotateCommand.of(pool, Annotations.FORCE_RECOVERY, status.token());
    }

    private static List<LostMember> lostMembers(ObservedPool observed, QuorumLoss loss) {
        return Member.of(observed.pool()).stream()
                .filter(member -> loss.lostHosts().contains(member.host()))
                .map(member -> new LostMember(member.pod(), member.claim(), state(observed, loss, member.host())))
                .toList();
    }

    private static String state(ObservedPool observed, QuorumLoss loss, String host) {
        if (observed.members().get(host) instanceof NodeResponse.Ok<NodeStatus>(NodeStatus node)) {
            return node.formed() && !loss.plan().members().contains(host) ? "Fenced" : "Empty";
        }
        boolean deleted =
                observed.lostVolumes().stream().anyMatch(volume -> volume.host().equals(host));
        return deleted ? "VolumeLost" : UNREACHABLE;
    }

    private static String time(long millis) {
        return millis == 0
                ? null
                : Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
