package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.SortCondition;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.zip.CRC32C;

/**
 * Encodes the keys of one table or index so that unsigned byte order matches DynamoDB's order, and computes the hash
 * that distributes partition keys over the replication groups. The layouts are in {@link StoreLayout}. Immutable.
 *
 * <p>A key is a list of attributes: those of the partition key, which are hashed, then those of the sort key. Many
 * items may have the same key in an index, so the table's key attributes that the index key lacks are appended. Entries
 * with the same index key are therefore in table order.
 */
public final class KeyCodec {
    private static final int HASH_BYTES = 2;

    /** Source: DynamoDB's limits. */
    private static final int PARTITION_MAX_BYTES = 2_048;

    /**
     * Greater than every position, including that of a binary partition key of only FF bytes, which are encoded
     * unchanged.
     */
    private static final Bytes AFTER_ALL = afterAll();

    private final ToIntFunction<byte[]> placement;
    private final List<AttributeDefinition> attributes;
    private final int partitionAttributes;

    /**
     * Creates the codec of a key with the given attributes, in order.
     *
     * @param placement returns the hash of an encoded partition key
     * @param partitionAttributes how many leading attributes form the partition key
     */
    private KeyCodec(ToIntFunction<byte[]> placement, List<AttributeDefinition> attributes, int partitionAttributes) {
        this.placement = placement;
        this.attributes = List.copyOf(attributes);
        this.partitionAttributes = partitionAttributes;
    }

    /** The codec of a table's primary key. */
    public static KeyCodec of(Table table) {
        TableDefinition definition = table.definition();
        List<AttributeDefinition> attributes = definition.keySchema().stream()
                .map(element -> new AttributeDefinition(element.attribute(), definition.typeOf(element.attribute())))
                .toList();
        return new KeyCodec(seeded(table.hashSeed()), attributes, 1);
    }

    /** The codec of one of a table's global secondary indexes, or of its primary key if the name is null. */
    public static KeyCodec of(Table table, String indexOrNull) {
        return indexOrNull == null
                ? of(table)
                : ofGlobalIndex(table.consumers().indexes().find(indexOrNull).schema(table.definition()));
    }

    /** The codec of a local secondary index, whose partitions are co-located with those of its table. */
    public static KeyCodec ofLocalIndex(int hashSeed, IndexSchema schema) {
        return ofIndex(seeded(hashSeed), schema);
    }

    /** The codec of a local secondary index within one item collection, whose hash is already known. */
    public static KeyCodec ofItemCollection(int hash, IndexSchema schema) {
        return ofIndex(partition -> hash, schema);
    }

    /** The codec of a global secondary index, whose partitions are placed like those of a separate table. */
    public static KeyCodec ofGlobalIndex(IndexSchema schema) {
        return ofIndex(seeded(schema.number()), schema);
    }

    private static KeyCodec ofIndex(ToIntFunction<byte[]> placement, IndexSchema schema) {
        // The index key may include the table's key attributes. The set ensures that each occurs once.
        Set<AttributeDefinition> attributes = new LinkedHashSet<>(schema.partition());
        attributes.addAll(schema.sort());
        attributes.addAll(schema.tableKey());
        return new KeyCodec(
                placement, List.copyOf(attributes), schema.partition().size());
    }

    /** An encoded key. {@code hash} is 0 to 65,535, and {@code bytes} holds the partition key and the sort key. */
    public record Key(int hash, Bytes bytes) {
        /** The key at a position. */
        public static Key at(Bytes position) {
            BinaryReader in = new BinaryReader(position.array());
            return new Key(
                    in.getShort(),
                    new Bytes(Arrays.copyOfRange(position.array(), HASH_BYTES, position.array().length)));
        }

        /** The hash followed by the key. Ranges and pagination use such positions. */
        public Bytes position() {
            byte[] key = bytes.array();
            return new Bytes(new BinaryWriter(key.length + HASH_BYTES)
                    .putShort(hash)
                    .putRaw(key)
                    .toByteArray());
        }
    }

    /** Positions (hash and key) from {@code from}, inclusive, to {@code to}, exclusive. */
    public record Range(Bytes from, Bytes to) {
        /** Whether no position is inside. */
        public boolean isEmpty() {
            return from.compareTo(to) >= 0;
        }

        /** The intersection of both ranges; possibly empty. */
        public Range intersection(Range other) {
            return new Range(
                    from.compareTo(other.from) >= 0 ? from : other.from, to.compareTo(other.to) <= 0 ? to : other.to);
        }

