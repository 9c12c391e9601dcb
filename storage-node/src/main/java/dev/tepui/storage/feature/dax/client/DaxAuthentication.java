package dev.tepui.storage.feature.dax.client;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.Authentication;
import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.api.access.signature.Signatures;
import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.model.identity.Caller;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Passes the requests of a DAX connection to the {@link AccessGate}. The client signs an empty request before its first
 * request and again every few minutes, and learns the result only with its next request. Not thread-safe.
 */
public final class DaxAuthentication {
    /** The host names that clients sign for. Most use the first; the Go client uses the second. */
    private static final List<String> HOSTS = List.of("dax.amazonaws.com", "https://dax.amazonaws.com");

    private static final List<String> SIGNED_HEADERS = List.of("host", "x-amz-date");
    private static final String HASH_OF_NOTHING = Signatures.hash(new byte[0]);

    /** Algorithm, time, scope, and the hash of the request. */
    private static final int SIGNED_LINES = 4;

    private final AccessGate access;
    private final Caller unknownPeer;
    private RequestHead head = new RequestHead("POST", "/");
    private Authentication authentication;

    /** @param unknownPeer the caller, as far as the new connection identifies it */
    public DaxAuthentication(AccessGate access, Caller unknownPeer) {
        this.access = access;
        this.unknownPeer = unknownPeer;
        this.authentication = access.connection();
    }

    /**
     * Records the client's credentials, which replace all earlier ones.
     *
     * @param arguments the access key ID, the signature, the string to sign, the session token or null, and the
     *     client's name or null
     * @throws CborException if the arguments are malformed
     */
    public void claim(List<Object> arguments) {
        if (!(arguments.get(0) instanceof String key)
                || !(arguments.get(1) instanceof String signature)
                || !(arguments.get(2) instanceof byte[] signed)) {
            throw new CborException("an authorization must have an access key, a signature and a string to sign");
        }
        String[] lines = new String(signed, StandardCharsets.ISO_8859_1).split("\n", -1);
        if (lines.length != SIGNED_LINES) {
            throw new CborException("the string to sign must have " + SIGNED_LINES + " lines, not " + lines.length);
        }
        RequestHead claimed = head(HOSTS.getFirst(), lines[1]);
        for (String host : HOSTS) {
            RequestHead other = head(host, lines[1]);
            if (Signatures.hash(other, SIGNED_HEADERS, HASH_OF_NOTHING).equals(lines[3])) {
                claimed = other;
            }
        }
        claimed.add(
                "authorization",
                lines[0] + " Credential=" + key + "/" + lines[2] + ", SignedHeaders=" + String.join(";", SIGNED_HEADERS)
                        + ", Signature=" + signature);
        addText(claimed, "x-amz-security-token", arguments.get(3));
        addText(claimed, "user-agent", arguments.get(4));
        head = claimed;
        authentication = access.connection();
    }

    private RequestHead head(String host, String time) {
        return new RequestHead("POST", "/")
                .arrived(access.epochMillis())
                .add("host", host)
                .add("x-amz-date", time);
    }

    private static void addText(RequestHead head, String name, Object valueOrNull) {
        if (valueOrNull instanceof String value) {
            if (!value.isEmpty()) {
                head.add(name, value);
            }
        } else if (valueOrNull != null) {
            throw new CborException("the " + name + " of an authorization must be a string");
        }
    }

    /**
     * Begins the access check of the next request. The request's own bytes are not signed, so the check ignores any
     * body.
     *
     * @param operation the operation name, for reports of denied requests
     */
    public AccessGate.AccessCheck beginAccessCheck(String operation) {
        return access.begin(authentication, () -> head, unknownPeer, Authentication.DAX, operation);
    }
}
