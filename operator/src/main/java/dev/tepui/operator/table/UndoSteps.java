package dev.tepui.operator.table;

import dev.tepui.admin.KeptState;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.apply.KeptApplier;
import dev.tepui.operator.apply.StatusApplier;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.observe.KeptObserver;
import dev.tepui.operator.plan.table.UndoPlan;
import dev.tepui.operator.status.KeptStatusOf;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.time.Clock;

/** The steps that the reconcilers of Tables and Backups share to keep data and bring it back. Thread-safe. */
public final class UndoSteps {
    private final KeptObserver observer;
    private final KeptApplier applier;
    private final StatusApplier statusApplier;
    private final Clock clock;
    private final SimpleInboundEventSource<StoragePool> changes = new SimpleInboundEventSource<>("kept-changes");

    public UndoSteps(KeptObserver observer, KeptApplier applier, Clock clock) {
        this.observer = observer;
        this.applier = applier;
        this.statusApplier = new StatusApplier(clock);
        this.clock = clock;
    }

    public KeptObserver observer() {
        return observer;
    }

    /** See {@link KeptApplier#perform}. */
    public UndoPlan perform(UndoPlan plan, PoolNames pool, Context<?> context) {
        UndoPlan performed = applier.perform(plan);
        if (performed instanceof UndoPlan.Undo undo) {
            statusApplier.report(context.getPrimaryResource(), KeptStatusOf.undone(undo.kept()), context);
            refreshLists(pool);
        }
        return performed;
    }

    /** Reports that the pool has accepted a request to keep the data of the reconciled resource. */
    public void reportKept(KeptState.Request request, PoolNames pool, Context<?> context) {
        statusApplier.report(context.getPrimaryResource(), KeptStatusOf.kept(request, clock.instant()), context);
        refreshLists(pool);
    }

    /** Triggers {@link KeptDataReconciler}, so that the plugin shows a change at once. */
    void refreshLists(PoolNames pool) {
        changes.propagateEvent(new ResourceID(pool.name(), pool.namespace()));
    }

    SimpleInboundEventSource<StoragePool> changes() {
        return changes;
    }
}
