package dev.tepui.storage.feature.region.link;

import dev.tepui.storage.pool.control.region.ForwardedRequest;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;

/** The encoding of a {@link ForwardedRequest} and of its response. */
final class ForwardedRequestJson {
    private static final String TARGET = "target";
    private static final String HEADERS = "headers";
    private static final String BODY = "body";
    private static final String SECURE = "secure";
    private static final String ERROR = "error";
    private static final String TEXT = "text";

    private ForwardedRequestJson() {}

    static byte[] encodeRequest(ForwardedRequest request) {
        return new JsonObject()
                .put(TARGET, request.target())
                .put(HEADERS, new JsonObject(new TreeMap<>(request.headers())))
                .put(BODY, request.body())
                .put(SECURE, request.secure())
                .toBuffer()
                .getBytes();
    }

    static ForwardedRequest decodeRequest(Buffer json) {
        return RegionJson.read(json, object -> {
            JsonObject all = object.getJsonObject(HEADERS);
            Map<String, String> headers = new TreeMap<>();
            all.fieldNames().forEach(name -> headers.put(name, RegionJson.text(all, name)));
            return new ForwardedRequest(
                    RegionJson.text(object, TARGET),
                    headers,
                    object.getBinary(BODY, new byte[0]),
                    object.getBoolean(SECURE, false));
        });
    }

    static byte[] encodeResponse(ForwardedRequest.Response response) {
        return new JsonObject()
                .put(ERROR, response.error())
                .put(TEXT, response.text())
                .toBuffer()
                .getBytes();
    }

    static ForwardedRequest.Response decodeResponse(Buffer json) {
        return RegionJson.read(
                json, object -> new ForwardedRequest.Response(object.getString(ERROR), object.getString(TEXT)));
    }
}
