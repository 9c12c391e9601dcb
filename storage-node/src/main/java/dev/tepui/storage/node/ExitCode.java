package dev.tepui.storage.node;

import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.pool.member.membership.DataDirectoryException;
import java.net.BindException;

/**
 * The exit codes of a node process, following BSD's sysexits. docs/reference/exit-codes.md is generated from their
 * Javadoc: the meaning, then the action.
 */
public final class ExitCode {
    /**
     * The node stopped gracefully after a signal.
     *
     * <p>No action is needed.
     */
    public static final int STOPPED = 0;

    /**
     * The JVM ran out of heap or metaspace. It exits with this code itself, because of
     * {@code -XX:+ExitOnOutOfMemoryError}.
     *
     * <p>Give the members [more memory](../sizing.md).
     */
    static final int OUT_OF_MEMORY = 3;

    /**
     * The data directory belongs to another member or pool, has a newer format, or is damaged.
     *
     * <p>Check the log. Run the version that wrote the directory, or reattach the member's own volume. With several
     * zones, a member [repairs damage](../integrity.md) instead of exiting.
     */
    static final int DATA = 65;

    /**
     * A port cannot be bound.
     *
     * <p>The log names the port. Check what else uses it.
     */
    static final int PORT = 69;

    /**
     * An unexpected error occurred, or one that requires a restart: a failed or stuck replica, a stalled thread, a
     * repair of damaged files, or fencing by a [forced recovery](../quorum-loss.md).
     *
     * <p>Check the log. Kubernetes restarts the member.
     */
    public static final int UNEXPECTED = 70;

    /**
     * The data directory is not writable, because the disk is full or a permission is missing.
     *
     * <p>[Free up space](../disks.md), or correct the permissions.
     */
    static final int UNWRITABLE = 73;

    /**
     * Another process is using the data directory.
     *
     * <p>Wait until that process has exited.
     */
    static final int LOCKED = 75;

    /**
     * The configuration is invalid, or an [encryption key](../encryption.md#missing-keys) is missing.
     *
     * <p>Correct the [variable](environment.md) or provide the key that the log names.
     */
    static final int CONFIGURATION = 78;

    private ExitCode() {}

    /** Returns the exit code for a startup failure. */
    public static int of(Throwable failure) {
        return switch (failure) {
            case Configuration.InvalidException ignored -> CONFIGURATION;
            case PoolKeyException ignored -> CONFIGURATION;
            case DataDirectoryException rejected ->
                switch (rejected.kind()) {
                    case FOREIGN, DAMAGED -> DATA;
                    case LOCKED -> LOCKED;
                    case UNUSABLE -> UNWRITABLE;
                };
            case StoreException rejected -> rejected.unwritable() ? UNWRITABLE : DATA;
            case PortException ignored -> PORT;
            case BindException ignored -> PORT;
            default ->
                failure.getCause() == null || failure.getCause() == failure ? UNEXPECTED : of(failure.getCause());
        };
    }
}
