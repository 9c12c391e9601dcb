package dev.tepui.storage.objectstore.azure;

import com.azure.core.http.HttpClient;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.core.util.SharedExecutorService;
import com.azure.identity.WorkloadIdentityCredentialBuilder;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.remote.Bucket;
import dev.tepui.storage.objectstore.remote.CredentialFile;
import dev.tepui.storage.objectstore.remote.StoreAccount;
import dev.tepui.storage.objectstore.remote.Timeouts;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A storage account of Azure, whose containers are the buckets. It authenticates with the account's key, or else with
 * Microsoft Entra Workload ID. It never uses the machine's identity, which does not belong to the pool.
 */
public final class AzureAccount implements StoreAccount {
    /** Pinned, because a new library defaults to a version that some regions do not have yet. */
    private static final BlobServiceVersion VERSION = BlobServiceVersion.V2023_11_03;

    private static final Duration FIRST_BACKOFF = Duration.ofMillis(200);
    private static final Duration BACKOFF_MAX = Duration.ofSeconds(2);

    /** The library's tasks block, so they need more threads than requests are in flight. */
    private static final int THREADS_MAX = 64;

    static {
        // A shutdown hook stops the library's own executor, which would prevent the final archiving.
        ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(
                THREADS_MAX, Thread.ofVirtual().name("azure").factory());
        executor.setKeepAliveTime(1, TimeUnit.MINUTES);
        executor.allowCoreThreadTimeOut(true);
        executor.setRemoveOnCancelPolicy(true);
        SharedExecutorService.getInstance().setExecutorService(executor);
    }

    private final String name;
    private final URI endpoint;
    private final Timeouts timeouts;
    private final CredentialFile<BlobServiceClient> ofKey;
    private BlobServiceClient ofWorkload;
    private HttpClient http;

    /**
     * @param endpointOrNull defaults to Azure's public cloud
     * @param credentialsOrNull a directory with the file accountKey
     */
    public AzureAccount(String name, URI endpointOrNull, Path credentialsOrNull, Timeouts timeouts) {
        this.name = name;
        this.timeouts = timeouts;
        endpoint = endpointOrNull == null ? URI.create("https://" + name + ".blob.core.windows.net") : endpointOrNull;
        ofKey = credentialsOrNull == null
                ? null
                : new CredentialFile<>(credentialsOrNull.resolve("accountKey"), this::connectWithKey);
    }

    @Override
    public Bucket bucket(String container) {
        return new AzureContainer(this, container);
    }

    URI endpoint() {
        return endpoint;
    }

    /** The client for the next request. */
    synchronized BlobServiceClient client() {
        if (ofKey != null) {
            return ofKey.current();
        }
        if (ofWorkload == null) {
            ofWorkload = connectAsWorkload();
        }
        return ofWorkload;
    }

    private BlobServiceClient connectWithKey(String key) {
        // The library would decode the key only when it signs a request.
        String verified = Base64.getEncoder().encodeToString(Base64.getDecoder().decode(key));
        return builder()
                .credential(new StorageSharedKeyCredential(name, verified))
                .buildClient();
    }

    /** The library renews its token before it expires, and reads the pod's token again for that. */
    private BlobServiceClient connectAsWorkload() {
        requireWorkloadIdentity(System.getenv());
        return builder()
                .credential(new WorkloadIdentityCredentialBuilder()
                        .httpClient(http())
                        .disableInstanceDiscovery()
                        .build())
                .buildClient();
    }

    /** A webhook sets the variables when a pod is created. It sets the token file even if there is no client ID. */
    static void requireWorkloadIdentity(Map<String, String> environment) {
        boolean isEnabled =
                !environment.getOrDefault("AZURE_FEDERATED_TOKEN_FILE", "").isBlank();
        if (!isEnabled || environment.getOrDefault("AZURE_CLIENT_ID", "").isBlank()) {
            throw new ObjectStoreException(
                    Kind.CREDENTIALS,
                    "object store: no credentials: set credentialsSecretRef, or "
                            + (isEnabled ? "" : "enable Microsoft Entra Workload ID, ")
                            + "give the members a ServiceAccount with the annotation"
                            + " azure.workload.identity/client-id, and then restart them",
                    null);
        }
    }

    private BlobServiceClientBuilder builder() {
        return new BlobServiceClientBuilder()
                .endpoint(endpoint.toString())
                .serviceVersion(VERSION)
                .httpClient(http())
                .retryOptions(new RequestRetryOptions(
                        RetryPolicyType.EXPONENTIAL,
                        Timeouts.ATTEMPTS,
                        timeouts.attempt(),
                        FIRST_BACKOFF,
                        BACKOFF_MAX,
                        null));
    }

    private HttpClient http() {
        if (http == null) {
            http = new JdkHttpClientBuilder()
                    .connectionTimeout(timeouts.connecting())
                    .readTimeout(timeouts.silence())
                    .writeTimeout(timeouts.attempt().minus(timeouts.silence()))
                    .responseTimeout(timeouts.silence())
                    .build();
        }
        return http;
    }
}
