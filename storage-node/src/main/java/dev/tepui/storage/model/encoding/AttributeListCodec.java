package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.catalogue.AttributeList;

/**
 * The binary format of attribute lists in the catalogue and the log: 01 · count varint · names. Never change; a new
 * layout needs a new version.
 */
public final class AttributeListCodec {
    private static final int VERSION = 1;

    private AttributeListCodec() {}

    /** Appends a list. */
    public static BinaryWriter put(BinaryWriter out, AttributeList list) {
        out.putByte(VERSION).putStrings(list.names());
        return out;
    }

    /** The inverse of {@link #put}. */
    public static AttributeList get(BinaryReader in) {
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("attribute list of unknown version " + version);
        }
        return new AttributeList(in.getList(BinaryReader::getString));
    }
}
