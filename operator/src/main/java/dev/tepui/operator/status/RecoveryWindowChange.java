package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.RestoreInPlaceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes the minutes in which a table gets a new recovery window, so that its status is polled more often. */
public final class RecoveryWindowChange {
    private static final Duration WITHIN = Duration.ofMinutes(3);

    private RecoveryWindowChange() {}

    /** Whether the table was just restored in place, or its pool has just become ready after a forced recovery. */
    public static boolean isLikely(TableStatus status, Optional<StoragePool> pool, Instant now) {
        Optional<String> switched =
                Optional.ofNullable(status.getRestoreInPlace()).map(RestoreInPlaceStatus::switchDateTime);
        Optional<String> recovered = pool.map(found -> found.getStatus())
                .filter(known -> known.getRecoveryEpoch() != null)
                .flatMap(known -> Conditions.find(known.getConditions(), ConditionType.READY))
                .map(Condition::getLastTransitionTime);
        return Stream.concat(switched.stream(), recovered.stream())
                .anyMatch(time -> Instant.parse(time).plus(WITHIN).isAfter(now));
    }
}
