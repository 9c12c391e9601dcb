package dev.tepui.storage.objectstore.azure;

import com.azure.core.exception.ClientAuthenticationException;
import com.azure.core.http.rest.PagedResponse;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.BlobRange;
import com.azure.storage.blob.models.BlobRequestConditions;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.options.BlobInputStreamOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.specialized.BlobInputStream;
import dev.tepui.storage.objectstore.ObjectStore.Entry;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.remote.Bucket;
import dev.tepui.storage.objectstore.remote.Diagnosis;
import java.util.Optional;

/** A container of Azure Blob Storage. */
record AzureContainer(AzureAccount account, String name) implements Bucket {
    /** Each open download buffers this much on the heap. */
    private static final int READ_BYTES = 1 << 20;

    static final int PAGE_BLOBS = 1_000;

    private BlobContainerClient client() {
        return account.client().getBlobContainerClient(name);
    }

    @Override
    public String describe() {
        return "container " + name + " (" + account.endpoint() + ")";
    }

    @Override
    public void put(String key, byte[] content, byte[] md5) {
        client().getBlobClient(key)
                .getBlockBlobClient()
                .uploadWithResponse(
                        new BlockBlobSimpleUploadOptions(BinaryData.fromBytes(content)).setContentMd5(md5),
                        null,
                        Context.NONE);
    }

    @Override
    public Part get(String key, long position, String versionOrNull) {
        BlobInputStream content = client().getBlobClient(key)
                .openInputStream(new BlobInputStreamOptions()
                        .setBlockSize(READ_BYTES)
                        .setRange(new BlobRange(position))
                        .setRequestConditions(new BlobRequestConditions().setIfMatch(versionOrNull)));
        return new Part(
                content,
                content.getProperties().getBlobSize(),
                content.getProperties().getETag(),
                content);
    }

    @Override
    public Page list(String prefix, String pageOrNull) {
        ListBlobsOptions options = new ListBlobsOptions()
                .setPrefix(prefix)
                .setMaxResultsPerPage(PAGE_BLOBS)
                .setDetails(new BlobListDetails().setRetrieveMetadata(true));
        PagedResponse<BlobItem> page = client().listBlobs(options, pageOrNull, null)
                .iterableByPage()
                .iterator()
                .next();
        return new Page(
                page.getValue().stream()
                        .filter(blob -> !isFolderMarker(blob))
                        .map(AzureContainer::entry)
                        .toList(),
                page.getContinuationToken());
    }

    /**
     * Blobfuse, AzCopy and Hadoop store a folder as an empty blob with this metadata, in any case. An account with a
     * hierarchical namespace lists its directories in the same way.
     */
    private static boolean isFolderMarker(BlobItem blob) {
        return blob.getProperties().getContentLength() == 0
                && blob.getMetadata() != null
                && blob.getMetadata().keySet().stream().anyMatch("hdi_isfolder"::equalsIgnoreCase);
    }

    private static Entry entry(BlobItem blob) {
        return new Entry(
                blob.getName(),
                blob.getProperties().getContentLength(),
                blob.getProperties().getETag());
    }

    @Override
    public void delete(String key) {
        client().getBlobClient(key).delete();
    }

    @Override
    public Optional<Diagnosis> diagnose(Exception failure) {
        return Diagnosis.causesOf(failure)
                .flatMap(cause -> diagnoseCause(cause).stream())
                .findFirst();
    }

    private static Optional<Diagnosis> diagnoseCause(Throwable cause) {
        if (cause instanceof BlobStorageException response) {
            String code = String.valueOf(response.getErrorCode());
            return Optional.of(
                    meaningOf(response.getStatusCode(), code).withDetails(response.getStatusCode() + " " + code));
        }
        if (cause instanceof ClientAuthenticationException
                || String.valueOf(cause.getMessage()).contains("AADSTS")) {
            // The rest of the message differs for each request.
            String reported =
                    String.valueOf(cause.getMessage()).split("Trace ID|\\R")[0].strip();
            return Optional.of(new Diagnosis(
                    Kind.CREDENTIALS,
                    "Microsoft Entra issues no token; check the federated credential of the members' ServiceAccount",
                    reported));
        }
        return Optional.empty();
    }

    private static Diagnosis meaningOf(int status, String code) {
        return switch (code) {
            case "BlobNotFound" -> Diagnosis.NO_SUCH_OBJECT;
            case "ContainerNotFound", "ContainerBeingDeleted", "InvalidResourceName" -> Diagnosis.NO_SUCH_BUCKET;
            case "AuthenticationFailed", "InvalidAuthenticationInfo", "KeyBasedAuthenticationNotPermitted" ->
                new Diagnosis(
                        Kind.CREDENTIALS, "the store rejects the credentials; correct them, or synchronize the clocks");
            case "BlobArchived" ->
                new Diagnosis(
                        Kind.REJECTED,
                        "the object is in the archive tier; rehydrate it, and remove the lifecycle rule");
            case "BlobImmutableDueToPolicy", "BlobImmutableDueToLegalHold" -> Diagnosis.LOCKED;
            case "Md5Mismatch" -> Diagnosis.BUSY;
            default -> meaningOf(status);
        };
    }

    private static Diagnosis meaningOf(int status) {
        return switch (status) {
            case 400, 409 -> Diagnosis.REJECTED;
            case 401, 403 ->
                new Diagnosis(
                        Kind.DENIED,
                        "access is denied; the identity needs the role Storage Blob Data Contributor, and the account's"
                                + " firewall must admit the cluster");
            case 412 -> Diagnosis.REPLACED;
            default -> Diagnosis.BUSY;
        };
    }
}
