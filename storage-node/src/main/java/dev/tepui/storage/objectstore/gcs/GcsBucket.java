package dev.tepui.storage.objectstore.gcs;

import com.google.api.client.googleapis.json.GoogleJsonError;
import com.google.api.client.googleapis.json.GoogleJsonResponseException;
import com.google.api.client.http.ByteArrayContent;
import com.google.api.client.http.HttpHeaders;
import com.google.api.client.http.HttpResponse;
import com.google.api.client.http.HttpResponseException;
import com.google.api.services.storage.Storage;
import com.google.api.services.storage.model.Objects;
import com.google.api.services.storage.model.StorageObject;
import dev.tepui.storage.objectstore.ObjectStore.Entry;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.remote.Bucket;
import dev.tepui.storage.objectstore.remote.Diagnosis;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A bucket of Google Cloud Storage, through its JSON API. An object's generation is its version and its ETag. */
record GcsBucket(Storage.Objects objects, String name, URI endpoint) implements Bucket {
    private static final int NOT_FOUND = 404;
    private static final Set<String> LOCKS = Set.of("retentionPolicyNotMet", "objectUnderActiveHold");

    @Override
    public String describe() {
        return "bucket " + name + " (" + endpoint + ")";
    }

    @Override
    public void put(String key, byte[] content, byte[] md5) throws IOException {
        StorageObject object =
                new StorageObject().setName(key).setMd5Hash(Base64.getEncoder().encodeToString(md5));
        Storage.Objects.Insert upload =
                objects.insert(name, object, new ByteArrayContent("application/octet-stream", content));
        upload.getMediaHttpUploader().setDirectUploadEnabled(true);
        upload.setDisableGZipContent(true).execute();
    }

    @Override
    public Part get(String key, long position, String versionOrNull) throws IOException {
        Storage.Objects.Get download =
                objects.get(name, key).setIfGenerationMatch(versionOrNull == null ? null : Long.valueOf(versionOrNull));
        // An object with the content encoding gzip must arrive as it is stored.
        download.setReturnRawInputStream(true)
                .getRequestHeaders()
                .setRange(position == 0 ? null : "bytes=" + position + "-");
        try {
            HttpResponse response = download.set("alt", "media").executeUnparsed();
            HttpHeaders headers = response.getHeaders();
            return new Part(
                    response.getContent(),
                    Long.parseLong(headers.getFirstHeaderStringValue("x-goog-stored-content-length")),
                    headers.getFirstHeaderStringValue("x-goog-generation"),
                    response::disconnect);
        } catch (HttpResponseException failure) {
            throw checkMissing(key, failure);
        }
    }

    @Override
    public Page list(String prefix, String pageOrNull) throws IOException {
        Objects page = objects.list(name)
                .setPrefix(prefix)
                .setPageToken(pageOrNull)
                .setFields("nextPageToken,items(name,size,generation)")
                .execute();
        List<StorageObject> found = page.getItems() == null ? List.of() : page.getItems();
        return new Page(
                found.stream()
                        .map(object -> new Entry(
                                object.getName(),
                                object.getSize().longValue(),
                                object.getGeneration().toString()))
                        .toList(),
                page.getNextPageToken());
    }

    @Override
    public void delete(String key) throws IOException {
        try {
            objects.delete(name, key).execute();
        } catch (HttpResponseException failure) {
            throw checkMissing(key, failure);
        }
    }

    /**
     * A missing object and a missing bucket have the same error code, but only the bucket of the former can be listed.
     */
    private HttpResponseException checkMissing(String key, HttpResponseException failure) throws IOException {
        if (failure.getStatusCode() != NOT_FOUND) {
            return failure;
        }
        objects.list(name).setPrefix(key).setMaxResults(1L).execute();
        throw new ObjectStoreException(
                Kind.NO_SUCH_OBJECT, "object store: " + describe() + ": there is no object " + key, failure);
    }

    @Override
    public Optional<Diagnosis> diagnose(Exception failure) {
        if (!(failure instanceof HttpResponseException response)) {
            return Optional.empty();
        }
        GoogleJsonError error = response instanceof GoogleJsonResponseException json ? json.getDetails() : null;
        String reported = error == null ? response.getStatusMessage() : error.getMessage();
        Diagnosis meaning = error != null && isLock(error) ? Diagnosis.LOCKED : meaningOf(response.getStatusCode());
        return Optional.of(meaning.withDetails(response.getStatusCode() + " " + reported));
    }

    /** A lock has the status of denied access. Some responses also have its reason, and differ only in the message. */
    private static boolean isLock(GoogleJsonError error) {
        boolean hasReason = error.getErrors() != null
                && error.getErrors().stream().anyMatch(cause -> LOCKS.contains(String.valueOf(cause.getReason())));
        return hasReason || String.valueOf(error.getMessage()).contains(" and cannot be deleted");
    }

    private static Diagnosis meaningOf(int status) {
        return switch (status) {
            case 400 -> Diagnosis.REJECTED;
            case 401 -> new Diagnosis(Kind.CREDENTIALS, "the store rejects the credentials; correct them");
            case 403 ->
                new Diagnosis(Kind.DENIED, "access is denied; the identity needs the role roles/storage.objectUser");
            case NOT_FOUND -> Diagnosis.NO_SUCH_BUCKET;
            case 412 -> Diagnosis.REPLACED;
            default -> Diagnosis.BUSY;
        };
    }
}
