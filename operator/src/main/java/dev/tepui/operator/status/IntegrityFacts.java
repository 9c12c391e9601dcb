package dev.tepui.operator.status;

import dev.tepui.admin.IntegrityState;
import dev.tepui.admin.IntegrityState.Damage;
import dev.tepui.crd.v1alpha1.PoolDamage;
import dev.tepui.crd.v1alpha1.PoolIntegrity;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.NameList;
import dev.tepui.operator.plan.pool.QuorumLoss;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The conditions {@code DataVerified}, {@code DataDamaged} and {@code StorageFailing}. */
public final class IntegrityFacts {
    private static final String RESTORE_RUNBOOK = " See docs/integrity.md#damage-without-another-copy.";

    /** A member restarts for some repairs, which can take this long with Kubernetes' backoff. */
    static final Duration RESTART_TIME = Duration.ofMinutes(3);

    private IntegrityFacts() {}

    /** The tables that are damaged beyond repair, according to the pool's status. */
    public static List<String> tablesToRestore(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus())
                .map(status -> status.integrity)
                .map(PoolIntegrity::tablesToRestore)
                .orElse(List.of());
    }

    static Optional<Fact> ofTable(StoragePool pool, String tableName) {
        return tablesToRestore(pool).contains(tableName)
                ? damaged(
                        ConditionReason.NO_OTHER_COPY,
                        "A damaged file has data of this table, and the pool has no other copy. Requests that need the"
                                + " damaged part fail. Restore the table from a backup." + RESTORE_RUNBOOK)
                : Optional.empty();
    }

    static List<Fact> ofPool(ObservedPool observed, IntegrityReports reports, StoragePoolStatus pool, Instant now) {
        PoolIntegrity status = pool.integrity;
        if (status == null) {
            return List.of();
        }
        Optional<Fact> damage = divergence(status).or(() -> damage(status, pool.quorumLoss == null, now));
        Optional<Fact> verified = damage.map(
                        fact -> Fact.isFalse(ConditionType.DATA_VERIFIED, fact.reason(), fact.message()))
                .or(() -> observed.members().isEmpty()
                        ? Optional.empty()
                        : Optional.of(verification(observed, reports, status, now)));
        return Stream.of(damage, verified, failingDisks(status))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Fact> divergence(PoolIntegrity status) {
        List<String> groups = status.groups().stream()
                .filter(group -> Boolean.TRUE.equals(group.diverged()))
                .map(IntegrityFacts::name)
                .toList();
        return groups.isEmpty()
                ? Optional.empty()
                : damaged(
                        ConditionReason.DIVERGED_WITHOUT_MAJORITY,
                        "The replicas of " + NameList.of(groups)
                                + " differ and no majority of them agrees, so none is repaired."
                                + " See docs/integrity.md#divergence-without-a-majority.");
    }

    private static Optional<Fact> damage(PoolIntegrity status, boolean hasQuorum, Instant now) {
        List<PoolDamage> unrepaired = status.damage().stream()
                .filter(damage -> !DamageStatusOf.isRepaired(damage))
                .toList();
        if (unrepaired.isEmpty()) {
            return Optional.empty();
        }
        PoolDamage worst = unrepaired.getFirst();
        String found = DamageStatusOf.describe(worst);
        String more = unrepaired.size() > 1 ? " See status.integrity.damage for further damage." : "";
        if (Damage.NO_OTHER_COPY.equals(worst.state())) {
            String action = status.tablesToRestore().isEmpty()
                    ? "."
                    : ", so restore " + NameList.of(status.tablesToRestore()) + " from a backup.";
            return damaged(
                    ConditionReason.NO_OTHER_COPY,
                    found + " The pool has no other copy" + action + RESTORE_RUNBOOK + more);
        }
        if (worst.unreachableSince() != null
                && StatusTimes.parse(worst.unreachableSince())
                        .plus(RESTART_TIME)
                        .isBefore(now)) {
            return damaged(
                    ConditionReason.REPAIR_BLOCKED, found + " The member does not report its repair now." + more);
        }
        if (!hasQuorum) {
            return damaged(ConditionReason.REPAIR_BLOCKED, found + " See the condition QuorumLost." + more);
        }
        if (Damage.REPAIRING.equals(worst.state())) {
            String state = worst.unreachableSince() == null
                    ? " The member is repairing it from the others."
                    : " The member is unreachable, which is normal while it restarts for the repair.";
            return damaged(ConditionReason.REPAIRING_DAMAGE, found + state + more);
        }
        String obstacle = worst.obstacle() == null ? "" : " " + worst.obstacle();
        return damaged(ConditionReason.REPAIR_BLOCKED, found + " The repair is waiting." + obstacle + more);
    }

    private static Fact verification(
            ObservedPool observed, IntegrityReports reports, PoolIntegrity status, Instant now) {
        String obstacle = reports.obstacle().map(sentence -> " " + sentence).orElse("");
        if (!observed.allResponded()) {
            // Damage may be the reason why a member is down.
            return AllMembersCondition.unconfirmed(ConditionType.DATA_VERIFIED, observed);
        }
        List<String> overdue = overdue(reports, status, now);
        if (!overdue.isEmpty()) {
            return Fact.isFalse(
                    ConditionType.DATA_VERIFIED,
                    ConditionReason.VERIFICATION_OVERDUE,
                    "The verification of " + NameList.of(overdue) + " is overdue." + obstacle);
        }
        return status.verifiedAt() == null || !reports.silent().isEmpty()
                ? Fact.isUnknown(
                        ConditionType.DATA_VERIFIED,
                        ConditionReason.VERIFYING,
                        "Not all data has been verified yet." + obstacle)
                : Fact.isTrue(
                        ConditionType.DATA_VERIFIED,
                        ConditionReason.VERIFIED,
                        "All data has been verified since " + status.verifiedAt() + ", and no member reports damage.");
    }

    /** A group that has never been verified is overdue only if all members have had the time to compare it. */
    private static List<String> overdue(IntegrityReports reports, PoolIntegrity status, Instant now) {
        Stream<String> volumes = status.volumes().stream()
                .filter(volume -> reports.members().containsKey(volume.member()))
                .filter(volume ->
                        isOverdue(volume.verifiedAt(), reports.members().get(volume.member()), now))
                .map(PoolIntegrity.Volume::member);
        Stream<String> groups = status.groups().stream()
                .filter(group -> reports.members().values().stream()
                        .allMatch(member -> isOverdue(group.verifiedAt(), member, now)))
                .map(IntegrityFacts::name);
        return Stream.concat(volumes, groups).toList();
    }

    private static boolean isOverdue(String verifiedAtOrNull, IntegrityState member, Instant now) {
        Instant last =
                verifiedAtOrNull == null ? Instant.ofEpochMilli(member.sinceMillis()) : Instant.parse(verifiedAtOrNull);
        return last.plusMillis(member.intervalMillis()).isBefore(now);
    }

    private static Optional<Fact> failingDisks(PoolIntegrity status) {
        List<String> members = status.volumes().stream()
                .filter(volume -> Boolean.TRUE.equals(volume.failing()))
                .map(PoolIntegrity.Volume::member)
                .toList();
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(Fact.isTrue(
                        ConditionType.STORAGE_FAILING,
                        ConditionReason.REPEATED_DAMAGE,
                        "Files of " + NameList.of(members)
                                + " have been damaged repeatedly, which indicates a failing disk."
                                + " To replace it, see docs/integrity.md#failing-disks."));
    }

    private static Optional<Fact> damaged(ConditionReason reason, String message) {
        return Optional.of(Fact.isTrue(ConditionType.DATA_DAMAGED, reason, message));
    }

    private static String name(PoolIntegrity.Group group) {
        return QuorumLoss.describe(List.of(group.group()));
    }
}
