package dev.tepui.storage.api.http;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.Authentication;
import dev.tepui.storage.api.access.CredentialEndpoint;
import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.wire.shape.ApiModel;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Passes HTTP requests to the {@link AccessGate}, which is independent of the HTTP server. */
final class HttpAccessAdapter {
    /** The operation name of a credential request in metrics and denials. */
    static final String LOGIN = "Login";

    private static final String FORM = "application/x-www-form-urlencoded";
    private static final Pattern ACTION = Pattern.compile("(?:^|&)Action=([A-Za-z]{1,64})(?:&|$)");
    private static final String CONTAINERS_PATH = "/credentials";
    private static final String TOKEN_SERVICE = "sts";
    private static final String KEY_SERVICE = "kms";
    private static final String SCALING_SERVICE = "application-autoscaling";

    private final AccessGate access;
    private final Dispatcher dispatcher;

    HttpAccessAdapter(AccessGate access, Dispatcher dispatcher) {
        this.access = access;
        this.dispatcher = dispatcher;
    }

    /** Null for a request that names no operation, whose response does not depend on its sender. */
    AccessGate.AccessCheck begin(HttpServerRequest request) {
        String target = request.method() == HttpMethod.POST && !isLogin(request)
                ? request.getHeader(ApiExchanges.TARGET)
                : null;
        Operations.Entry entry = dispatcher.find(target);
        if (entry == null) {
            return target != null && MultiRegionEndpoint.isKeyLookup(request)
                    ? access.begin(
                            () -> head(request), unknownPeer(request), KEY_SERVICE, MultiRegionEndpoint.DESCRIBE_KEY)
                    : null;
        }
        String service = target.startsWith(ApiModel.SCALING) ? SCALING_SERVICE : Authentication.DYNAMODB;
        return access.begin(() -> head(request), unknownPeer(request), service, entry.name());
    }

    /**
     * Handles a request for credentials or for the caller's identity. Throws a throttling error after too many
     * failures.
     *
     * @param form the body
     */
    CompletionStage<CredentialEndpoint.Response> logIn(HttpServerRequest request, byte[] form, String requestId) {
        CredentialEndpoint logins = access.logins();
        if (request.method() == HttpMethod.GET) {
            String token = request.getHeader(HttpHeaders.AUTHORIZATION);
            return access.logIn(
                    () -> head(request),
                    unknownPeer(request),
                    LOGIN,
                    requestId,
                    () -> logins.respondToContainer(token));
        }
        Matcher action = ACTION.matcher(new String(form, StandardCharsets.ISO_8859_1));
        return access.logIn(
                () -> head(request),
                unknownPeer(request),
                action.find() ? action.group(1) : LOGIN,
                requestId,
                () -> logins.respond(
                        form,
                        () -> signer(request, form),
                        request.getHeader(CredentialEndpoint.SECURITY_TOKEN),
                        requestId));
    }

    /** The signer of a credential request. Those that present a ServiceAccount token are unsigned. */
    private Caller signer(HttpServerRequest request, byte[] received) {
        return access.begin(() -> head(request), unknownPeer(request), TOKEN_SERVICE, LOGIN)
                .authenticate(received);
    }

    /** Whether the request asks for credentials or for the caller's identity. */
    boolean isLogin(HttpServerRequest request) {
        if (access.logins() == null) {
            return false;
        }
        if (request.method() == HttpMethod.GET) {
            return CONTAINERS_PATH.equals(request.path());
        }
        String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
        return request.method() == HttpMethod.POST
                && type != null
                && type.regionMatches(true, 0, FORM, 0, FORM.length());
    }

    private static Caller unknownPeer(HttpServerRequest request) {
        String address =
                request.remoteAddress() == null ? null : request.remoteAddress().hostAddress();
        return new Caller(Principal.Anonymous.INSTANCE, host(request), address, request.isSSL());
    }

    /** The address that the client uses for this node. */
    static String host(HttpServerRequest request) {
        return request.authority() == null ? "localhost" : request.authority().toString();
    }

    private static RequestHead head(HttpServerRequest request) {
        RequestHead head = new RequestHead(request.method().name(), request.uri()).secure(request.isSSL());
        request.headers().forEach(head::add);
        return head;
    }
}
