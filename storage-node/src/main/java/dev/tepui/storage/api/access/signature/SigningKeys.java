package dev.tepui.storage.api.access.signature;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Derives signing keys and caches them, because each is valid for a whole day. Thread-safe. */
final class SigningKeys {
    /** Each session has its own key. Beyond this limit, some keys are derived again, which takes microseconds. */
    private static final int KEPT_MAX = 4_096;

    private static final String ALGORITHM = "HmacSHA256";

    /** The cache key. Includes the secret, so that a changed secret gets a new entry. */
    private record Origin(String secret, Scope scope) {
        @Override
        public String toString() {
            return "Origin[" + scope + "]";
        }
    }

    /** Initialized prototypes that are only cloned: cloning takes half as long as creating a new one. */
    private final Cache<Origin, Mac> keys =
            Caffeine.newBuilder().maximumSize(KEPT_MAX).executor(Runnable::run).build();

    /** The HMAC of a text with the signing key for a secret and scope. */
    byte[] sign(String secret, Scope scope, String text) {
        Mac mac = keys.get(new Origin(secret, scope), SigningKeys::derive);
        try {
            return hmac((Mac) mac.clone(), text);
        } catch (CloneNotSupportedException impossible) {
            throw new IllegalStateException("cannot clone the JVM's HMAC", impossible);
        }
    }

    private static Mac derive(Origin origin) {
        Scope scope = origin.scope();
        byte[] key = ("AWS4" + origin.secret()).getBytes(StandardCharsets.UTF_8);
        for (String part : new String[] {scope.day(), scope.region(), scope.service(), Scope.TERMINATOR}) {
            key = hmac(mac(key), part);
        }
        return mac(key);
    }

    private static byte[] hmac(Mac mac, String text) {
        return mac.doFinal(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static Mac mac(byte[] key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac;
        } catch (NoSuchAlgorithmException | InvalidKeyException impossible) {
            throw new IllegalStateException("HMAC-SHA-256 is unavailable", impossible);
        }
    }
}
