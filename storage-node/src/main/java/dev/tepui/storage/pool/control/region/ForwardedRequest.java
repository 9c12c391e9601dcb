package dev.tepui.storage.pool.control.region;

import java.util.Map;

/**
 * A client's signed API request that one region forwards to the region for which it is signed. Everything that the
 * signature covers is unchanged, so that the receiving region authenticates the client itself.
 *
 * @param target path and query
 * @param headers by lower-case name; the values of a repeated header are joined by commas
 * @param secure whether the client used TLS
 */
public record ForwardedRequest(String target, Map<String, String> headers, byte[] body, boolean secure) {

    /**
     * The result of a forwarded request.
     *
     * @param error the name of the API's error type, such as ValidationException; null on success
     * @param text the JSON of the response, or the message of the error
     */
    public record Response(String error, String text) {}

    /** Omits the headers, which contain the signature. */
    @Override
    public String toString() {
        return "ForwardedRequest[" + target + "]";
    }
}
