package dev.tepui.operator.status;

import dev.tepui.admin.IntegrityState.Damage;
import dev.tepui.crd.v1alpha1.PoolDamage;
import dev.tepui.crd.v1alpha1.PoolIntegrity;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.operator.plan.pool.QuorumLoss;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The damage in {@code status.integrity}, and the events for its changes. */
final class DamageStatusOf {
    private static final int UNREPAIRED_MAX = 20;
    private static final int REPAIRED_MAX = 10;
    private static final int TABLES_MAX = 10;
    private static final int TABLES_TO_RESTORE_MAX = 1_000;
    private static final int GROUPS_NAMED_MAX = 5;

    private DamageStatusOf() {}

    /** The most urgent damage comes first. A repair stays listed until later ones displace it. */
    static List<PoolDamage> compute(IntegrityReports reports, PoolIntegrity before, Instant now) {
        List<PoolDamage> reported = reports.members().entrySet().stream()
                .flatMap(member -> member.getValue().damage().stream().map(damage -> entry(member.getKey(), damage)))
                .toList();
        Stream<PoolDamage> remembered = before.damage().stream()
                .filter(damage -> isRepaired(damage) || reports.silent().contains(damage.member()))
                .filter(damage -> reported.stream().noneMatch(other -> isSame(damage, other)))
                .map(damage -> isRepaired(damage) || damage.unreachableSince() != null
                        ? damage
                        : damage.withUnreachableSince(StatusTimes.ofMillis(now.toEpochMilli())));
        List<PoolDamage> all = Stream.concat(reported.stream(), remembered)
                .sorted(Comparator.comparing(PoolDamage::foundAt).thenComparing(PoolDamage::toString))
                .toList();
        Stream<PoolDamage> unrepaired = all.stream()
                .filter(damage -> !isRepaired(damage))
                .sorted(Comparator.comparing(DamageStatusOf::urgency));
        Stream<PoolDamage> repaired = all.stream()
                .filter(DamageStatusOf::isRepaired)
                .sorted(Comparator.comparing(
                        damage -> StatusTimes.parse(damage.repairedAt()), Comparator.reverseOrder()));
        return Stream.concat(unrepaired.limit(UNREPAIRED_MAX), repaired.limit(REPAIRED_MAX))
                .toList();
    }

    static List<String> tablesToRestore(IntegrityReports reports, PoolIntegrity before) {
        boolean isReportMissing = before.damage().stream()
                .anyMatch(damage -> Damage.NO_OTHER_COPY.equals(damage.state())
                        && reports.silent().contains(damage.member()));
        Stream<String> reported = reports.members().values().stream()
                .flatMap(member -> member.damage().stream())
                .filter(damage -> Damage.NO_OTHER_COPY.equals(damage.state()))
                .flatMap(damage -> damage.tables().stream());
        return Stream.concat(reported, isReportMissing ? before.tablesToRestore().stream() : Stream.empty())
                .distinct()
                .sorted()
                .limit(TABLES_TO_RESTORE_MAX)
                .toList();
    }

    /** Damage that was found and repaired between two reconciliations gets both events. */
    static List<Notice> notices(StoragePoolStatus beforeOrNull, StoragePoolStatus after) {
        List<Notice> notices = new ArrayList<>();
        for (PoolDamage damage : listedIn(after)) {
            List<PoolDamage> known = listedIn(beforeOrNull).stream()
                    .filter(other -> isSame(damage, other))
                    .toList();
            if (known.isEmpty()) {
                notices.add(new Notice(true, "DamageFound", describe(damage)));
            }
            if (isRepaired(damage) && known.stream().noneMatch(DamageStatusOf::isRepaired)) {
                notices.add(new Notice(
                        false,
                        "DamageRepaired",
                        "The damage in " + location(damage) + " was repaired at " + damage.repairedAt() + "."));
            }
        }
        return notices;
    }

    /** Sentences about where and how the damage was found, and what it affects. */
    static String describe(PoolDamage damage) {
        String groups = damage.groups().size() > GROUPS_NAMED_MAX
                ? damage.groups().size() + " groups"
                : QuorumLoss.describe(damage.groups());
        return "A " + damage.foundBy() + " found damage in " + location(damage) + " at " + damage.foundAt() + "."
                + (groups.isEmpty() ? "" : " It affects " + groups + ".")
                + (damage.tables().isEmpty()
                        ? ""
                        : " The affected tables include " + String.join(", ", damage.tables()) + ".");
    }

    static boolean isRepaired(PoolDamage damage) {
        return Damage.REPAIRED.equals(damage.state());
    }

    private static String location(PoolDamage damage) {
        return Objects.requireNonNullElse(damage.file(), "a diverged replica") + " on " + damage.member();
    }

    private static int urgency(PoolDamage damage) {
        return switch (damage.state()) {
            case Damage.NO_OTHER_COPY -> 0;
            case Damage.REPAIRING -> 2;
            default -> 1;
        };
    }

    private static boolean isSame(PoolDamage one, PoolDamage other) {
        return location(one).equals(location(other))
                && one.foundAt().equals(other.foundAt())
                && (one.file() != null || one.groups().equals(other.groups()));
    }

    private static List<PoolDamage> listedIn(StoragePoolStatus statusOrNull) {
        return Optional.ofNullable(statusOrNull)
                .map(status -> status.integrity)
                .map(PoolIntegrity::damage)
                .orElse(List.of());
    }

    private static PoolDamage entry(String member, Damage damage) {
        return new PoolDamage(
                member,
                damage.file(),
                damage.groups().stream().sorted().toList(),
                damage.tables().stream().sorted().limit(TABLES_MAX).toList(),
                damage.foundBy(),
                StatusTimes.ofMillis(damage.foundAtMillis()),
                damage.state(),
                damage.obstacle(),
                StatusTimes.ofMillis(damage.repairedAtMillis()));
    }
}
