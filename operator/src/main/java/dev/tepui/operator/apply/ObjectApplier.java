package dev.tepui.operator.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.SSABasedGenericKubernetesResourceMatcher;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jboss.logging.Logger;

/**
 * Writes the objects that a pool owns with server-side apply. It first compares the operator's managed fields in the
 * cached object with the desired state, so a steady state causes no API calls.
 */
final class ObjectApplier {
    private static final Logger LOG = Logger.getLogger(ObjectApplier.class);

    /** A resource version that no object has: even the first object written in a cluster has a later one. */
    private static final String NEVER = "1";

    private ObjectApplier() {}

    /** @return false if the object has a different owner and was not modified */
    static <T extends HasMetadata> boolean apply(T desired, Context<?> context) {
        Optional<T> cached = cached(desired, context);
        if (cached.isPresent()) {
            update(desired, cached.get(), context);
            return true;
        }
        return tryCreate(desired, context) || tryAdopt(desired, context);
    }

    /** Never creates an object. One that has parts of the observed one must not bring them back after a deletion. */
    static <T extends HasMetadata> void update(T desired, T seen, Context<?> context) {
        if (!seen.isMarkedForDeletion() && !matches(seen, desired, context)) {
            tryWrite(desired, meta -> meta.withUid(seen.getMetadata().getUid()), context);
        }
    }

    /**
     * Applies an object whose content is derived from its previous content. Only the observed version is overwritten,
     * so no update is lost.
     *
     * @param seen the observed object; empty if there was none. A different version is left for the next reconcile
     * @return false if the object has a different owner and was not modified
     */
    static <T extends HasMetadata> boolean replace(T desired, Optional<T> seen, Context<?> context) {
        if (seen.isPresent()) {
            if (!matches(seen.get(), desired, context)
                    && !tryWrite(desired, seen.get().getMetadata().getResourceVersion(), context)) {
                LOG.infof(
                        "skipping an object that changed concurrently kind=%s namespace=%s name=%s",
                        desired.getKind(),
                        desired.getMetadata().getNamespace(),
                        desired.getMetadata().getName());
            }
            return true;
        }
        if (tryCreate(desired, context)) {
            return true;
        }
        T found = context.getClient().resource(desired).get();
        if (found == null) {
            write(desired, context);
        }
        return found == null || hasSameOwner(found, desired);
    }

    /**
     * Creates an object without adopting an existing one. Plain server-side apply would silently take over an object
     * with the same name. With a non-matching resource version it fails instead, but it still creates a missing object.
     *
     * @return false if the object exists, or if the API server does not create objects this way
     */
    private static <T extends HasMetadata> boolean tryCreate(T desired, Context<?> context) {
        return tryWrite(desired, NEVER, context);
    }

    private static <T extends HasMetadata> boolean tryWrite(T desired, String version, Context<?> context) {
        return tryWrite(desired, meta -> meta.withResourceVersion(version), context);
    }

    /** @return false if the object does not meet the precondition */
    private static <T extends HasMetadata> boolean tryWrite(
            T desired, UnaryOperator<ObjectMetaBuilder> precondition, Context<?> context) {
        ObjectMeta metadata = desired.getMetadata();
        desired.setMetadata(precondition.apply(new ObjectMetaBuilder(metadata)).build());
        try {
            return ApiWrites.attempt(() -> write(desired, context), HttpURLConnection.HTTP_CONFLICT);
        } finally {
            desired.setMetadata(metadata);
        }
    }

    /** Reads the object from the API server. This is needed only if it exists but is not in the cache. */
    private static <T extends HasMetadata> boolean tryAdopt(T desired, Context<?> context) {
        T found = context.getClient().resource(desired).get();
        if (found != null && !hasSameOwner(found, desired)) {
            return false;
        }
        write(desired, context);
        return true;
    }

    private static <T extends HasMetadata> void write(T desired, Context<?> context) {
        LOG.infof(
                "applying an object kind=%s namespace=%s name=%s",
                desired.getKind(),
                desired.getMetadata().getNamespace(),
                desired.getMetadata().getName());
        context.resourceOperations().serverSideApply(desired);
    }

    private static <T extends HasMetadata> boolean matches(T actual, T desired, Context<?> context) {
        return SSABasedGenericKubernetesResourceMatcher.<T>getInstance().matches(actual, desired, context);
    }

    /**
     * Looks the object up by name. The SDK would build a set of all objects of the pool, and hash each of them
     * completely.
     */
    @SuppressWarnings("unchecked") // the class of an object is a class of its type, and informers are caches
    private static <T extends HasMetadata> Optional<T> cached(T desired, Context<?> context) {
        Cache<T> cache = (Cache<T>) context.eventSourceRetriever().getEventSourceFor(desired.getClass());
        String pool = desired.getMetadata().getOwnerReferences().get(0).getName();
        return cache.get(ResourceID.fromResource(desired))
                .filter(found -> found.getMetadata().getOwnerReferences().stream()
                        .map(OwnerReference::getName)
                        .anyMatch(pool::equals));
    }

    private static boolean hasSameOwner(HasMetadata found, HasMetadata desired) {
        String owner = desired.getMetadata().getOwnerReferences().get(0).getUid();
        return found.getMetadata().getOwnerReferences().stream()
                .map(OwnerReference::getUid)
                .anyMatch(owner::equals);
    }
}
