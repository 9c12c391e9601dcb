package dev.tepui.storage.archive.objectstore.s3;

import dev.tepui.storage.archive.objectstore.ObjectStore;
import dev.tepui.storage.archive.objectstore.ObjectStoreException;
import dev.tepui.storage.model.item.Digests;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Base64;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** An object store backed by a key prefix in an S3 bucket. */
final class S3Store implements ObjectStore {
    private final S3Connection connection;
    private final S3ErrorMapper failures;
    private final String bucket;
    private final String prefix;

    S3Store(S3Connection connection, String bucket, String prefix) {
        this.connection = connection;
        this.bucket = bucket;
        this.prefix = prefix;
        failures = new S3ErrorMapper(bucket, connection.settings().describeLocation());
    }

    private <T> T call(String what, Function<S3Client, T> request) {
        try {
            return request.apply(connection.client());
        } catch (RuntimeException failure) {
            throw failures.of(what, failure);
        }
    }

    @Override
    public void put(String name, byte[] content) {
        String key = prefix + name;
        // Buckets with object lock require a checksum, and MD5 is the one that all stores support.
        String md5 = Base64.getEncoder().encodeToString(Digests.md5(content));
        call(
                "cannot write " + key,
                s3 -> s3.putObject(
                        put -> put.bucket(bucket).key(key).contentMD5(md5),
                        RequestBody.fromContentProvider(
                                () -> new ByteArrayInputStream(content), content.length, "application/octet-stream")));
    }

    @Override
    public InputStream get(String name) {
        String key = prefix + name;
        return new S3Content((position, etag) -> call(
                "cannot read " + key,
                s3 -> s3.getObject(get -> get.bucket(bucket)
                        .key(key)
                        .ifMatch(etag)
                        .range(position == 0 ? null : "bytes=" + position + "-"))));
    }

    @Override
    public void list(String under, Predicate<Entry> visitor) {
        String next = null;
        do {
            String from = next;
            ListObjectsV2Response page = call(
                    "cannot list " + prefix + under,
                    s3 -> s3.listObjectsV2(
                            list -> list.bucket(bucket).prefix(prefix + under).continuationToken(from)));
            for (S3Object object : page.contents()) {
                String etag = Objects.requireNonNullElse(object.eTag(), "").replace("\"", "");
                if (!visitor.test(new Entry(object.key().substring(prefix.length()), object.size(), etag))) {
                    return;
                }
            }
            next = Boolean.TRUE.equals(page.isTruncated()) ? page.nextContinuationToken() : null;
        } while (next != null);
    }

    @Override
    public void delete(String name) {
        try {
            call(
                    "cannot delete " + prefix + name,
                    s3 -> s3.deleteObject(delete -> delete.bucket(bucket).key(prefix + name)));
        } catch (ObjectStoreException failure) {
            // S3 responds with 204 for a missing object, Google Cloud Storage with 404.
            if (failure.kind() != ObjectStoreException.Kind.NO_SUCH_OBJECT) {
                throw failure;
            }
        }
    }
}
