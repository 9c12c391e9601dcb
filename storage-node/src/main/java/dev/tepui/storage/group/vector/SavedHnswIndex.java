package dev.tepui.storage.group.vector;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;

/**
 * The file format of an HNSW index. It contains neither keys nor vectors. A change of the layout, of the
 * {@link RowFingerprints} or of the quantization requires a new version; files of other versions are discarded.
 *
 * <pre>
 * version 1 · width 2 · nodes 2 · fingerprint 8 … · links, see {@link HnswLinks#write} · CRC-32C 4
 * </pre>
 *
 * @param width the search width that passed the recall test
 * @param fingerprints the fingerprint of each node's row
 */
record SavedHnswIndex(int width, long[] fingerprints, HnswLinks links) {
    private static final int VERSION = 1;

    byte[] encode() {
        BinaryWriter out = new BinaryWriter(Long.BYTES * fingerprints.length + (int) links.heapBytes());
        out.putByte(VERSION).putShort(width).putShort(fingerprints.length);
        for (long fingerprint : fingerprints) {
            out.putLong(fingerprint);
        }
        links.write(out);
        return out.putChecksum().toByteArray();
    }

    /** Throws {@link EncodingException} if the content is damaged or has another version. */
    static SavedHnswIndex decode(byte[] content) {
        BinaryReader in = BinaryReader.ofChecksummed(content);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("unknown format version " + version);
        }
        int width = in.getShort();
        long[] fingerprints = new long[in.getShort()];
        for (int node = 0; node < fingerprints.length; node++) {
            fingerprints[node] = in.getLong();
        }
        HnswLinks links = HnswLinks.read(in, fingerprints.length);
        in.expectEnd();
        return new SavedHnswIndex(width, fingerprints, links);
    }
}
