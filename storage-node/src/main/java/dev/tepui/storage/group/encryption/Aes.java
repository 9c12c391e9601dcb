package dev.tepui.storage.group.encryption;

import dev.tepui.storage.model.item.Digests;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** AES-256-GCM encryption and key derivation. Thread-safe. */
final class Aes {
    static final int KEY_BYTES = 32;
    static final int NONCE_BYTES = 12;
    static final int TAG_BYTES = 16;

    /** Cached per thread, because creating a cipher takes longer than encrypting an item. */
    private static final ThreadLocal<Cipher> CIPHERS = ThreadLocal.withInitial(Aes::cipher);

    /** A part of an array. */
    record Slice(byte[] array, int offset, int length) {
        static Slice of(byte[] array) {
            return new Slice(array, 0, array.length);
        }
    }

    private Aes() {}

    /** Derives a key for a purpose. The derived key reveals nothing about the secret. */
    static byte[] derive(byte[] secret, byte[] purpose) {
        return Digests.hmacSha256(secret, purpose);
    }

    static SecretKeySpec key(byte[] secret, byte[] purpose) {
        return new SecretKeySpec(derive(secret, purpose), "AES");
    }

    static byte[] purpose(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Writes the ciphertext and the tag to {@code out}.
     *
     * @param nonce must never be reused with the same key
     * @param context the associated data, which decryption also requires
     */
    static void encrypt(SecretKeySpec key, byte[] nonce, byte[] context, Slice plain, Slice out) {
        try {
            Cipher cipher = CIPHERS.get();
            cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(8 * TAG_BYTES, nonce));
            cipher.updateAAD(context);
            cipher.doFinal(plain.array(), plain.offset(), plain.length(), out.array(), out.offset());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM failed", e);
        }
    }

    /** Returns the plaintext; null if the ciphertext was modified, or the context or key differs. */
    static byte[] decrypt(SecretKeySpec key, byte[] nonce, byte[] context, Slice sealed) {
        try {
            Cipher cipher = CIPHERS.get();
            cipher.init(Cipher.DECRYPT_MODE, key, new GCMParameterSpec(8 * TAG_BYTES, nonce));
            cipher.updateAAD(context);
            return cipher.doFinal(sealed.array(), sealed.offset(), sealed.length());
        } catch (AEADBadTagException other) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM failed", e);
        }
    }

    private static Cipher cipher() {
        try {
            return Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("the JVM does not support AES-GCM", impossible);
        }
    }
}
