package dev.tepui.storage.background.exchange;

import dev.tepui.storage.archive.objectstore.ObjectStore;
import dev.tepui.storage.archive.objectstore.ObjectStoreException;
import dev.tepui.storage.archive.objectstore.ObjectStores;
import dev.tepui.storage.background.job.JobFailedException;
import java.io.InputStream;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The bucket that a user has named. That it is not there, or must not be used, ends a job: nobody but the user can
 * change that. Codes and first sentences are DynamoDB's.
 */
record UserBucket(String name, ObjectStores stores) implements ObjectStore {
    @Override
    public void put(String object, byte[] content) {
        tell(() -> {
            stores.bucket(name).put(object, content);
            return null;
        });
    }

    @Override
    public InputStream get(String object) {
        return tell(() -> stores.bucket(name).get(object));
    }

    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        tell(() -> {
            stores.bucket(name).list(prefix, visitor);
            return null;
        });
    }

    @Override
    public void delete(String object) {
        tell(() -> {
            stores.bucket(name).delete(object);
            return null;
        });
    }

    private <T> T tell(Supplier<T> call) {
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
