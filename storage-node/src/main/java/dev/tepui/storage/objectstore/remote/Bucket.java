package dev.tepui.storage.objectstore.remote;

import dev.tepui.storage.objectstore.ObjectStore.Entry;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/**
 * The requests of one vendor's API for one bucket. Each blocks, retries a transient failure, and otherwise throws the
 * exception of the vendor's library. Thread-safe.
 */
public interface Bucket {
    /**
     * The rest of an object.
     *
     * @param objectBytes the size of the object, if the part starts at its beginning; null if the store does not report
     *     it, as when it decompresses the object
     * @param version identifies the content of the object
     * @param abort ends the transfer without reading the rest
     */
    record Part(InputStream content, Long objectBytes, String version, Closeable abort) {}

    /** One page of a listing, which may be empty even if another follows. {@code next} is null on the last. */
    record Page(List<Entry> entries, String next) {}

    /** Names the bucket and its store, for messages. */
    String describe();

    /** The store verifies the content with its MD5 digest. */
    void put(String key, byte[] content, byte[] md5) throws IOException;

    /** Fails if a version is given, and the object has another one. */
    Part get(String key, long position, String versionOrNull) throws IOException;

    Page list(String prefix, String pageOrNull) throws IOException;

    void delete(String key) throws IOException;

    /** Empty unless the failure is a response of the store or of the service that issues its credentials. */
    Optional<Diagnosis> diagnose(Exception failure);
}
