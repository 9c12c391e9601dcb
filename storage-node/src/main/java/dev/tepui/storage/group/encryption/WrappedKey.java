package dev.tepui.storage.group.encryption;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A data key wrapped with each of the pool's keys, so that any of them can unwrap it. On disk and in the object store,
 * never change:
 *
 * <pre>
 * 01 · count varint · (number of the pool's key varint · its fingerprint 8 · nonce 12 · encrypted key 48) … · CRC-32C 4
 * </pre>
 */
record WrappedKey(List<Copy> copies) {
    private static final int VERSION = 1;

    /** The key wrapped with one of the pool's keys. */
    record Copy(int number, String fingerprint, byte[] nonce, byte[] sealed) {
        @Override
        public String toString() {
            return PoolKey.name(number) + " (" + fingerprint + ")";
        }
    }

    /** Wraps a key. {@code name} is its purpose, and it cannot be unwrapped under another name. */
    static WrappedKey wrap(byte[] secret, String name, PoolKeys keys) {
        return new WrappedKey(keys.keys().stream()
                .map(key -> {
                    byte[] nonce = DataKey.random(Aes.NONCE_BYTES);
                    byte[] sealed = new byte[secret.length + Aes.TAG_BYTES];
                    Aes.encrypt(key.wrapping(), nonce, Aes.purpose(name), Aes.Slice.of(secret), Aes.Slice.of(sealed));
                    return new Copy(key.number(), key.fingerprint(), nonce, sealed);
                })
                .toList());
    }

    /**
     * Returns the unwrapped key.
     *
     * @throws PoolKeyException if none of {@code keys} can unwrap it
     * @throws EncodingException if it is corrupt
     */
    byte[] unwrap(String name, PoolKeys keys) {
        for (Copy copy : copies) {
            PoolKey key = keys.withFingerprint(copy.fingerprint()).orElse(null);
            if (key != null) {
                byte[] secret =
                        Aes.decrypt(key.wrapping(), copy.nonce(), Aes.purpose(name), Aes.Slice.of(copy.sealed()));
                if (secret == null) {
                    throw new EncodingException("the key for " + name + " is damaged");
                }
                return secret;
            }
        }
        throw new PoolKeyException("it needs " + requiredKeys() + ", but was given " + keys);
    }

    /**
     * Returns this key with a member's copies, newest first, in place of its own. Copies that are newer than all that
     * the member knows are kept, and so are all copies of another pool's key. Old copies are not added again, because
     * the member may not know yet that their keys were removed.
     */
    WrappedKey with(WrappedKey members, boolean isOwn) {
        Copy newest = members.copies.getFirst();
        Set<String> known = members.fingerprints();
        Set<String> before = fingerprints();
        Stream<Copy> added = members.copies.stream()
                .filter(copy -> before.contains(copy.fingerprint()) || !before.contains(newest.fingerprint()));
        Stream<Copy> kept = copies.stream()
                .filter(copy -> !known.contains(copy.fingerprint()) && (!isOwn || copy.number() > newest.number()));
        return new WrappedKey(Stream.concat(added, kept).toList());
    }

    /** Returns this key with the copies of {@code other} that it lacks. */
    WrappedKey and(WrappedKey other) {
        Set<String> known = fingerprints();
        return new WrappedKey(Stream.concat(
                        copies.stream(), other.copies.stream().filter(copy -> !known.contains(copy.fingerprint())))
                .toList());
    }

    /** Returns the user-visible names of the pool keys that can unwrap it. */
    String requiredKeys() {
        return copies.stream().map(Copy::toString).collect(Collectors.joining(" or "));
    }

    Set<String> fingerprints() {
        return copies.stream().map(Copy::fingerprint).collect(Collectors.toUnmodifiableSet());
    }

    byte[] encode() {
        BinaryWriter out = new BinaryWriter(128).putByte(VERSION).putVarint(copies.size());
        for (Copy copy : copies) {
            out.putVarint(copy.number())
                    .putRaw(HexFormat.of().parseHex(copy.fingerprint()))
                    .putRaw(copy.nonce())
                    .putRaw(copy.sealed());
        }
        return out.putChecksum().toByteArray();
    }

    static WrappedKey decode(byte[] bytes) {
        BinaryReader in = BinaryReader.ofChecksummed(bytes);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("it has the unknown version " + version);
        }
        int count = in.getLength();
        List<Copy> copies = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            copies.add(new Copy(
                    (int) in.getVarint(),
                    HexFormat.of().formatHex(in.getRaw(PoolKey.FINGERPRINT_BYTES)),
                    in.getRaw(Aes.NONCE_BYTES),
                    in.getRaw(Aes.KEY_BYTES + Aes.TAG_BYTES)));
        }
        return new WrappedKey(List.copyOf(copies));
    }
}
