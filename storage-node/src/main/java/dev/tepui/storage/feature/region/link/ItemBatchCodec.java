package dev.tepui.storage.feature.region.link;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.ZstdBlock;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;

/**
 * The wire format of a batch of items that is replicated to another region.
 *
 * <pre>
 * batch    version 01 · length of the content varint · content as a Zstandard frame
 * content  table · its ID in the target region · items varint · item …
 * item     key · whether it exists · if so, its value encoding · milliseconds varint · counter varint · region
 * </pre>
 *
 * Keys, items and strings are length-prefixed. Regions with different releases read this format, so never change it; a
 * new layout needs a new version, which is sent only to regions that support it.
 */
final class ItemBatchCodec {
    private static final int VERSION = 1;

    /** Several times the size of a real batch; see {@code RegionConsumer}. */
    static final int CONTENT_MAX_BYTES = 16 << 20;

    /** Far more than a region sends in one message. As objects, small items take thirty times their encoded size. */
    static final int ITEMS_MAX = 100_000;

    /** No valid item has a longer encoding: a list of sets of one empty string takes three bytes for each one. */
    private static final int ITEM_MAX_BYTES = 3 * ItemSize.ITEM_MAX_BYTES + 1024;

    private ItemBatchCodec() {}

    static byte[] encode(ItemBatch batch) {
        return ZstdBlock.put(new BinaryWriter(256).putByte(VERSION), content(batch))
                .toByteArray();
    }

    static BinaryWriter content(ItemBatch batch) {
        BinaryWriter out = new BinaryWriter(64 * 1024)
                .putString(batch.table())
                .putString(batch.tableId())
                .putVarint(batch.items().size());
        for (RegionalItem item : batch.items()) {
            out.putBytes(item.key().array())
                    .putOptional(item.item())
                    .putVarint(item.stamp().millis())
                    .putVarint(item.stamp().counter())
                    .putString(item.stamp().region());
        }
        return out;
    }

    /** Decodes a batch. Throws EncodingException with a human-readable message if this release cannot read it. */
    static ItemBatch decode(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("this release does not support item batches of version " + version);
        }
        BinaryReader unpacked = ZstdBlock.get(in, CONTENT_MAX_BYTES);
        ItemBatch batch = new ItemBatch(
                unpacked.getString(), unpacked.getString(), unpacked.getList(ITEMS_MAX, ItemBatchCodec::item));
        unpacked.expectEnd();
        return batch;
    }

    private static RegionalItem item(BinaryReader in) {
        RegionalItem item = new RegionalItem(new Bytes(in.getBytes()), in.getOptional(), stamp(in));
        if (item.item() != null && item.item().array().length > ITEM_MAX_BYTES) {
            throw new EncodingException(ItemSize.TOO_LARGE);
        }
        return item;
    }

    private static VersionTimestamp stamp(BinaryReader in) {
        long millis = in.getVarint();
        long counter = in.getVarint();
        if (millis < 0 || counter < 0 || counter > Integer.MAX_VALUE) {
            throw new EncodingException("invalid version timestamp: millis=" + millis + " counter=" + counter);
        }
        return new VersionTimestamp(millis, (int) counter, in.getString());
    }
}
