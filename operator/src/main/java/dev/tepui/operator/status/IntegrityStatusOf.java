package dev.tepui.operator.status;

import dev.tepui.admin.IntegrityState;
import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolIntegrity;
import dev.tepui.crd.v1alpha1.PoolIntegrity.Group;
import dev.tepui.crd.v1alpha1.PoolIntegrity.Request;
import dev.tepui.crd.v1alpha1.PoolIntegrity.Volume;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.RequestedPass;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Computes {@code status.integrity}. The previous status stands in for unreachable members and leaderless groups. It
 * omits the progress of scheduled passes, which would cost a write in every reconciliation.
 */
public final class IntegrityStatusOf {
    private static final int GROUPS_MAX = 256;
    private static final PoolIntegrity NONE = new PoolIntegrity(null, null, null, null, null, null);
    private static final Comparator<String> BY_TIME = Comparator.comparing(StatusTimes::parse);

    private IntegrityStatusOf() {}

    /** Whether a repair or a requested pass is in progress. */
    public static boolean isChanging(PoolIntegrity statusOrNull) {
        PoolIntegrity status = Objects.requireNonNullElse(statusOrNull, NONE);
        return status.request() != null && !status.request().hasFinished()
                || status.damage().stream().anyMatch(damage -> IntegrityState.Damage.REPAIRING.equals(damage.state()));
    }

    /** Null if the members do not verify their data. A pool inherits nothing from a predecessor with another ID. */
    static PoolIntegrity compute(ObservedPool observed, IntegrityReports reports, String poolId, Instant now) {
        PoolIntegrity before = Optional.ofNullable(observed.pool().getStatus())
                .filter(status -> Objects.equals(poolId, status.poolID))
                .map(status -> status.integrity)
                .orElse(NONE);
        if (reports.members().isEmpty() && (before.equals(NONE) || observed.allResponded())) {
            return null;
        }
        List<Group> groups = IntStream.range(NodeStatus.CATALOGUE_GROUP, observed.replicationGroups())
                .mapToObj(group -> group(group, reports.comparisons().get(group), before))
                .toList();
        List<Volume> volumes = Member.hosts(observed.pool()).stream()
                .map(Member::podOf)
                .map(pod -> volume(pod, reports.members().get(pod), before))
                .toList();
        List<String> times = Stream.concat(
                        groups.stream().map(Group::verifiedAt), volumes.stream().map(Volume::verifiedAt))
                .toList();
        String verifiedAt = later(before.verifiedAt(), Collections.min(times, BY_TIME));
        Request request = Annotations.verificationRequestedAt(observed.pool())
                .map(value -> RequestedPass.recorded(observed.pool())
                        .orElseGet(() -> new Request(value, StatusTimes.ofMillis(now.toEpochMilli()), 0, null)))
                .map(accepted -> withProgress(accepted, verifiedAt, reports, groups.size()))
                .orElse(null);
        return new PoolIntegrity(
                verifiedAt,
                mostUrgent(groups),
                volumes,
                DamageStatusOf.compute(reports, before, now),
                DamageStatusOf.tablesToRestore(reports, before),
                request);
    }

    /** The pool's last complete pass has covered the data of a group that is new or was not listed. */
    private static Group group(int number, IntegrityState.Comparison reportOrNull, PoolIntegrity before) {
        Group known = before.groups().stream()
                .filter(group -> group.group() == number)
                .findFirst()
                .orElseGet(() -> new Group(number, before.verifiedAt(), null));
        return reportOrNull == null
                ? known
                : new Group(
                        number,
                        later(known.verifiedAt(), StatusTimes.ofMillis(reportOrNull.verifiedAtMillis())),
                        trueOrNull(reportOrNull.divergedWithoutMajority()));
    }

    private static Volume volume(String pod, IntegrityState reportOrNull, PoolIntegrity before) {
        if (reportOrNull != null) {
            return new Volume(
                    pod,
                    StatusTimes.ofMillis(reportOrNull.scrub().verifiedAtMillis()),
                    trueOrNull(reportOrNull.failingDisk()));
        }
        return before.volumes().stream()
                .filter(volume -> volume.member().equals(pod))
                .findFirst()
                .orElseGet(() -> new Volume(pod, null, null));
    }

    private static List<Group> mostUrgent(List<Group> groups) {
        return groups.stream()
                .sorted(Comparator.comparing((Group group) -> group.diverged() == null)
                        .thenComparing(Group::verifiedAt, BY_TIME))
                .limit(GROUPS_MAX)
                .sorted(Comparator.comparing(Group::group))
                .toList();
    }

    private static Request withProgress(Request request, String verifiedAt, IntegrityReports reports, int groups) {
        Instant since = Instant.parse(request.startedAt());
        if (!StatusTimes.parse(verifiedAt).isBefore(since)) {
            return new Request(request.requestedAt(), request.startedAt(), Request.FINISHED, null);
        }
        int percent = Math.min(Request.FINISHED - 1, (int) (Request.FINISHED * reports.progressSince(since, groups)));
        String obstacle = reports.obstacle()
                .orElse(
                        reports.comparisons().size() < groups
                                ? "A replication group has no leader that verifies it."
                                : null);
        return new Request(request.requestedAt(), request.startedAt(), percent, obstacle);
    }

    private static String later(String one, String other) {
        return BY_TIME.compare(one, other) < 0 ? other : one;
    }

    private static Boolean trueOrNull(boolean flag) {
        return flag ? Boolean.TRUE : null;
    }
}
