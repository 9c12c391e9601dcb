package dev.tepui.storage.model.pool;

/**
 * The format version of a pool, which determines the commands, values and messages that its members may write and send
 * to each other. It rises automatically once every member has announced support for a newer one; until then, a rollback
 * to the previous release is possible. {@link PoolFeature} lists what the newest version adds.
 *
 * <p>Reading does not depend on it: a member reads every format that it supports, and applying a command never checks
 * the version.
 */
@FunctionalInterface
public interface PoolVersion {
    /** The version of an empty catalogue, and of the first release. */
    int FIRST = 1;

    /**
     * The version of the previous release. Members work together only with this one. Below it, they replay their logs
     * and raise the version, and serve nothing.
     */
    int PREVIOUS = 15;

    /** The highest version that this binary supports. */
    int NEWEST = 16;

    /** Returns the pool version as known to this node, which never decreases. Thread-safe. Non-blocking. */
    int get();

    /** Whether all members support the feature. */
    default boolean supports(PoolFeature feature) {
        return feature.isIn(get());
    }
}
