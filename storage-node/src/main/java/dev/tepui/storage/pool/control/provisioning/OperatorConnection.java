package dev.tepui.storage.pool.control.provisioning;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.http.BoundedRequest;
import dev.tepui.storage.wire.http.HttpClients;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.TrustOptions;
import java.net.URI;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;

/** The HTTP client through which this pool calls its operator. Thread-safe and non-blocking. */
public final class OperatorConnection implements AutoCloseable {
    private static final int RESPONSE_MAX_BYTES = 64 * 1024;

    private final HttpClientAgent client;
    private final String prefix;
    private final Supplier<String> token;

    /** The operator's response. */
    record Response(int status, Buffer body) {}

    /**
     * Creates the client without connecting.
     *
     * @param url the pool's provisioning URL prefix
     * @param token the pool's admin token, or empty if there is none; may be read from a file
     * @param trust verifies the operator's certificate for an https URL; null for the default CAs
     */
    public OperatorConnection(Vertx vertx, URI url, Supplier<String> token, TrustManager trust) {
        HttpClientOptions options =
                new HttpClientOptions().setConnectTimeout(2_000).setIdleTimeout(60);
        if (trust != null) {
            options.setTrustOptions(TrustOptions.wrap(trust));
        }
        this.client = HttpClients.builder(vertx, options).build();
        this.prefix = url.toString().replaceAll("/+$", "");
        this.token = token;
    }

    /**
     * Sends a JSON request.
     *
     * @param path starts with a slash
     * @return fails with {@link Groups.UnavailableException} if the operator did not receive the request, and with
     *     {@link Groups.OutcomeUnknownException} if it may have
     */
    CompletionStage<Response> call(HttpMethod method, String path, MultiMap headers, Buffer body, long withinMillis) {
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setAbsoluteURI(prefix + path)
                .setHeaders(headers)
                .putHeader("Content-Type", "application/json");
        String secret = token.get();
        if (!secret.isEmpty()) {
            options.putHeader("Authorization", "Bearer " + secret);
        }
        BoundedRequest request = new BoundedRequest(client, options, body, RESPONSE_MAX_BYTES);
        return request.send(withinMillis)
                .map(response -> {
                    if (response.isTruncated()) {
                        throw new IllegalStateException("the response is too large");
                    }
                    return new Response(response.head().statusCode(), response.body());
                })
                .recover(failure -> Future.failedFuture(
                        request.mayHaveArrived()
                                ? new Groups.OutcomeUnknownException(
                                        "the operator did not respond: " + FailureText.of(failure))
                                : new Groups.UnavailableException(
                                        "the operator cannot be reached: " + FailureText.of(failure))))
                .toCompletionStage();
    }

    /** The headers of a call for an account, which name the namespace of a tenant. */
    static MultiMap headers(Account account, Tenants tenants) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        if (!tenants.isActive(account)) {
            throw new Provisioning.RejectedException(Reply.Rejected.Kind.VALIDATION, Tenants.notShared(account));
        }
        tenants.find(account).ifPresent(tenant -> headers.add("Tepui-Tenant", tenant.namespace()));
        return headers;
    }

    @Override
    public void close() {
        client.close();
    }
}
