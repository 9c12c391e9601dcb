package dev.tepui.operator.table;

import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.RecoverySettings;
import dev.tepui.operator.status.HighAvailabilityFact;
import dev.tepui.operator.status.IntegrityFacts;
import io.fabric8.kubernetes.api.model.Condition;
import io.javaoperatorsdk.operator.processing.event.source.filter.OnUpdateFilter;
import java.util.List;
import java.util.Optional;

/**
 * Selects the StoragePool updates that trigger a reconciliation of the pool's Tables and Backups: changes to the spec,
 * the members, the bootstrap state, the damaged tables, redundancy, readiness, or the reason for not being ready. Each
 * such update costs one request to the pool per Table, so a change in which members are restarting is ignored.
 */
public final class PoolUpdateFilter implements OnUpdateFilter<StoragePool> {
    private record Reported(
            Long generation,
            Boolean formed,
            Integer cells,
            String ready,
            String problem,
            boolean supportedVersion,
            boolean objectStore,
            boolean recovers,
            List<String> tablesToRestore,
            Optional<String> availabilityWarning) {
        static Reported of(StoragePool pool) {
            StoragePoolStatus status = pool.getStatus() == null ? new StoragePoolStatus() : pool.getStatus();
            Optional<Condition> ready = ResourceStatus.conditionOf(status, ConditionType.READY);
            boolean serves = ResourceStatus.isTrue(status, ConditionType.READY);
            return new Reported(
                    pool.getMetadata().getGeneration(),
                    status.formed,
                    status.cells,
                    ready.map(Condition::getStatus).orElse(null),
                    serves ? null : ready.map(Condition::getMessage).orElse(null),
                    Member.haveSupportedVersion(pool),
                    pool.getSpec() != null && Member.haveObjectStore(pool),
                    RecoverySettings.isRecovering(pool),
                    IntegrityFacts.tablesToRestore(pool),
                    HighAvailabilityFact.warningForTables(pool));
        }
    }

    @Override
    public boolean accept(StoragePool now, StoragePool before) {
        return !Reported.of(now).equals(Reported.of(before));
    }
}
