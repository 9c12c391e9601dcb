package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.item.Numbers;
import dev.tepui.storage.model.item.SetOrder;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The binary format of items. It is lossless for every value and number and for the order of attributes and elements.
 * Strings are UTF-8, so an unpaired surrogate, which is not valid Unicode, becomes a question mark. The item's size is
 * stored at the front, so that pagination and statistics need not decode the item.
 *
 * <pre>
 * item    version 01 · size varint · attributes varint · (name · value) …
 * name    length varint · UTF-8
 * value   kind byte · content:
 *   1 S      length varint · UTF-8          2 N      number          3 B      length varint · bytes
 *   4 SS     count varint · strings         5 NS     numbers         6 BS     binaries
 *   7 M      count varint · (name · value)  8 L      count varint · values
 *   9 true   10 false   11 null
 * number  scale signed varint · length byte: 0, then the unscaled value as signed varint, when it fits 64 bits;
 *         otherwise that many bytes of it, two's complement, big endian
 * </pre>
 *
 * On disk and in the log: never change; a new layout takes a new version.
 */
public final class ItemCodec {
    private static final int VERSION = 1;
    private static final int S = 1;
    private static final int N = 2;
    private static final int B = 3;
    private static final int SS = 4;
    private static final int NS = 5;
    private static final int BS = 6;
    private static final int M = 7;
    private static final int L = 8;
    private static final int TRUE = 9;
    private static final int FALSE = 10;
    private static final int NULL = 11;

    /** Numbers outside these limits could take unbounded time and memory. */
    private static final int SCALE_MIN = -Numbers.EXPONENT_MAX;

    private static final int SCALE_MAX = Numbers.PRECISION_MAX - 1 - Numbers.EXPONENT_MIN;

    private ItemCodec() {}

    /** Encodes an item under the first rules. */
    public static byte[] encode(Item item) {
        return encode(item, ItemRules.FIRST);
    }

    /** Encodes an item. {@code rules} determine its size and the order of its set elements. */
    public static byte[] encode(Item item, ItemRules rules) {
        long size = ItemSize.of(item, rules);
        BinaryWriter out = new BinaryWriter((int) size + item.attributes().size() * 6 + 16);
        out.putByte(VERSION).putVarint(size);
        putEntries(out, item.attributes(), rules);
        return out.toByteArray();
    }

    /** The inverse of {@link #encode}. */
    public static Item decode(byte[] bytes) {
        BinaryReader in = openAttributes(bytes);
        Item item = new Item(new Decoder(in).entries(in.getLength(), 0));
        in.expectEnd();
        return item;
    }

    /** The item's size in bytes, read from the front. */
    public static long sizeBytes(byte[] bytes) {
        return open(bytes).getVarint();
    }

    /** Streams the item's contents to a visitor without building the item. Set elements are visited in order. */
    public static void visit(byte[] bytes, ItemVisitor visitor) {
        BinaryReader in = openAttributes(bytes);
        new Walk(bytes, in, visitor).item();
        in.expectEnd();
    }

    /**
     * Returns the number in a top-level attribute, or null if there is none. Skips other attributes without decoding
     * them.
     */
    public static BigDecimal number(byte[] bytes, String attribute) {
        return attribute(bytes, attribute) instanceof AttributeValue.N(var number) ? number : null;
    }

    /**
     * Returns the value of a top-level attribute, or null if there is none. Skips other attributes without decoding
     * them.
     */
    public static AttributeValue attribute(byte[] bytes, String attribute) {
        byte[] wanted = attribute.getBytes(StandardCharsets.UTF_8);
        BinaryReader in = openAttributes(bytes);
        for (int left = in.getLength(); left > 0; left--) {
            int length = in.getLength();
            int start = in.skip(length);
            if (Arrays.equals(bytes, start, start + length, wanted, 0, wanted.length)) {
                return getValue(in);
            }
            skipValue(in);
        }
        return null;
    }

    /** Counts an item's values at all levels, including the elements of sets, without decoding them. */
    public static int valueCount(byte[] bytes) {
        BinaryReader in = openAttributes(bytes);
        // The attributes have the layout of a map, which is neither a level nor a value.
        return skip(in, M, -1) - 1;
    }

    /** Returns a reader that is positioned at the number of attributes. */
    static BinaryReader openAttributes(byte[] bytes) {
        BinaryReader in = open(bytes);
        in.getVarint();
        return in;
    }

    static void skipValue(BinaryReader in) {
        skip(in, in.getByte(), 0);
    }

