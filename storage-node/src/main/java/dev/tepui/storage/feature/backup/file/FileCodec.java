package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.objectstore.ObjectStoreException;
import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.zstd.ZstdJavaCompressor;
import io.airlift.compress.v3.zstd.ZstdJavaDecompressor;
import java.util.Arrays;

/**
 * Encodes and decodes the envelope of every archive object: {@code 01 · name · length of the content varint · content
 * as a Zstandard frame · CRC-32C 4 of all before}. The name includes the archive's path, so an object that was moved or
 * mixed up is rejected. Objects stay in the object store for years: never change this layout; a new layout needs a new
 * version.
 */
final class FileCodec {
    private static final int VERSION = 1;
    private static final int CHECKSUM_BYTES = 4;
    /** First byte of objects that a pool has encrypted. */
    private static final byte ENCRYPTED = (byte) 0xE2;

    /** Far above what any version has written. Prevents a corrupt length from exhausting memory. */
    private static final int CONTENT_MAX_BYTES = 64 << 20;

    private FileCodec() {}

    static byte[] encode(String name, BinaryWriter content) {
        ZstdJavaCompressor compressor = new ZstdJavaCompressor();
        byte[] header = new BinaryWriter(name.length() + 16)
                .putByte(VERSION)
                .putString(name)
                .putVarint(content.size())
                .toByteArray();
        int room = compressor.maxCompressedLength(content.size());
        byte[] out = Arrays.copyOf(header, header.length + room + CHECKSUM_BYTES);
        int end = header.length + compressor.compress(content.buffer(), 0, content.size(), out, header.length, room);
        byte[] checksum = new BinaryWriter(CHECKSUM_BYTES)
                .putInt(Digests.crc32c(out, end))
                .toByteArray();
        System.arraycopy(checksum, 0, out, end, CHECKSUM_BYTES);
        return Arrays.copyOf(out, end + CHECKSUM_BYTES);
    }

    /**
     * Returns the content of the named object.
     *
     * @throws ObjectStoreException if the object was written under another name or is corrupt
     */
    static BinaryReader decode(String name, byte[] object) {
        if (object.length > 0 && object[0] == ENCRYPTED) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.CREDENTIALS,
                    "cannot read " + name + ": it is encrypted, and this pool has no keys in spec.encryption",
                    null);
        }
        try {
            BinaryReader in = BinaryReader.ofChecksummed(object);
            int version = in.getByte();
            if (version != VERSION) {
                throw new EncodingException(
                        "it has format version " + version + ", which this release does not support");
            }
            String written = in.getString();
            if (!written.equals(name)) {
                throw new EncodingException("it was written under the name " + written);
            }
            long length = in.getVarint();
            if (length < 0 || length > CONTENT_MAX_BYTES) {
                throw new EncodingException("it declares the invalid length " + length);
            }
            byte[] content = new byte[(int) length];
            int start = in.position();
            int got = new ZstdJavaDecompressor().decompress(object, start, in.remaining(), content, 0, content.length);
            if (got != length) {
                throw new EncodingException("it holds " + got + " bytes instead of " + length);
            }
            return new BinaryReader(content);
        } catch (EncodingException | MalformedInputException e) {
            throw damaged(name, e);
        }
    }

    /** Creates the exception for an unusable object. */
    static ObjectStoreException damaged(String name, RuntimeException cause) {
        return new ObjectStoreException(
                ObjectStoreException.Kind.DAMAGED, "cannot use " + name + ": " + cause.getMessage(), cause);
    }
}
