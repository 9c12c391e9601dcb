package dev.tepui.storage.api.access.signature;

import dev.tepui.storage.model.item.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;

/** Computes the expected Signature Version 4 of requests. Thread-safe. */
public final class Signatures {
    /** The only supported algorithm. */
    public static final String ALGORITHM = "AWS4-HMAC-SHA256";

    private static final HexFormat HEX = HexFormat.of();

    /**
     * What the sender of a request claims to have signed.
     *
     * @param headers the lower-case header names, in the sender's order
     * @param time formatted as {@code 20261224T050000Z}
     */
    public record Signed(List<String> headers, String time, Scope scope) {}

    /**
     * A signature and its intermediate values. They are not secret, but may contain the request's headers.
     *
     * @param signature the signature in hex
     */
    public record Computed(String signature, String canonicalRequest, String stringToSign) {
        /** Whether {@code given} equals this signature. Compares in constant time. */
        public boolean matches(String given) {
            return MessageDigest.isEqual(
                    signature.getBytes(StandardCharsets.ISO_8859_1), given.getBytes(StandardCharsets.ISO_8859_1));
        }

        @Override
        public String toString() {
            return "Computed[]";
        }
    }

    private final SigningKeys keys = new SigningKeys();

    /** The SHA-256 of a body as it was received, in hex. */
    public static String hash(byte[] body) {
        return HEX.formatHex(Digests.sha256().digest(body));
    }

    /** The SHA-256 of the canonical request in hex, which is the last line of the string to sign. */
    public static String hash(RequestHead head, List<String> signedHeaders, String bodyHash) {
        return hash(CanonicalRequest.of(head, signedHeaders, bodyHash).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Computes the signature of a request with {@code secret}. */
    public Computed compute(RequestHead head, Signed signed, String bodyHash, String secret) {
        String canonical = CanonicalRequest.of(head, signed.headers(), bodyHash);
        String text = ALGORITHM + "\n" + signed.time() + "\n" + signed.scope() + "\n"
                + hash(canonical.getBytes(StandardCharsets.ISO_8859_1));
        return new Computed(HEX.formatHex(keys.sign(secret, signed.scope(), text)), canonical, text);
    }
}
