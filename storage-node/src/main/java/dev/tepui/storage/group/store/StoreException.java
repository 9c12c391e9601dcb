package dev.tepui.storage.group.store;

/**
 * Thrown when the local disk has failed, is full, or holds data that this version cannot read. The affected replica
 * must stop.
 */
public sealed class StoreException extends RuntimeException permits DamageException {
    private final boolean unwritable;

    /** Creates the exception with a message for an administrator. */
    public StoreException(String message, Throwable cause) {
        this(message, cause, false);
    }

    /**
     * Creates the exception with a message for an administrator.
     *
     * @param unwritable see {@link #unwritable}
     */
    public StoreException(String message, Throwable cause, boolean unwritable) {
        super(message, cause);
        this.unwritable = unwritable;
    }

    /**
     * Whether the disk rejects writes, for example because it is full, with no sign that the stored data is damaged.
     * Other failures may indicate corruption.
     */
    public boolean unwritable() {
        return unwritable;
    }
}
