package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.PoolAccelerator;
import dev.tepui.crd.v1alpha1.PoolAcceleratorStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.AcceleratorResources;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.observe.ObservedPool;

/** Computes the status field that gives DAX clients the pool's endpoint. */
final class AcceleratorStatusOf {
    private AcceleratorStatusOf() {}

    /**
     * Null if DAX is disabled, and until all members have restarted with DAX, because a client that asks one member
     * gets the addresses of all. Once the status is set, later restarts do not change it.
     */
    static PoolAcceleratorStatus compute(ObservedPool observed, DesiredTls tls) {
        StoragePool pool = observed.pool();
        boolean known = pool.getStatus() != null && pool.getStatus().accelerator != null;
        if (!PoolAccelerator.isWanted(pool)
                || !known
                        && !AcceleratorResources.isServed(
                                observed.statefulSets().values())) {
            return null;
        }
        PoolNames names = PoolNames.of(pool);
        return new PoolAcceleratorStatus(
                tls.hasPlainService(pool) ? names.acceleratorEndpoint() : names.acceleratorTlsEndpoint());
    }
}
