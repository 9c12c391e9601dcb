package dev.tepui.storage.pool.member.membership;

/**
 * Thrown when the data directory cannot or must not be used. The message gives an administrator the reason and the
 * remedy.
 */
public final class DataDirectoryException extends RuntimeException {
    /** The kind of problem, which determines the exit code. */
    public enum Kind {
        /** The directory belongs to another node, another pool or a newer version. */
        FOREIGN,
        /** The directory's content is corrupt. */
        DAMAGED,
        /** Another process is using the directory. */
        LOCKED,
        /** The directory is not writable: missing permission, missing volume or full disk. */
        UNUSABLE
    }

    private final Kind kind;

    public DataDirectoryException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public DataDirectoryException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
