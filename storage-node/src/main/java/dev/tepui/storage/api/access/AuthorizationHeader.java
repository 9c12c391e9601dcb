package dev.tepui.storage.api.access;

import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.model.identity.Principal;

/**
 * The parsed, unverified Authorization header of a signed request. A parameter that is missing or empty is null.
 *
 * @param algorithm the header's first token
 */
record AuthorizationHeader(String algorithm, String credential, String signedHeaders, String signature) {
    private static final int KEY_ID_MAX_CHARACTERS = 128;

    /** Null if the header is missing or uses another scheme. */
    static AuthorizationHeader of(RequestHead head) {
        String text = head.header("authorization");
        if (text == null || !text.startsWith("AWS4-")) {
            return null;
        }
        int space = text.indexOf(' ');
        return space < 0
                ? new AuthorizationHeader(text, null, null, null)
                : new AuthorizationHeader(
                        text.substring(0, space),
                        parameter(text, space, "Credential"),
                        parameter(text, space, "SignedHeaders"),
                        parameter(text, space, "Signature"));
    }

    /** The value of the first parameter with this name in the comma-separated list that starts at {@code from}. */
    private static String parameter(String text, int from, String name) {
        for (int begin = from, end; begin < text.length(); begin = end + 1) {
            int comma = text.indexOf(',', begin);
            end = comma < 0 ? text.length() : comma;
            int start = skipSpaces(text, begin);
            if (text.startsWith(name, start)) {
                int equals = skipSpaces(text, start + name.length());
                if (text.startsWith("=", equals)) {
                    String value = text.substring(equals + 1, end).trim();
                    return value.isEmpty() ? null : value;
                }
            }
        }
        return null;
    }

    private static int skipSpaces(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) <= ' ') {
            at++;
        }
        return at;
    }

    /** The access key ID that a request specifies; null if it is missing or malformed. */
    static String accessKeyId(RequestHead head) {
        AuthorizationHeader header = of(head);
        return header == null ? null : header.accessKeyId();
    }

    /** The region for which a request claims to be signed; null if it is missing. */
    static String region(RequestHead head) {
        AuthorizationHeader header = of(head);
        String credential = header == null ? null : header.credential;
        String[] parts = credential == null ? new String[0] : credential.split("/");
        return parts.length > 2 ? parts[2] : null;
    }

    /** Whether a request claims to belong to a read-only session. */
    static boolean isOfReadOnlySession(RequestHead head) {
        String text = head.header("authorization");
        return text != null && text.contains(Principal.READ_ONLY_KEY);
    }

    private String accessKeyId() {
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
