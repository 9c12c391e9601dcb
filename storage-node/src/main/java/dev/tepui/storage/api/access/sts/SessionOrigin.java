package dev.tepui.storage.api.access.sts;

import com.nimbusds.jose.util.Base64URL;
import dev.tepui.storage.api.access.signature.Signatures;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.identity.AccessSettings.StaticKey;
import java.util.List;

/**
 * The access key or ServiceAccount token that began a chain of sessions. Every session token of the chain ends with it.
 *
 * <pre>
 * kind 1 · for kind 1: access key ID · fingerprint
 *        · for kind 2: the parts of the token, decoded because clients send them with every request
 * </pre>
 */
sealed interface SessionOrigin {
    int OF_UNKNOWN = 0;
    int OF_KEY = 1;
    int OF_TOKEN = 2;

    /** Kubernetes' tokens have about 1,200 characters. A much longer one would overfill a request's headers. */
    int TOKEN_MAX_CHARACTERS = 3_000;

    /** The origin of a session whose token does not record one. */
    SessionOrigin UNKNOWN = new Unknown();

    /** See {@link #UNKNOWN}. */
    record Unknown() implements SessionOrigin {}

    /** An access key. The fingerprint changes if its ID is reused with another secret or ServiceAccount. */
    record Key(String id, String fingerprint) implements SessionOrigin {}

    /** A ServiceAccount token. */
    record Token(String text) implements SessionOrigin {
        @Override
        public String toString() {
            return "Token";
        }
    }

    static Key of(StaticKey key) {
        byte[] identity = new BinaryWriter(128)
                .putString(key.secret())
                .putString(key.account().id())
                .putOptionalString(key.namespace())
                .putOptionalString(key.serviceAccount())
                .toByteArray();
        return new Key(key.id(), Signatures.hash(identity));
    }

    /** The origin for a token that has passed {@link IdentityTokenVerifier#check}. */
    static SessionOrigin ofToken(String token) {
        return token.length() > TOKEN_MAX_CHARACTERS ? UNKNOWN : new Token(token.strip());
    }

    default BinaryWriter appendTo(BinaryWriter out) {
        return switch (this) {
            case Unknown _ -> out.putByte(OF_UNKNOWN);
            case Key(String id, String fingerprint) ->
                out.putByte(OF_KEY).putString(id).putString(fingerprint);
            case Token(String text) ->
                out.putByte(OF_TOKEN)
                        .putList(List.of(text.split("\\.")), part -> out.putBytes(new Base64URL(part).decode()));
        };
    }

    /** Reads the end of a session. Earlier releases write no origin, and later ones may write other kinds. */
    static SessionOrigin read(BinaryReader in) {
        return switch (in.remaining() == 0 ? OF_UNKNOWN : in.getByte()) {
            case OF_KEY -> new Key(in.getString(), in.getString());
            case OF_TOKEN ->
                new Token(String.join(
                        ".",
                        in.getList(part -> Base64URL.encode(part.getBytes()).toString())));
            default -> UNKNOWN;
        };
    }
}