    /** Returns the number of skipped values. */
    private static int skip(BinaryReader in, int kind, int depth) {
        int values = 1;
        switch (kind) {
            case S, B -> in.skip(in.getLength());
            case N -> skipNumber(in);
            case SS, BS -> {
                for (int left = in.getLength(); left > 0; left--) {
                    in.skip(in.getLength());
                    values++;
                }
            }
            case NS -> {
                for (int left = in.getLength(); left > 0; left--) {
                    skipNumber(in);
                    values++;
                }
            }
            case M, L -> {
                int deeper = deeper(depth);
                for (int left = in.getLength(); left > 0; left--) {
                    if (kind == M) {
                        in.skip(in.getLength());
                    }
                    values += skip(in, in.getByte(), deeper);
                }
            }
            case TRUE, FALSE, NULL -> {}
            default -> throw unknown(kind);
        }
        return values;
    }

    private static void skipNumber(BinaryReader in) {
        in.getSigned();
        int length = in.getByte();
        if (length == 0) {
            in.getSigned();
        } else {
            in.skip(length);
        }
    }

    /** Reads what {@link #putValue} wrote. */
    public static AttributeValue getValue(BinaryReader in) {
        return new Decoder(in).value(0);
    }

    private static BinaryReader open(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("item of unknown version " + version);
        }
        return in;
    }

    private static void putEntries(BinaryWriter out, Map<String, AttributeValue> entries, ItemRules rules) {
        out.putVarint(entries.size());
        for (Map.Entry<String, AttributeValue> entry : entries.entrySet()) {
            out.putString(entry.getKey());
            putValue(out, entry.getValue(), rules);
        }
    }

    /** Appends one value as it appears inside an item, without reordering its sets. */
    public static void putValue(BinaryWriter out, AttributeValue value) {
        putValue(out, value, ItemRules.FIRST);
    }

    private static void putValue(BinaryWriter out, AttributeValue value, ItemRules rules) {
        boolean inOrder = rules != ItemRules.FIRST;
        switch (value) {
            case AttributeValue.S(var text) -> out.putByte(S).putString(text);
            case AttributeValue.N(var number) -> putNumber(out.putByte(N), number);
            case AttributeValue.B(var bytes) -> out.putByte(B).putBytes(bytes.array());
            case AttributeValue.SS(var texts) -> {
                out.putByte(SS).putVarint(texts.size());
                (inOrder ? SetOrder.ofStrings(texts) : texts).forEach(out::putString);
            }
            case AttributeValue.NS(var numbers) -> {
                out.putByte(NS).putVarint(numbers.size());
                (inOrder ? SetOrder.of(numbers) : numbers).forEach(number -> putNumber(out, number));
            }
            case AttributeValue.BS(var all) -> {
                out.putByte(BS).putVarint(all.size());
                (inOrder ? SetOrder.of(all) : all).forEach(bytes -> out.putBytes(bytes.array()));
            }
            case AttributeValue.M(var entries) -> putEntries(out.putByte(M), entries, rules);
            case AttributeValue.L(var values) -> {
                out.putByte(L).putList(values, element -> putValue(out, element, rules));
            }
            case AttributeValue.Bool(var bool) -> out.putByte(bool ? TRUE : FALSE);
            case AttributeValue.Null() -> out.putByte(NULL);
        }
    }

    private static void putNumber(BinaryWriter out, BigDecimal number) {
        out.putSigned(number.scale());
        BigInteger unscaled = number.unscaledValue();
        if (unscaled.bitLength() < Long.SIZE) {
            out.putByte(0).putSigned(unscaled.longValue());
        } else {
            byte[] bytes = unscaled.toByteArray();
            out.putByte(bytes.length).putRaw(bytes);
        }
    }

    private static BigDecimal number(BinaryReader in) {
        long wide = in.getSigned();
        if (wide < SCALE_MIN || wide > SCALE_MAX) {
            throw new EncodingException("number of scale " + wide);
        }
        int scale = (int) wide;
        int length = in.getByte();
        return length == 0
                ? BigDecimal.valueOf(in.getSigned(), scale)
                : new BigDecimal(new BigInteger(in.getRaw(length)), scale);
    }

    /** Damaged bytes must not exhaust the stack. */
    private static int deeper(int depth) {
        if (depth >= ItemSize.NESTING_MAX) {
            throw new EncodingException("values nested more than " + ItemSize.NESTING_MAX + " deep");
        }
        return depth + 1;
    }

    private static EncodingException unknown(int kind) {
        return new EncodingException("value of unknown kind " + kind);
    }

    /** Builds values with few objects. Small maps tend to repeat their names, so they share the strings. */
    private static final class Decoder {
        private static final int NAME_SLOTS = 64;

        private final BinaryReader in;

        /** Null until the first small map. */
        private String[] names;

        Decoder(BinaryReader in) {
            this.in = in;
        }

        Map<String, AttributeValue> entries(int count, int depth) {
            if (depth > 0 && count <= SmallMap.ENTRIES_MAX) {
                return SmallMap.read(count, this::sharedName, () -> value(depth));
            }
            Map<String, AttributeValue> entries = LinkedHashMap.newLinkedHashMap(count);
            for (int i = 0; i < count; i++) {
                entries.put(in.getString(), value(depth));
            }
            return entries;
        }

        private String sharedName() {
            if (names == null) {
                names = new String[NAME_SLOTS];
            }
            String name = in.getString();
            int slot = Math.floorMod(name.hashCode(), NAME_SLOTS);
            if (!name.equals(names[slot])) {
                names[slot] = name;
            }
            return names[slot];
        }

        AttributeValue value(int depth) {
            int kind = in.getByte();
            return switch (kind) {
                case S -> new AttributeValue.S(in.getString());
                case N -> new AttributeValue.N(number(in));
                case B -> new AttributeValue.B(new Bytes(in.getBytes()));
                case SS -> new AttributeValue.SS(in.getList(BinaryReader::getString));
                case NS -> new AttributeValue.NS(in.getList(ItemCodec::number));
                case BS -> new AttributeValue.BS(in.getList(source -> new Bytes(source.getBytes())));
                case M -> new AttributeValue.M(entries(in.getLength(), deeper(depth)));
                case L -> {
                    int inside = deeper(depth);
                    yield new AttributeValue.L(in.getList(source -> value(inside)));
                }
                case TRUE -> AttributeValue.Bool.TRUE;
                case FALSE -> AttributeValue.Bool.FALSE;
                case NULL -> AttributeValue.Null.INSTANCE;
                default -> throw unknown(kind);
            };
        }
    }

    /** The state of one visit. */
    private record Walk(byte[] bytes, BinaryReader in, ItemVisitor visitor) {
        void item() {
            int count = in.getLength();
            visitor.beginItem(count);
            entries(count, 0);
            visitor.endItem();
        }

        private void entries(int count, int depth) {
            for (int i = 0; i < count; i++) {
                int length = in.getLength();
                visitor.name(bytes, in.skip(length), length);
                value(depth);
            }
        }

        private void value(int depth) {
            int kind = in.getByte();
            switch (kind) {
                case S -> string();
                case N -> number();
                case B -> binary();
                case SS -> set(ItemVisitor.SetType.STRING);
                case NS -> set(ItemVisitor.SetType.NUMBER);
                case BS -> set(ItemVisitor.SetType.BINARY);
                case M -> {
                    int count = in.getLength();
                    visitor.beginMap(count);
                    entries(count, deeper(depth));
                    visitor.endMap();
                }
                case L -> list(deeper(depth));
                case TRUE -> visitor.bool(true);
                case FALSE -> visitor.bool(false);
                case NULL -> visitor.nil();
                default -> throw unknown(kind);
            }
        }

        private void list(int depth) {
            int count = in.getLength();
            visitor.beginList(count);
            for (int i = 0; i < count; i++) {
                value(depth);
            }
            visitor.endList();
        }

        /** Visits the elements in sorted order, regardless of their stored order. */
        private void set(ItemVisitor.SetType type) {
            if (type == ItemVisitor.SetType.NUMBER) {
                List<BigDecimal> numbers = in.getList(ItemCodec::number);
                visitor.beginSet(type, numbers.size());
                SetOrder.of(numbers).forEach(number -> visitor.number(Numbers.text(number)));
            } else {
                long[] members = members();
                visitor.beginSet(type, members.length);
                for (long member : members) {
                    if (type == ItemVisitor.SetType.STRING) {
                        visitor.string(bytes, (int) (member >>> Integer.SIZE), (int) member);
                    } else {
                        visitor.binary(bytes, (int) (member >>> Integer.SIZE), (int) member);
                    }
                }
            }
            visitor.endSet();
        }

        /** Returns a set's elements in sorted order, each as its offset (upper half) and length (lower half). */
        private long[] members() {
            long[] members = new long[in.getLength()];
            boolean inOrder = true;
            for (int i = 0; i < members.length; i++) {
                int length = in.getLength();
                members[i] = (long) in.skip(length) << Integer.SIZE | length;
                inOrder &= i == 0 || compare(members[i - 1], members[i]) <= 0;
            }
            return inOrder
                    ? members
                    : LongStream.of(members)
                            .boxed()
                            .sorted(this::compare)
                            .mapToLong(Long::longValue)
                            .toArray();
        }

        private int compare(long left, long right) {
            int one = (int) (left >>> Integer.SIZE);
            int other = (int) (right >>> Integer.SIZE);
            return Arrays.compareUnsigned(bytes, one, one + (int) left, bytes, other, other + (int) right);
        }

        private void string() {
            int length = in.getLength();
            visitor.string(bytes, in.skip(length), length);
        }

        private void binary() {
            int length = in.getLength();
            visitor.binary(bytes, in.skip(length), length);
        }

        private void number() {
            visitor.number(Numbers.text(ItemCodec.number(in)));
        }
    }
}
