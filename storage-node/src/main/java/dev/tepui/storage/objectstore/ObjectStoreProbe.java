package dev.tepui.storage.objectstore;

import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically checks that the pool's object store is reachable, so that administrators learn of a failure before they
 * need a backup. The first check and each check after a failure write to the store. The others only read, which is
 * cheap. A locked bucket keeps the member's object, and its rejection of a later write also shows that it is reachable.
 */
public final class ObjectStoreProbe {
    /** The longest pause between two checks. */
    public static final long PERIOD_MILLIS = 300_000;

    /**
     * The result of the latest check.
     *
     * @param configured whether the pool has an object store
     * @param failure the reason why the last attempt to reach it failed, for an administrator; null if it succeeded
     * @param missingKey an encryption key that some backups need and this member lacks; null if none is missing
     */
    public record State(boolean configured, String failure, String missingKey) {}

    private static final Logger LOG = LoggerFactory.getLogger(ObjectStoreProbe.class);
    private static final long PAUSE_AFTER_FAILURE_MILLIS = 30_000;

    private final ObjectStore store;
    private final String name;
    private final Supplier<String> missingKeys;

    private volatile String failure;
    private volatile String missingKey;
    private boolean written;

    /**
     * Creates the probe.
     *
     * @param store the object store; null if there is none
     * @param member this member's unique name
     * @param missingKeys blocks and returns {@link State#missingKey}
     */
    public ObjectStoreProbe(ObjectStore store, String member, Supplier<String> missingKeys) {
        this.missingKeys = missingKeys;
        this.store = store;
        this.name = "checks/" + member;
    }

    /** Returns the pause before the next check. */
    public long delayMillis() {
        return failure == null && missingKey == null ? PERIOD_MILLIS : PAUSE_AFTER_FAILURE_MILLIS;
    }

    /** Runs one check, which may block for minutes. An unreachable store is its result, not its failure. */
    public void poll() {
        try {
            if (!written) {
                store.putOnce(name, "Tepui write check".getBytes(StandardCharsets.UTF_8));
                store.tryDelete(name);
            }
            store.list("", first -> false);
            written = true;
            missingKey = missingKeys.get();
            if (failure != null) {
                LOG.info("the object store is reachable again");
            }
            failure = null;
        } catch (ObjectStoreException failed) {
            if (!failed.getMessage().equals(failure)) {
                LOG.warn("object store check failed, so backups are not possible reason={}", failed.getMessage());
            }
            failure = failed.getMessage();
            written = false;
        }
    }

    /** Returns the latest result. Non-blocking. */
    public State state() {
        return new State(store != null, failure, missingKey);
    }
}
