package dev.tepui.storage.model.load;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.encoding.ZstdBlock;
import dev.tepui.storage.model.item.Bytes;
import java.util.Arrays;
import java.util.List;

/**
 * An item or index entry under its key in the store. Ordered by that key.
 *
 * <p>A list is packed as {@link ZstdBlock} of: number varint · (key · value)*, each with its length. In the log: never
 * change.
 *
 * @param key see {@link StoreLayout#item}
 * @param value in the value encoding
 */
public record SortedItem(Bytes key, Bytes value) implements Comparable<SortedItem> {

    /** The heap of the objects around an item, which for a tiny item is ten times its bytes. */
    private static final int OVERHEAD_BYTES = 150;

    /** Far above the size of a run. It only keeps damaged input from exhausting the heap. */
    private static final int UNPACKED_MAX_BYTES = 32 << 20;

    /** For items that are sent to every replica, and written to its log. */
    public static final int SMALL = 1;

    /** Compresses twice as fast, for items that stay on this member. */
    public static final int FAST = -7;

    /** An item of the table or index with that number. */
    public static SortedItem of(int number, KeyCodec.Key key, Bytes value) {
        return new SortedItem(new Bytes(StoreLayout.item(number, key.hash(), key.bytes())), value);
    }

    /** The number of its table or index. */
    public int number() {
        return new BinaryReader(key.array()).getInt();
    }

    /** Its hash and key. */
    public Bytes position() {
        return new Bytes(Arrays.copyOfRange(key.array(), StoreLayout.TABLE_BYTES, key.array().length));
    }

    /** The heap that it takes. */
    public int memoryBytes() {
        return OVERHEAD_BYTES + key.array().length + value.array().length;
    }

    @Override
    public int compareTo(SortedItem other) {
        return key.compareTo(other.key);
    }

    /** Encodes items, and compresses them at the level {@link #SMALL} or {@link #FAST}. */
    public static byte[] pack(List<SortedItem> items, int level) {
        int bytes = items.stream()
                .mapToInt(item -> item.key.array().length + item.value.array().length + 5)
                .sum();
        BinaryWriter content = new BinaryWriter(bytes + 32);
        content.putList(items, item -> content.putBytes(item.key.array()).putBytes(item.value.array()));
        return ZstdBlock.put(new BinaryWriter(16), content, level).toByteArray();
    }

    /** The inverse of {@link #pack}. */
    public static List<SortedItem> unpack(byte[] packed) {
        BinaryReader content = ZstdBlock.get(new BinaryReader(packed), UNPACKED_MAX_BYTES);
        List<SortedItem> items =
                content.getList(in -> new SortedItem(new Bytes(in.getBytes()), new Bytes(in.getBytes())));
        content.expectEnd();
        return items;
    }
}
