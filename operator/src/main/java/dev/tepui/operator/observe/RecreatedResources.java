package dev.tepui.operator.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import io.javaoperatorsdk.operator.processing.event.source.ResourceAction;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceEvent;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Triggers a reconcile of a resource that was deleted and then recreated under the same name. Every reconciler needs
 * this event source.
 *
 * <p>Java Operator SDK 5.3.2 drops the event of a new resource while its deleted predecessor is still being reconciled,
 * and then ignores all timers and secondary events for it. The removal of a finalizer always overlaps with the
 * deletion, so {@code kubectl replace --force} or a GitOps sync could leave a resource without any reconcile.
 *
 * @param <P> the kind of the primary resource
 */
public final class RecreatedResources<P extends HasMetadata> extends AbstractEventSource<Void, P>
        implements ResourceEventAware<P> {

    private static final Logger LOG = Logger.getLogger(RecreatedResources.class);
    private static final Executor AFTER_A_SECOND = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);
    /** The number of checks after a deletion. They last longer than a reconcile in which every request times out. */
    private static final int CHECKS = 600;

    private final Cache<P> primaries;

    public RecreatedResources(EventSourceContext<P> context) {
        super(Void.class, "recreated-resources");
        this.primaries = context.getPrimaryCache();
    }

    @Override
    public void onResourceDeleted(P deleted) {
        checkLater(ResourceID.fromResource(deleted), deleted.getMetadata().getUid(), CHECKS);
    }

    private void checkLater(ResourceID id, String deletedUid, int remaining) {
        AFTER_A_SECOND.execute(() -> {
            if (isRunning() && !tryTrigger(id, deletedUid) && remaining > 1) {
                checkLater(id, deletedUid, remaining - 1);
            }
        });
    }

    private boolean tryTrigger(ResourceID id, String deletedUid) {
        Optional<P> successor = primaries
                .get(id)
                .filter(found -> !deletedUid.equals(found.getMetadata().getUid()));
        if (successor.isEmpty()) {
            return false;
        }
        try {
            getEventHandler().handleEvent(new ResourceEvent(ResourceAction.ADDED, id, successor.get()));
            return true;
        } catch (IllegalStateException e) {
            LOG.debugf(e, "the deleted resource is still being reconciled resource=%s", id);
            return false;
        }
    }

    @Override
    public Set<Void> getSecondaryResources(P primary) {
        return Set.of();
    }
}
