package dev.tepui.storage.api.access;

import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.model.identity.Principal;
import java.util.HashMap;
import java.util.Map;

/**
 * The parsed, unverified Authorization header of a signed request.
 *
 * @param algorithm the header's first token
 * @param parameters the parameters by name
 */
record AuthorizationHeader(String algorithm, Map<String, String> parameters) {
    static final String CREDENTIAL = "Credential";
    static final String SIGNED_HEADERS = "SignedHeaders";
    static final String SIGNATURE = "Signature";

    private static final int KEY_ID_MAX_CHARACTERS = 128;

    /** Null if the header is missing or uses another scheme. */
    static AuthorizationHeader of(RequestHead head) {
        String text = head.header("authorization");
        if (text == null || !text.startsWith("AWS4-")) {
            return null;
        }
        int space = text.indexOf(' ');
        Map<String, String> parameters = HashMap.newHashMap(3);
        int begin = space < 0 ? text.length() : space;
        while (begin < text.length()) {
            int comma = text.indexOf(',', begin);
            int end = comma < 0 ? text.length() : comma;
            int equals = text.indexOf('=', begin);
            if (equals > begin && equals < end) {
                parameters.putIfAbsent(
                        text.substring(begin, equals).trim(),
                        text.substring(equals + 1, end).trim());
            }
            begin = end + 1;
        }
        return new AuthorizationHeader(space < 0 ? text : text.substring(0, space), parameters);
    }

    /** A parameter's value; null if it is missing. */
    String get(String name) {
        String value = parameters.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    /** The access key ID that a request specifies; null if it is missing or malformed. */
    static String accessKeyId(RequestHead head) {
        AuthorizationHeader header = of(head);
        return header == null ? null : header.accessKeyId();
    }

    /** The region for which a request claims to be signed; null if it is missing. */
    static String region(RequestHead head) {
        AuthorizationHeader header = of(head);
        String credential = header == null ? null : header.get(CREDENTIAL);
        String[] parts = credential == null ? new String[0] : credential.split("/");
        return parts.length > 2 ? parts[2] : null;
    }

    /** Whether a request claims to belong to a read-only session. */
    static boolean isOfReadOnlySession(RequestHead head) {
        String text = head.header("authorization");
        return text != null && text.contains(Principal.READ_ONLY_KEY);
    }

    private String accessKeyId() {
        String credential = get(CREDENTIAL);
        int end = credential == null ? -1 : credential.indexOf('/');
        boolean isId = end > 0
                && end <= KEY_ID_MAX_CHARACTERS
                && credential.chars().limit(end).allMatch(c -> c > ' ' && c < 127);
        return isId ? credential.substring(0, end) : null;
    }

    /** Omits the signature. */
    @Override
    public String toString() {
        return "AuthorizationHeader[" + accessKeyId() + "]";
    }
}
