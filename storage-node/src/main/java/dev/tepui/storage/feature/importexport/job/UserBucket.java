package dev.tepui.storage.feature.importexport.job;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import java.io.InputStream;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A user's bucket for an import, export or bulk put. A missing bucket or denied access fails the job, because only the
 * user can fix it. Error codes and the first sentence of each message match DynamoDB's.
 */
public final class UserBucket implements ObjectStore {
    private final String name;
    private final ObjectStores stores;
    private ObjectStore bucket;

    public UserBucket(String name, ObjectStores stores) {
        this.name = name;
        this.stores = stores;
    }

    /** Opened once, because the bucket caches its access checks, and on first use, because opening can fail. */
    private synchronized ObjectStore bucket() {
        if (bucket == null) {
            bucket = stores.bucket(name);
        }
        return bucket;
    }

    @Override
    public void put(String object, byte[] content) {
        mapErrors(() -> {
            bucket().put(object, content);
            return null;
        });
    }

    @Override
    public InputStream get(String object) {
        return mapErrors(() -> bucket().get(object));
    }

    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        mapErrors(() -> {
            bucket().list(prefix, visitor);
            return null;
        });
    }

    @Override
    public void delete(String object) {
        mapErrors(() -> {
            bucket().delete(object);
            return null;
        });
    }

    private <T> T mapErrors(Supplier<T> call) {
        try {
            return call.get();
        } catch (ObjectStoreException failure) {
            throw switch (failure.kind()) {
                case NO_SUCH_BUCKET ->
                    failed("S3NoSuchBucket", "The specified bucket does not exist: " + name, failure);
                case DENIED -> failed("S3AccessDenied", "Access Denied: " + name, failure);
                case REJECTED -> failed("S3InvalidRequest", "The object store rejects the request: " + name, failure);
                default -> failure;
            };
        }
    }

    private static JobFailedException failed(String code, String message, ObjectStoreException failure) {
        return new JobFailedException(code, message + " (" + failure.getMessage() + ")", failure);
    }
}
