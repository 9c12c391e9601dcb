package dev.tepui.storage.objectstore;

import dev.tepui.storage.task.FailureReason;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Predicate;

/**
 * A bucket, or a directory that acts as one. Object names are slash-separated strings of at most 1,024 bytes.
 *
 * <p>Thread-safe. Every method blocks until the store responds or the timeout expires, and throws
 * {@link ObjectStoreException} on failure. Calls are safe to retry.
 *
 * <p>A bucket may lock its objects for a time, and then rejects overwrites and deletions with {@code Kind.LOCKED}. Even
 * the first write of a name can fail in that way, because the client retries after a lost response. Callers therefore
 * use {@link #putOnce} and {@link #tryDelete}.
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

    /** Like {@link #put}, but returns false if a locked object has that name. */
    default boolean tryPut(String name, byte[] content) {
        return ObjectStoreException.runUnlessLocked(() -> put(name, content));
    }

    /** Stores an object for which every write has equivalent content, so that a locked one may stay as it is. */
    default void putOnce(String name, byte[] content) {
        tryPut(name, content);
    }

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

    /** Like {@link #delete}, but returns false if the object is locked. */
    default boolean tryDelete(String name) {
        return ObjectStoreException.runUnlessLocked(() -> delete(name));
    }

    /**
     * Deletes objects in order, up to the first locked one, and returns whether all are deleted. Pass the oldest first,
     * because their locks expire first.
     */
    default boolean tryDeleteAll(List<String> names) {
        return names.stream().allMatch(this::tryDelete);
    }

    /** Returns the whole content of a small object. Throws like {@link #get}. */
    default byte[] read(String name) {
        try (InputStream content = get(name)) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.UNAVAILABLE, "cannot read " + name + ": " + FailureReason.of(e), e);
        }
    }
}
