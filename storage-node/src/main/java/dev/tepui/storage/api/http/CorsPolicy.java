package dev.tepui.storage.api.http;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.http.AllowedOrigins;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/**
 * Decides which web pages may use the API, and adds the CORS headers. If authentication is required, any page that has
 * credentials may use it, as with DynamoDB. Otherwise the browser's access to the port would be the only credential.
 */
record CorsPolicy(AccessGate access, AllowedOrigins origins) {
    private static final String PREFLIGHT_CACHED_SECONDS = "172800";

    /** The response headers that web pages can read. */
    private static final CharSequence EXPOSED =
            HttpHeaders.createOptimized("x-amzn-RequestId,x-amzn-ErrorType,x-amzn-ErrorMessage,Date");

    /** Returns the denial of a request, or null after it has added the headers that the request's sender needs. */
    ApiError apply(HttpServerRequest request) {
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        if (origin == null) {
            return null;
        }
        if (!access.requiresAuthentication() && !origins.allows(origin)) {
            return ApiError.of(
                    ApiError.Type.ACCESS_DENIED,
                    "The request comes from a web page that is not on localhost, and this server does not require"
                            + " authentication. Set the pool's spec.authentication to Required, or start tepui serve"
                            + " with --allow-origin");
        }
        request.response()
                .putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, "*")
                .putHeader(HttpHeaders.ACCESS_CONTROL_EXPOSE_HEADERS, EXPOSED);
        return null;
    }

    /** Adds the headers of the response to an allowed preflight request. */
    static void addPreflightHeaders(HttpServerRequest request) {
        HttpServerResponse response = request.response();
        String headers = request.getHeader(HttpHeaders.ACCESS_CONTROL_REQUEST_HEADERS);
        if (headers != null) {
            response.putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_HEADERS, headers);
        }
        String method = request.getHeader(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD);
        if (method != null) {
            response.putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_METHODS, method);
        }
        response.putHeader(HttpHeaders.ACCESS_CONTROL_MAX_AGE, PREFLIGHT_CACHED_SECONDS);
    }
}
