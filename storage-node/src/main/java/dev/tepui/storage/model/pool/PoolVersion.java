package dev.tepui.storage.model.pool;

/**
 * The format version of a pool, which determines the commands, values and messages that its members may write and send
 * to each other. It rises automatically once every member has announced support for a newer one; until then, a rollback
 * to the previous release is possible. {@link PoolFeature} lists what each version adds.
 *
 * <p>Reading does not depend on it: a member reads every format that it supports, and applying a command never checks
 * the version.
 */
@FunctionalInterface
public interface PoolVersion {
    /** The version of pools whose members announce no version. */
    int FIRST = 1;

    /** The highest version that this binary supports. */
    int NEWEST = 16;

    /** Returns the pool version as known to this node, which never decreases. Thread-safe. Non-blocking. */
    int get();

    /** Whether all members support the feature. */
    default boolean supports(PoolFeature feature) {
        return feature.isIn(get());
    }
}
