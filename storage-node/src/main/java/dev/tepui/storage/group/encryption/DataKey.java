package dev.tepui.storage.group.encryption;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.tepui.storage.group.store.StoreException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.spec.SecretKeySpec;

/**
 * A data encryption key for the values in one part of a member's files. An encrypted value has this layout:
 *
 * <pre>
 * E1 · start 10 · number 6 · AES-256-GCM of the value · tag 16                      on disk, never change
 * </pre>
 *
 * <p>A nonce is never reused with a key, even after older files have been restored. Values are encrypted not with this
 * key itself but with one derived from it and from <i>start</i>, random bytes that each process generates. Under the
 * derived key, values are numbered. A value's place, which is its key in the store, is authenticated with it, so values
 * cannot be swapped.
 *
 * <p>Plaintext values are recognizable: everything that Tepui writes starts with a small number, is text, or is too
 * short. Thread-safe.
 */
public final class DataKey {
    private static final byte MARK = (byte) 0xE1;
    private static final int START_BYTES = 10;
    private static final int NUMBER_BYTES = 6;
    private static final int HEADER_BYTES = 1 + START_BYTES + NUMBER_BYTES;

    /** The size that encryption adds to a value. */
    public static final int OVERHEAD_BYTES = HEADER_BYTES + Aes.TAG_BYTES;

    /**
     * Maximum number of cached derived keys of earlier processes. It is small because there may be a thousand tables.
     */
    private static final int EARLIER_MAX = 50;

    private static final byte[] ID = Aes.purpose("tepui: id");
    private static final int ID_BYTES = 16;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final String name;
    private final byte[] secret;
    private final byte[] start = random(START_BYTES);
    private final SecretKeySpec current;
    private final Cache<ByteBuffer, SecretKeySpec> earlier = Caffeine.newBuilder()
            .maximumSize(EARLIER_MAX)
            .executor(Runnable::run)
            .build();
    private final AtomicLong numbers = new AtomicLong();

    DataKey(String name, byte[] secret) {
        this.name = name;
        this.secret = secret;
        this.current = Aes.key(secret, start);
    }

    static byte[] random(int bytes) {
        byte[] result = new byte[bytes];
        RANDOM.nextBytes(result);
        return result;
    }

    byte[] secret() {
        return secret;
    }

    /** Returns an identifier that reveals nothing about the key. */
    public String id() {
        return HexFormat.of().formatHex(Aes.derive(secret, ID), 0, ID_BYTES);
    }

    /** How many values this process has encrypted with it. */
    long sealedCount() {
        return numbers.get();
    }

    /** Whether a value is an encrypted one. */
    public static boolean isSealed(byte[] value) {
        return value.length >= OVERHEAD_BYTES && value[0] == MARK;
    }

    /** Encrypts a value for storage at {@code place}. */
    public byte[] seal(byte[] place, byte[] value) {
        long number = numbers.incrementAndGet();
        byte[] sealed = new byte[value.length + OVERHEAD_BYTES];
        sealed[0] = MARK;
        System.arraycopy(start, 0, sealed, 1, START_BYTES);
        for (int i = HEADER_BYTES - 1; i > START_BYTES; i--) {
            sealed[i] = (byte) number;
            number >>>= 8;
        }
        if (number != 0) {
            throw new IllegalStateException("the key " + name + " has reached its usage limit");
        }
        Aes.encrypt(
                current,
                nonce(sealed),
                place,
                Aes.Slice.of(value),
                new Aes.Slice(sealed, HEADER_BYTES, value.length + Aes.TAG_BYTES));
        return sealed;
    }

    /**
     * Decrypts a value stored at {@code place}. A plaintext value is returned unchanged.
     *
     * @throws StoreException if the value is corrupt or was encrypted for another place
     */
    public byte[] open(byte[] place, byte[] value) {
        if (!isSealed(value)) {
            return value;
        }
        Aes.Slice content = new Aes.Slice(value, HEADER_BYTES, value.length - HEADER_BYTES);
        byte[] plain = Aes.decrypt(keyOf(value), nonce(value), place, content);
        if (plain == null) {
            throw new StoreException(
                    "an encrypted value is damaged, or was not written with the key for " + name, null);
        }
        return plain;
    }

    private SecretKeySpec keyOf(byte[] sealed) {
        if (Arrays.equals(sealed, 1, 1 + START_BYTES, start, 0, START_BYTES)) {
            return current;
        }
        ByteBuffer other = ByteBuffer.wrap(Arrays.copyOfRange(sealed, 1, 1 + START_BYTES));
        return earlier.get(other, bytes -> Aes.key(secret, bytes.array()));
    }

    private static byte[] nonce(byte[] sealed) {
        byte[] nonce = new byte[Aes.NONCE_BYTES];
        System.arraycopy(sealed, 1 + START_BYTES, nonce, Aes.NONCE_BYTES - NUMBER_BYTES, NUMBER_BYTES);
        return nonce;
    }

    /** Omits the key material. */
    @Override
    public String toString() {
        return "key for " + name;
    }
}
