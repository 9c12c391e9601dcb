package dev.tepui.storage.objectstore.remote;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.ReadOnlyStore;
import dev.tepui.storage.wire.http.BoundedRequest;
import dev.tepui.storage.wire.http.HttpClients;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemTrustOptions;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

/** Reads the archive of a clone's source from the members of its pool, and tries each of them. Not thread-safe. */
public final class SourcePool implements ObjectStores, ReadOnlyStore {
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
    private static final long TIMEOUT_MILLIS = 60_000;
    private static final int RESPONSE_MAX_BYTES = 16 << 20;

    private final RemoteArchive archive;
    private final HttpClientAgent client;

    /** The member that has responded last. */
    private int member;

    /** Creates the client without connecting. */
    public SourcePool(Vertx vertx, RemoteArchive archive) {
        this.archive = archive;
        HttpClientOptions options = new HttpClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        if (archive.certificates() != null) {
            options.setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(archive.certificates())));
        }
        client = HttpClients.builder(vertx, options).build();
    }

    @Override
    public ObjectStore ofPool() {
        return this;
    }

    @Override
    public ObjectStore bucket(String name) {
        throw new UnsupportedOperationException("the source of a clone shares no bucket");
    }

    @Override
    public byte[] read(String name) {
        return request("object", name);
    }

    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        Iterator<String> names = new String(request("listing", prefix), StandardCharsets.UTF_8)
                .lines()
                .iterator();
        boolean wantsMore = true;
        while (wantsMore && names.hasNext()) {
            wantsMore = visitor.test(new Entry(prefix + names.next(), 0, ""));
        }
    }

    private byte[] request(String kind, String name) {
        String problem = null;
        for (int tried = 0; tried < archive.endpoints().size(); tried++) {
            String endpoint = archive.endpoints().get(member);
            RequestOptions options = new RequestOptions()
                    .setAbsoluteURI(
                            endpoint + "/archives/" + kind + "?name=" + URLEncoder.encode(name, StandardCharsets.UTF_8))
                    .putHeader(RemoteArchive.TOKEN_HEADER, archive.token());
            try {
                BoundedRequest.Response response = new BoundedRequest(client, options, null, RESPONSE_MAX_BYTES)
                        .sendIdempotent(TIMEOUT_MILLIS)
                        .toCompletionStage()
                        .toCompletableFuture()
                        .get();
                if (response.head().statusCode() != 503) {
                    return content(response, name);
                }
                problem =
                        "the source's pool cannot read its object store now; check its condition ObjectStoreReachable";
            } catch (ExecutionException failure) {
                problem = "cannot reach the source's pool at " + endpoint + " (" + FailureText.of(failure.getCause())
                        + "); check that it is running,"
                        + " and that NetworkPolicies let this pool's members connect to that port";
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new ObjectStoreException(Kind.UNAVAILABLE, "interrupted while reading " + name, stopped);
            }
            member = (member + 1) % archive.endpoints().size();
        }
        throw new ObjectStoreException(Kind.UNAVAILABLE, problem, null);
    }

    private static byte[] content(BoundedRequest.Response response, String name) {
        int status = response.head().statusCode();
        if (status == 200 && !response.isTruncated()) {
            return response.body().getBytes();
        }
        throw switch (status) {
            case 403 ->
                new ObjectStoreException(Kind.DENIED, "the source's pool no longer accepts the clone's grant", null);
            case 404 -> new ObjectStoreException(Kind.NO_SUCH_OBJECT, "the source's pool lacks " + name, null);
            case 200, 410 ->
                new ObjectStoreException(Kind.DAMAGED, "the source's pool has a damaged object " + name, null);
            default ->
                new ObjectStoreException(
                        Kind.UNAVAILABLE, "the source's pool has responded with status " + status, null);
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
