package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.ZstdBlock;
import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.objectstore.ObjectStoreException;

/**
 * Encodes and decodes the envelope of every archive object: {@code 01 · name · length of the content varint · content
 * as a Zstandard frame · CRC-32C 4 of all before}. The name includes the archive's path, so an object that was moved or
 * mixed up is rejected. Objects stay in the object store for years: never change this layout; a new layout needs a new
 * version.
 */
final class FileCodec {
    private static final int VERSION = 1;
    /** First byte of objects that a pool has encrypted. */
    private static final byte ENCRYPTED = (byte) 0xE2;

    /** Far above what any version has written. Prevents a corrupt length from exhausting memory. */
    private static final int CONTENT_MAX_BYTES = 64 << 20;

    private FileCodec() {}

    static byte[] encode(String name, BinaryWriter content) {
        BinaryWriter out = ZstdBlock.put(new BinaryWriter(256).putByte(VERSION).putString(name), content);
        return out.putInt(Digests.crc32c(out.buffer(), out.size())).toByteArray();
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
            return ZstdBlock.get(in, CONTENT_MAX_BYTES);
        } catch (EncodingException e) {
            throw damaged(name, e);
        }
    }

    /** Creates the exception for an unusable object. */
    static ObjectStoreException damaged(String name, RuntimeException cause) {
        return new ObjectStoreException(
                ObjectStoreException.Kind.DAMAGED, "cannot use " + name + ": " + cause.getMessage(), cause);
    }
}
