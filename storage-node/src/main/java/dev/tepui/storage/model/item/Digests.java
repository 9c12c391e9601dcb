package dev.tepui.storage.model.item;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32C;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Hashes and checksums that every JVM supports. */
public final class Digests {
    /** Only ever cloned, which is several times cheaper than looking up the algorithm. */
    private static final MessageDigest SHA_256 = digest("SHA-256");

    private Digests() {}

    /** Returns a new SHA-256 digest. */
    public static MessageDigest sha256() {
        try {
            return (MessageDigest) SHA_256.clone();
        } catch (CloneNotSupportedException impossible) {
            throw new IllegalStateException("cannot clone the JVM's SHA-256", impossible);
        }
    }

    /** Returns the SHA-256 hash of a text in UTF-8, followed by further bytes. */
    public static byte[] sha256(String text, byte... suffix) {
        MessageDigest digest = sha256();
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        return digest.digest(suffix);
    }

    public static byte[] md5(byte[] content) {
        return digest("MD5").digest(content);
    }

    /** Returns the CRC-32C of the first {@code length} bytes. */
    public static int crc32c(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(algorithm + " is unavailable", impossible);
        }
    }

    /** Returns the HMAC-SHA256 of some bytes. The key must not be empty. */
    public static byte[] hmacSha256(byte[] key, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            for (byte[] part : parts) {
                mac.update(part);
            }
            return mac.doFinal();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("the JVM does not support HMAC with SHA-256", impossible);
        }
    }
}
