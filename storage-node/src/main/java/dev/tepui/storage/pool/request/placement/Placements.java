package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PoolVersion;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Holds this node's view of the placement and the pool version. The values come from the local catalogue replica; until
 * it has any, they are the configured placement and the first version. May be slightly stale. Thread-safe.
 */
public final class Placements implements Supplier<Placement> {
    /** Why a member serves nothing before {@link #supportedVersion}. */
    public static final String UNSUPPORTED_VERSION =
            "the pool has not raised its version to " + PoolVersion.PREVIOUS + " yet";

    private final CompletableFuture<Void> supportedVersion = new CompletableFuture<>();
    private volatile Placement current;
    private volatile int poolVersion = PoolVersion.FIRST;

    /** Starts with a placement of version 0. */
    public Placements(Placement configured) {
        current = configured;
    }

    @Override
    public Placement get() {
        return current;
    }

    /** As {@link PoolVersion#get}. */
    public int poolVersion() {
        return poolVersion;
    }

    /** Updates the values from the catalogue's latest state. Call from one thread at a time. */
    public void learn(Catalogue catalogue) {
        // A replica that restarts from scratch reports a lower version than the node already knows.
        poolVersion = Math.max(poolVersion, catalogue.poolVersion());
        if (catalogue.placement() != null) {
            current = catalogue.placement();
        }
        if (poolVersion >= PoolVersion.PREVIOUS) {
            supportedVersion.complete(null);
        }
    }

    /**
     * Completes when the pool has at least the {@linkplain PoolVersion#PREVIOUS previous release's version}, on the
     * thread that applies the catalogue's log.
     */
    public CompletableFuture<Void> supportedVersion() {
        return supportedVersion;
    }
}
