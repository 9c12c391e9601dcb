package dev.tepui.storage.api.access;

import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.api.access.signature.Scope;
import dev.tepui.storage.api.access.signature.Signatures;
import dev.tepui.storage.api.access.signature.Signatures.Signed;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Signs requests to {@code /} as SDKs do.
 *
 * @param token the session token; null if there is none
 */
public record TestSigner(String accessKeyId, String secret, String token) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int DAY_CHARACTERS = 8;

    /**
     * The headers that a request needs in addition to the standard HTTP ones.
     *
     * @param host the request's host, including the port
     * @param target the operation; null for the token service
     */
    public Map<String, String> headers(Instant now, String host, String service, String target, String body) {
        return headersWith(now, host, service, target == null ? Map.of() : Map.of("x-amz-target", target), body);
    }

    /** The same for any headers to sign, by lower-case name. */
    public Map<String, String> headersWith(
            Instant now, String host, String service, Map<String, String> signed, String body) {
        String time = TIME.format(now);
        Map<String, String> headers = new TreeMap<>(Map.of("x-amz-date", time));
        headers.putAll(signed);
        if (token != null) {
            headers.put("x-amz-security-token", token);
        }
        RequestHead head = new RequestHead("POST", "/").add("host", host);
        headers.forEach(head::add);
        List<String> names = new ArrayList<>(List.of("host"));
        names.addAll(headers.keySet());
        Scope scope = new Scope(time.substring(0, DAY_CHARACTERS), "eu-west-1", service);
        String hash = Signatures.hash(body.getBytes(StandardCharsets.UTF_8));
        String signature = new Signatures()
                .compute(head, new Signed(names, time, scope), hash, secret)
                .signature();
        headers.put(
                "Authorization",
                Signatures.ALGORITHM + " Credential=" + accessKeyId + "/" + scope + ", SignedHeaders="
                        + String.join(";", names) + ", Signature=" + signature);
        return headers;
    }
}
