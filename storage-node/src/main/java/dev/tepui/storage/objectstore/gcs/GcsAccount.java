package dev.tepui.storage.objectstore.gcs;

import com.google.api.client.http.HttpBackOffIOExceptionHandler;
import com.google.api.client.http.HttpBackOffUnsuccessfulResponseHandler;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpResponse;
import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.HttpUnsuccessfulResponseHandler;
import com.google.api.client.http.javanet.ConnectionFactory;
import com.google.api.client.http.javanet.DefaultConnectionFactory;
import com.google.api.client.http.javanet.NetHttpTransport;
import com.google.api.client.json.gson.GsonFactory;
import com.google.api.client.util.BackOff;
import com.google.api.client.util.ExponentialBackOff;
import com.google.api.services.storage.Storage;
import com.google.api.services.storage.StorageScopes;
import com.google.auth.http.HttpCredentialsAdapter;
import com.google.auth.oauth2.ComputeEngineCredentials;
import com.google.auth.oauth2.GoogleCredentials;
import com.google.auth.oauth2.ServiceAccountCredentials;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.remote.Bucket;
import dev.tepui.storage.objectstore.remote.CredentialFile;
import dev.tepui.storage.objectstore.remote.StoreAccount;
import dev.tepui.storage.objectstore.remote.Timeouts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The buckets of Google Cloud Storage that one identity can access: a service account's key, or else Workload Identity
 * Federation for GKE. The library renews its token before it expires, and when the store rejects it.
 */
public final class GcsAccount implements StoreAccount {
    private static final int FIRST_BACKOFF_MILLIS = 600;

    private final URI endpoint;
    private final Timeouts timeouts;
    private final HttpTransport transport;
    private final Supplier<GoogleCredentials> credentials;
    private final Storage client;

    /**
     * @param endpointOrNull defaults to Google's public endpoint
     * @param credentialsOrNull a directory with the file key.json
     */
    public GcsAccount(URI endpointOrNull, Path credentialsOrNull, Timeouts timeouts) {
        this(endpointOrNull, credentialsOrNull, timeouts, new DefaultConnectionFactory());
    }

    GcsAccount(URI endpointOrNull, Path credentialsOrNull, Timeouts timeouts, ConnectionFactory connections) {
        this.timeouts = timeouts;
        transport = new NetHttpTransport.Builder()
                .setConnectionFactory(url -> limitUpload(connections.openConnection(url)))
                .build();
        endpoint = endpointOrNull == null ? URI.create(Storage.DEFAULT_ROOT_URL) : endpointOrNull;
        if (credentialsOrNull == null) {
            GoogleCredentials ofWorkload = ComputeEngineCredentials.newBuilder()
                    .setHttpTransportFactory(() -> transport)
                    .build();
            credentials = () -> ofWorkload;
        } else {
            credentials = new CredentialFile<>(credentialsOrNull.resolve("key.json"), this::parseKey)::current;
        }
        client = new Storage.Builder(transport, GsonFactory.getDefaultInstance(), this::prepare)
                .setRootUrl(endpoint.toString())
                .setApplicationName("tepui")
                .build();
    }

    /** The library's own write timeout never returns while the socket is blocked. */
    private HttpURLConnection limitUpload(HttpURLConnection connection) {
        if (connection.getURL().getPath().contains("/upload/")) {
            CompletableFuture.delayedExecutor(timeouts.attempt().toMillis(), TimeUnit.MILLISECONDS)
                    .execute(connection::disconnect);
        }
        return connection;
    }

    /** Other kinds of credential file could make a member send any of its files to any URL. */
    private GoogleCredentials parseKey(String json) throws IOException {
        return ServiceAccountCredentials.fromStream(
                        new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)), () -> transport)
                .createScoped(StorageScopes.DEVSTORAGE_READ_WRITE);
    }

    @Override
    public Bucket bucket(String name) {
        return new GcsBucket(client.objects(), name, endpoint);
    }

    /**
     * Retries what Google lists as transient. An upload or a deletion may be retried, because it has no precondition.
     */
    private void prepare(HttpRequest request) {
        HttpCredentialsAdapter authentication = authenticate(request);
        HttpUnsuccessfulResponseHandler busy =
                new HttpBackOffUnsuccessfulResponseHandler(backOff()).setBackOffRequired(GcsAccount::isTransient);
        request.setUnsuccessfulResponseHandler(
                        (sent, response, mayRetry) -> authentication.handleResponse(sent, response, mayRetry)
                                || busy.handleResponse(sent, response, mayRetry))
                .setIOExceptionHandler(new HttpBackOffIOExceptionHandler(backOff()))
                .setNumberOfRetries(Timeouts.ATTEMPTS - 1)
                .setConnectTimeout((int) timeouts.connecting().toMillis())
                .setReadTimeout((int) timeouts.silence().toMillis());
    }

    private HttpCredentialsAdapter authenticate(HttpRequest request) {
        HttpCredentialsAdapter authentication = new HttpCredentialsAdapter(credentials.get());
        try {
            authentication.initialize(request);
            return authentication;
        } catch (IOException noToken) {
            throw new ObjectStoreException(
                    Kind.CREDENTIALS,
                    "object store: cannot obtain a token from Google: check credentialsSecretRef, or else that the"
                            + " cluster has Workload Identity Federation for GKE [" + noToken.getMessage() + "]",
                    noToken);
        }
    }

    private static boolean isTransient(HttpResponse response) {
        int status = response.getStatusCode();
        return status == 408 || status == 429 || status >= 500;
    }

    /** Two retries outlast the limit of one write per second to the same name. */
    private static BackOff backOff() {
        return new ExponentialBackOff.Builder()
                .setInitialIntervalMillis(FIRST_BACKOFF_MILLIS)
                .setMultiplier(3)
                .build();
    }
}
