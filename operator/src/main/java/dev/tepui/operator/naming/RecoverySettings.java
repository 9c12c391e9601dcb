package dev.tepui.operator.naming;

import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.PoolRecovery;
import dev.tepui.crd.v1alpha1.RecoveryPolicy;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads {@code spec.objectStore.recovery} of a pool, and the annotation that overrides its policy for a Table. */
public final class RecoverySettings {
    /** On a Table: a {@link RecoveryPolicy}. */
    public static final String ANNOTATION = "tepui.dev/recovery-policy";

    private RecoverySettings() {}

    /** The policy for Tables without the annotation. */
    public static RecoveryPolicy policy(StoragePool pool) {
        return of(pool).map(PoolRecovery::policy).orElse(RecoveryPolicy.Hold);
    }

    /** The policy for one Table. A misspelled annotation holds the table back. */
    public static RecoveryPolicy policy(Table table, StoragePool pool) {
        return Optional.ofNullable(table.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(ANNOTATION))
                .map(value -> Stream.of(RecoveryPolicy.values())
                        .filter(policy -> policy.name().equalsIgnoreCase(value))
                        .findFirst()
                        .orElse(RecoveryPolicy.Hold))
                .orElseGet(() -> policy(pool));
    }

    /** Whether the pool's status shows that it holds tables back, or may have to. */
    public static boolean isRecovering(StoragePool pool) {
        return ResourceStatus.conditionOf(pool.getStatus(), ConditionType.TABLES_RECOVERED)
                .isPresent();
    }

    /** The IDs of the pools that are declared dead. */
    public static List<String> lostPools(StoragePool pool) {
        return of(pool).map(PoolRecovery::lostPools).orElse(List.of());
    }

    private static Optional<PoolRecovery> of(StoragePool pool) {
        return Optional.ofNullable(pool.getSpec()).map(spec -> spec.objectStore).map(PoolObjectStore::recovery);
    }
}
