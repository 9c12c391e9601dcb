package dev.tepui.storage.feature.clone;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.item.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;

/**
 * The permission to read an archive up to a recovery point. Its token is signed with the pool's admin token, so members
 * store nothing. It is the Base64 of: archive · recovery point varint · expiry varint · HMAC-SHA256 32.
 */
record ArchiveGrant(Archive archive, long atMillis, long expiresMillis) {
    private static final int SIGNATURE_BYTES = 32;

    /** The layout is left out, because the token is a header and the reader has it already. */
    String token(String secret) {
        Archive small = new Archive(archive.pool(), archive.table(), archive.name(), 1).endingAt(archive.ends());
        BinaryWriter out = BackupCodec.put(new BinaryWriter(256), small)
                .putVarint(atMillis)
                .putVarint(expiresMillis);
        return Base64.getEncoder()
                .encodeToString(out.putRaw(sign(out.toByteArray(), secret)).toByteArray());
    }

    /**
     * Returns the grant of a token, or null if it is forged or has expired.
     *
     * @throws IllegalArgumentException if the token is not Base64
     */
    static ArchiveGrant verify(String token, String secret, long nowMillis) {
        byte[] bytes = Base64.getDecoder().decode(token);
        byte[] content = Arrays.copyOf(bytes, Math.max(0, bytes.length - SIGNATURE_BYTES));
        if (!MessageDigest.isEqual(sign(content, secret), Arrays.copyOfRange(bytes, content.length, bytes.length))) {
            return null;
        }
        BinaryReader in = new BinaryReader(content);
        ArchiveGrant grant = new ArchiveGrant(BackupCodec.getArchive(in), in.getVarint(), in.getVarint());
        return nowMillis < grant.expiresMillis ? grant : null;
    }

    private static byte[] sign(byte[] content, String secret) {
        return Digests.hmacSha256(("archive grant " + secret).getBytes(StandardCharsets.UTF_8), content);
    }
}