        /** The part of this range after {@code position}. */
        public Range after(Bytes position) {
            Bytes next = KeyCodec.after(position);
            return next.compareTo(from) <= 0 ? this : new Range(next, to);
        }

        /**
         * The part of this range after the complete key at {@code position}, which is not a prefix of any other key.
         */
        public Range afterKey(Bytes position) {
            Bytes next = OrderedBytes.afterPrefix(position.array());
            return next.compareTo(from) <= 0 ? this : new Range(next, to);
        }

        /** The part of this range before {@code position}. */
        public Range before(Bytes position) {
            return position.compareTo(to) >= 0 ? this : new Range(from, position);
        }
    }

    /**
     * Encodes the key attributes of an item and ignores all others.
     *
     * @throws IllegalArgumentException if a key attribute is missing or has another type; validate the item first
     */
    public Key encode(Map<String, AttributeValue> item) {
        List<AttributeValue> values = new ArrayList<>(attributes.size());
        attributes.forEach(attribute -> values.add(item.get(attribute.name())));
        return encode(values);
    }

    /** Encodes a key prefix: the values of the leading attributes, including at least the partition key. */
    private Key encode(List<AttributeValue> leading) {
        BinaryWriter out = new BinaryWriter(64);
        int hash = 0;
        for (int i = 0; i < leading.size(); i++) {
            put(out, attributes.get(i).type(), leading.get(i));
            if (i + 1 == partitionAttributes) {
                hash = placement.applyAsInt(out.toByteArray());
            }
        }
        return new Key(hash, new Bytes(out.toByteArray()));
    }

    /** Computes this table's hash for a key (without hash) from another table with the same key attributes. */
    public Key place(Bytes key) {
        return new Key(placement.applyAsInt(partitionOf(key).array()), key);
    }

    /** The part of a key (without hash) that is the partition key. */
    public Bytes partitionOf(Bytes key) {
        byte[] bytes = key.array();
        int end = 0;
        try {
            for (int i = 0; i < partitionAttributes; i++) {
                end = attributes.get(i).type() == KeyType.N
                        ? OrderedBytes.endOfNumber(bytes, end)
                        : OrderedBytes.endOfBytes(bytes, end);
            }
        } catch (ArrayIndexOutOfBoundsException truncated) {
            throw new EncodingException("a key ends within its partition key");
        }
        return end == bytes.length ? key : new Bytes(Arrays.copyOf(bytes, end));
    }

    /** Encodes the values of a partition key, without hash. */
    public Bytes encodePartition(List<AttributeValue> values) {
        return encode(values).bytes();
    }

    /** The attributes of an encoded partition key, in the order of the key. */
    public Map<String, AttributeValue> decodePartition(Bytes partition) {
        return decode(new BinaryReader(partition.array()), attributes.subList(0, partitionAttributes));
    }

    /** The key attributes of a position (hash and key), in the order of the key. */
    public Map<String, AttributeValue> decode(Bytes position) {
        return decode(new BinaryReader(position.array(), HASH_BYTES), attributes);
    }

    private static Map<String, AttributeValue> decode(BinaryReader in, List<AttributeDefinition> attributes) {
        Map<String, AttributeValue> key = new LinkedHashMap<>();
        for (AttributeDefinition attribute : attributes) {
            key.put(attribute.name(), get(in, attribute.type()));
        }
        in.expectEnd();
        return key;
    }

    /**
     * Returns the positions that begin with {@code leading} and whose next attribute satisfies a condition.
     * {@code leading} holds the values of the first attributes, including at least the partition key. The range may be
     * empty and never extends beyond the partition.
     */
    public Range range(List<AttributeValue> leading, SortCondition condition) {
        byte[] all = encode(leading).position().array();
        KeyType type = leading.size() < attributes.size()
                ? attributes.get(leading.size()).type()
                : null;
        return switch (condition) {
            case SortCondition.Any() -> new Range(new Bytes(all), OrderedBytes.afterPrefix(all));
            case SortCondition.Equal(var value) -> new Range(at(all, type, value), after(all, type, value));
            case SortCondition.Less(var value) -> new Range(new Bytes(all), at(all, type, value));
            case SortCondition.LessOrEqual(var value) -> new Range(new Bytes(all), after(all, type, value));
            case SortCondition.Greater(var value) -> new Range(after(all, type, value), OrderedBytes.afterPrefix(all));
            case SortCondition.GreaterOrEqual(var value) ->
                new Range(at(all, type, value), OrderedBytes.afterPrefix(all));
            case SortCondition.Between(var low, var high) -> new Range(at(all, type, low), after(all, type, high));
            case SortCondition.BeginsWith(var prefix) -> beginning(all, type, prefix);
        };
    }

