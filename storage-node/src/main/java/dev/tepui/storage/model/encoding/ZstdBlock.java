package dev.tepui.storage.model.encoding;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;

/** Compressed content that ends a value: its length as a varint, then the content as a Zstandard frame. */
public final class ZstdBlock {
    private ZstdBlock() {}

    public static BinaryWriter put(BinaryWriter out, BinaryWriter content) {
        return put(out, content, Zstd.defaultCompressionLevel());
    }

    /** A lower level is faster. */
    public static BinaryWriter put(BinaryWriter out, BinaryWriter content, int level) {
        byte[] frame = new byte[(int) Zstd.compressBound(content.size())];
        long length = Zstd.compressByteArray(frame, 0, frame.length, content.buffer(), 0, content.size(), level);
        return out.putVarint(content.size()).putRaw(frame, 0, (int) length);
    }

    /** Reads the rest of a value. Throws {@link EncodingException} if it is damaged or exceeds {@code maxBytes}. */
    public static BinaryReader get(BinaryReader in, int maxBytes) {
        long length = in.getVarint();
        if (length < 0 || length > maxBytes) {
            throw new EncodingException("the compressed content declares the invalid length " + length);
        }
        byte[] content = new byte[(int) length];
        try {
            long got = Zstd.decompress(content, in.getRaw(in.remaining()));
            if (got != length) {
                throw new EncodingException("the compressed content has " + got + " bytes instead of " + length);
            }
        } catch (ZstdException broken) {
            throw new EncodingException("cannot decompress the content: " + broken.getMessage());
        }
        return new BinaryReader(content);
    }
}
