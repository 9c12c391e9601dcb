package dev.tepui.storage.objectstore.s3;

import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.remote.Bucket;
import dev.tepui.storage.objectstore.remote.StoreAccount;
import dev.tepui.storage.objectstore.remote.Timeouts;
import dev.tepui.storage.wire.http.TrustManagers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Holds the S3 client and creates it lazily, so a node without backups does not pay for it.
 *
 * <p>Requests use only basic S3 features, because many S3-compatible stores reject the SDK's newer defaults: trailing
 * checksums, signed chunks and {@code Expect: 100-continue}.
 */
public final class S3Account implements StoreAccount {
    private final S3Settings settings;
    private final Timeouts timeouts;
    private final S3Credentials credentials;
    /** Aborts requests that time out. Shared by all clients, so that none of them needs to be closed. */
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("object-store-clock").factory());

    private S3Client client;
    private FileTime loadedCaTime;

    public S3Account(S3Settings settings, Timeouts timeouts) {
        this.settings = settings;
        this.timeouts = timeouts;
        credentials = new S3Credentials("object store", settings.credentialsDirectory(), settings.region());
    }

    @Override
    public Bucket bucket(String name) {
        return new S3Bucket(this, name);
    }

    S3Settings settings() {
        return settings;
    }

    /** The client for the next request. */
    synchronized S3Client client() {
        FileTime changed = settings.caFile() == null ? null : caModifiedTime();
        if (client == null || changed != null && !changed.equals(loadedCaTime)) {
            client = connect();
            loadedCaTime = changed;
        }
        return client;
    }

    private FileTime caModifiedTime() {
        try {
            return Files.getLastModifiedTime(settings.caFile());
        } catch (IOException missing) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE,
                    "object store: no certificates in " + settings.caFile()
                            + ": the ConfigMap of the CA bundle must exist and contain the specified key",
                    missing);
        }
    }

    private TrustManager[] trustManagers() {
        try {
            return new TrustManager[] {TrustManagers.withDefaults(Files.readAllBytes(settings.caFile()))};
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read the CA certificates", unreadable);
        } catch (GeneralSecurityException malformed) {
            throw new IllegalArgumentException(
                    settings.caFile() + " has no valid certificates in PEM format", malformed);
        }
    }

    private S3Client connect() {
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .connectionTimeout(timeouts.connecting())
                .socketTimeout(timeouts.silence());
        if (settings.caFile() != null) {
            http.tlsTrustManagersProvider(this::trustManagers);
        }
        return S3Client.builder()
                .httpClientBuilder(http)
                .region(Region.of(settings.region()))
                .crossRegionAccessEnabled(true)
                .endpointOverride(settings.endpoint())
                .forcePathStyle(settings.pathStyle())
                .credentialsProvider(credentials)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .overrideConfiguration(calls -> calls.apiCallAttemptTimeout(timeouts.attempt())
                        .apiCallTimeout(timeouts.call())
                        .scheduledExecutorService(clock))
                .build();
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