    /**
     * The immediate successor of a position, whether or not an item is there. For an empty position, it precedes all
     * items.
     */
    public static Bytes after(Bytes position) {
        return new Bytes(new BinaryWriter(position.array().length + 1)
                .putRaw(position.array())
                .putByte(0)
                .toByteArray());
    }

    /** Returns the hash with which a position begins. Missing bytes count as 0. */
    public static int hashOf(Bytes position) {
        byte[] bytes = position.array();
        int high = bytes.length > 0 ? bytes[0] & 0xFF : 0;
        int low = bytes.length > 1 ? bytes[1] & 0xFF : 0;
        return high << 8 | low;
    }

    private static Bytes afterAll() {
        byte[] bytes = new byte[HASH_BYTES + PARTITION_MAX_BYTES + 1];
        Arrays.fill(bytes, (byte) 0xFF);
        return new Bytes(bytes);
    }

    /** The position of an item in the value encoding, which must have the key attributes. */
    public Bytes positionOf(Bytes item) {
        List<AttributeValue> values = new ArrayList<>(attributes.size());
        attributes.forEach(attribute -> values.add(ItemCodec.attribute(item.array(), attribute.name())));
        return encode(values).position();
    }

    /** All positions of the hashes {@code first} to {@code last}, both included. */
    public static Range hashes(int first, int last) {
        byte[] to = new BinaryWriter(3).putShort(last).toByteArray();
        return new Range(
                new Bytes(new BinaryWriter(2).putShort(first).toByteArray()),
                last == 0xFFFF ? AFTER_ALL : OrderedBytes.afterPrefix(to));
    }

    private static ToIntFunction<byte[]> seeded(int hashSeed) {
        return partition -> hash(hashSeed, partition);
    }

    /**
     * The 16-bit hash that places a partition: CRC-32C of the hash seed and the encoded partition key, mixed by
     * MurmurHash3's finalizer. CRC-32C is in the JDK, is one instruction on common CPUs, and has a fixed specification.
     * A CRC alone is linear, so keys that differ in few bits could share their upper bits; the finalizer prevents that.
     */
    private static int hash(int hashSeed, byte[] partition) {
        CRC32C crc = new CRC32C();
        crc.update(new BinaryWriter(4).putInt(hashSeed).toByteArray());
        crc.update(partition, 0, partition.length);
        int hash = (int) crc.getValue();
        hash = (hash ^ hash >>> 16) * 0x85EBCA6B;
        hash = (hash ^ hash >>> 13) * 0xC2B2AE35;
        return (hash ^ hash >>> 16) >>> 16;
    }

    private static Bytes at(byte[] leading, KeyType type, AttributeValue sort) {
        BinaryWriter out = new BinaryWriter(leading.length + 32).putRaw(leading);
        put(out, type, sort);
        return new Bytes(out.toByteArray());
    }

    private static Bytes after(byte[] leading, KeyType type, AttributeValue sort) {
        return OrderedBytes.afterPrefix(at(leading, type, sort).array());
    }

    private static Range beginning(byte[] leading, KeyType type, AttributeValue prefix) {
        BinaryWriter out = new BinaryWriter(leading.length + 32).putRaw(leading);
        OrderedBytes.putPrefix(out, raw(type, prefix));
        byte[] from = out.toByteArray();
        return new Range(new Bytes(from), OrderedBytes.afterPrefix(from));
    }

    private static void put(BinaryWriter out, KeyType type, AttributeValue value) {
        if (type == KeyType.N && value instanceof AttributeValue.N(var number)) {
            OrderedBytes.putNumber(out, number);
        } else {
            OrderedBytes.putBytes(out, raw(type, value));
        }
    }

    private static byte[] raw(KeyType type, AttributeValue value) {
        if (type == KeyType.S && value instanceof AttributeValue.S(var text)) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        if (type == KeyType.B && value instanceof AttributeValue.B(var bytes)) {
            return bytes.array();
        }
        throw new IllegalArgumentException("not a key of type " + type);
    }

    private static AttributeValue get(BinaryReader in, KeyType type) {
        return switch (type) {
            case S -> new AttributeValue.S(new String(OrderedBytes.getBytes(in), StandardCharsets.UTF_8));
            case N -> new AttributeValue.N(OrderedBytes.getNumber(in));
            case B -> new AttributeValue.B(new Bytes(OrderedBytes.getBytes(in)));
        };
    }
}
