package dev.tepui.storage.objectstore.s3;

import dev.tepui.storage.objectstore.ObjectStore.Entry;
import dev.tepui.storage.objectstore.remote.Bucket;
import dev.tepui.storage.objectstore.remote.Diagnosis;
import java.io.ByteArrayInputStream;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** A bucket of Amazon S3 or of a compatible store. */
record S3Bucket(S3Account account, String name) implements Bucket {
    @Override
    public String describe() {
        return "bucket " + name + " (" + account.settings().describeLocation() + ")";
    }

    /** Buckets with object lock require a checksum, and MD5 is the one that all stores support. */
    @Override
    public void put(String key, byte[] content, byte[] md5) {
        account.client()
                .putObject(
                        put -> put.bucket(name)
                                .key(key)
                                .contentMD5(Base64.getEncoder().encodeToString(md5)),
                        RequestBody.fromContentProvider(
                                () -> new ByteArrayInputStream(content), content.length, "application/octet-stream"));
    }

    @Override
    public Part get(String key, long position, String versionOrNull) {
        ResponseInputStream<GetObjectResponse> content = account.client()
                .getObject(get -> get.bucket(name)
                        .key(key)
                        .ifMatch(versionOrNull)
                        .range(position == 0 ? null : "bytes=" + position + "-"));
        return new Part(
                content, content.response().contentLength(), content.response().eTag(), content::abort);
    }

    @Override
    public Page list(String prefix, String pageOrNull) {
        ListObjectsV2Response page = account.client()
                .listObjectsV2(list -> list.bucket(name)
                        .prefix(prefix)
                        .continuationToken(pageOrNull)
                        // XML cannot represent every key. The SDK decodes the response.
                        .encodingType(EncodingType.URL));
        return new Page(
                page.contents().stream()
                        .map(object ->
                                new Entry(object.key(), object.size(), Objects.requireNonNullElse(object.eTag(), "")))
                        .toList(),
                Boolean.TRUE.equals(page.isTruncated()) ? page.nextContinuationToken() : null);
    }

    @Override
    public void delete(String key) {
        account.client().deleteObject(delete -> delete.bucket(name).key(key));
    }

    @Override
    public Optional<Diagnosis> diagnose(Exception failure) {
        return failure instanceof AwsServiceException response ? Optional.of(S3Errors.of(response)) : Optional.empty();
    }
}
