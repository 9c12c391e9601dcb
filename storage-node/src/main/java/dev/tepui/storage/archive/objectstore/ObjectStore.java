package dev.tepui.storage.archive.objectstore;

import java.io.InputStream;
import java.util.function.Predicate;

/**
 * A bucket, or a directory that acts as one. Object names are slash-separated strings of at most 1,024 bytes.
 *
 * <p>Thread-safe. Every method blocks until the store responds or the timeout expires, and throws
 * {@link ObjectStoreException} on failure. Calls are safe to retry.
 */
public interface ObjectStore {
    /**
     * An object's name and size.
     *
     * @param etag changes when the object gets other content; without quotes
     */
    record Entry(String name, long bytes, String etag) {}

    /**
     * Atomically stores an object, replacing any object of that name. Durable on return. The content is limited to 16
     * MiB, because the client may copy it.
     */
    void put(String name, byte[] content);

    /**
     * Opens an object. The caller closes the stream, whose methods also throw {@link ObjectStoreException}.
     *
     * @throws ObjectStoreException with {@code Kind.NO_SUCH_OBJECT} if the object does not exist
     */
    InputStream get(String name);

    /**
     * Passes the objects whose names start with {@code prefix} to {@code visitor}, until it returns false. The order is
     * stable. It is the byte order for ASCII names, except that some stores sort a slash before all other characters.
     */
    void list(String prefix, Predicate<Entry> visitor);

    /** Deletes an object. Does nothing if it does not exist. */
    void delete(String name);
}
