package dev.tepui.storage.api.http;

import dev.tepui.storage.api.http.ResponseSender.MediaType;
import dev.tepui.storage.wire.shape.ApiModel;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;

/** Determines the media types of API requests and their responses. */
final class MediaTypes {
    private static final String AMAZON_JSON = "application/x-amz-json-1.0";
    private static final String AMAZON_JSON_1_1 = "application/x-amz-json-1.1";

    private MediaTypes() {}

    /** The media type of the response: that of the request, if it is supported. */
    static MediaType ofResponse(HttpServerRequest request) {
        MediaType type = ofBody(request);
        return type == null ? MediaType.JSON : type;
    }

    /** The media type of a request's body, or null if it is unsupported. */
    static MediaType ofBody(HttpServerRequest request) {
        String header = request.getHeader(HttpHeaders.CONTENT_TYPE);
        if (header == null || header.equals(AMAZON_JSON)) {
            return header == null ? null : MediaType.AMAZON_JSON;
        }
        int end = header.indexOf(';');
        String type = (end < 0 ? header : header.substring(0, end)).trim().toLowerCase(Locale.ROOT);
        return switch (type) {
            case AMAZON_JSON -> MediaType.AMAZON_JSON;
            case AMAZON_JSON_1_1 ->
                isOfScaling(request) || MultiRegionEndpoint.isKeyLookup(request) ? MediaType.AMAZON_JSON_1_1 : null;
            case "application/json" -> MediaType.JSON;
            default -> null;
        };
    }

    private static boolean isOfScaling(HttpServerRequest request) {
        String target = request.getHeader(ApiExchanges.TARGET);
        return target != null && target.startsWith(ApiModel.SCALING);
    }
}
