package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Lists the input objects of a bulk put, and detects that they have changed since. */
record InputObjects(BulkPutRequest.Input input, ObjectStore bucket) {
    /** Source: DynamoDB's quota. */
    private static final int OBJECTS_MAX = 50_000;

    /** The limit of {@link ObjectStore#put}. It also bounds the memory of a listing. */
    private static final int MANIFEST_MAX_BYTES = 16 << 20;

    InputObjects(BulkPutRequest.Input input, Function<String, ObjectStore> buckets) {
        this(input, buckets.apply(input.bucket()));
    }

    /** Lists the objects. Fails the job if there are too many. */
    List<ObjectStore.Entry> list() {
        List<ObjectStore.Entry> objects = new ArrayList<>();
        BulkManifest manifest = new BulkManifest(input);
        long[] manifestBytes = {0};
        bucket.list(prefix(), object -> {
            objects.add(object);
            manifestBytes[0] += manifest.maxBytes(object);
            if (objects.size() > OBJECTS_MAX || manifestBytes[0] > MANIFEST_MAX_BYTES) {
                throw new JobFailedException(
                        "ValidationException",
                        "The input has more than 50,000 objects, or their manifest would exceed 16 MiB. Use a longer"
                                + " S3KeyPrefix, or combine objects",
                        null);
            }
            return true;
        });
        return objects;
    }

    /** Fails the job if one of the objects has been replaced or deleted. */
    void checkUnchanged(List<ObjectStore.Entry> objects) {
        Set<ObjectStore.Entry> missing = new HashSet<>(objects);
        bucket.list(objects.size() == 1 ? objects.getFirst().name() : prefix(), object -> {
            missing.remove(object);
            return !missing.isEmpty();
        });
        for (ObjectStore.Entry object : objects) {
            if (missing.contains(object)) {
                throw modified(object);
            }
        }
    }

    /** Opens an object. Fails the job if it has been deleted. */
    InputStream open(ObjectStore.Entry object) {
        try {
            return bucket.get(object.name());
        } catch (ObjectStoreException failure) {
            throw failure.kind() == ObjectStoreException.Kind.NO_SUCH_OBJECT ? modified(object) : failure;
        }
    }

    private String prefix() {
        return Objects.requireNonNullElse(input.prefix(), "");
    }

    private JobFailedException modified(ObjectStore.Entry object) {
        return new JobFailedException(
                "ObjectModifiedInS3DuringImport",
                "An input object was modified or deleted while the job ran: " + input.arnOf(object.name()),
                null);
    }
}
