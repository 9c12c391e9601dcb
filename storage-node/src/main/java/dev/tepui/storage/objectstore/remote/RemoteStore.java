package dev.tepui.storage.objectstore.remote;

import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Predicate;

/** An object store below a key prefix of a bucket. */
record RemoteStore(Bucket bucket, String prefix) implements ObjectStore {
    private interface Request<T> {
        T send() throws IOException;
    }

    @Override
    public void put(String name, byte[] content) {
        call("cannot write " + prefix + name, () -> {
            bucket.put(prefix + name, content, Digests.md5(content));
            return null;
        });
    }

    @Override
    public InputStream get(String name) {
        return new Download((position, version) ->
                call("cannot read " + prefix + name, () -> bucket.get(prefix + name, position, version)));
    }

    @Override
    public void list(String under, Predicate<Entry> visitor) {
        String next = null;
        do {
            String from = next;
            Bucket.Page page = call("cannot list " + prefix + under, () -> bucket.list(prefix + under, from));
            for (Entry entry : page.entries()) {
                String name = entry.name().substring(prefix.length());
                if (!isFolderMarker(entry)
                        && !visitor.test(
                                new Entry(name, entry.bytes(), entry.etag().replace("\"", "")))) {
                    return;
                }
            }
            next = page.next();
        } while (next != null && !next.isEmpty());
    }

    /** Web consoles, gcsfuse and s3fs store a folder as such an object. */
    private static boolean isFolderMarker(Entry entry) {
        return entry.bytes() == 0 && entry.name().endsWith("/");
    }

    @Override
    public void delete(String name) {
        try {
            call("cannot delete " + prefix + name, () -> {
                bucket.delete(prefix + name);
                return null;
            });
        } catch (ObjectStoreException failure) {
            // Only S3 responds with success for a missing object.
            if (failure.kind() != ObjectStoreException.Kind.NO_SUCH_OBJECT) {
                throw failure;
            }
        }
    }

    private <T> T call(String what, Request<T> request) {
        try {
            return request.send();
        } catch (IOException | RuntimeException failure) {
            throw Diagnosis.causesOf(failure)
                    .filter(ObjectStoreException.class::isInstance)
                    .map(ObjectStoreException.class::cast)
                    .findFirst()
                    .orElseGet(() -> explain(what, failure));
        }
    }

    private ObjectStoreException explain(String what, Exception failure) {
        Diagnosis meaning = bucket.diagnose(failure).orElseGet(() -> Diagnosis.ofNoResponse(failure));
        return new ObjectStoreException(
                meaning.kind(),
                "object store: " + bucket.describe() + ": " + what + ": " + meaning.advice() + " [" + meaning.details()
                        + "]",
                failure);
    }
}
