package dev.tepui.storage.feature.dax.value;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.cbor.Utf8;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes and decodes an item's key as one DAX byte string. Without a sort key, the partition key is its raw bytes, or
 * CBOR for a number. With a sort key, the partition key is CBOR and the sort key follows: its raw bytes up to the end,
 * or an {@link OrderedDecimal} for a number.
 */
public final class KeyBytes {
    private KeyBytes() {}

    /**
     * Returns the key attributes by name, with values as decoded by {@link CborReader}. The operation validates them
     * against the table.
     *
     * @throws CborException if {@code key} is malformed for this schema
     */
    public static Map<String, Object> read(KeySchema schema, byte[] key) {
        Map<String, Object> values = new LinkedHashMap<>();
        if (schema.sort() == null) {
            boolean isNumber = schema.partition().type() == KeyType.N;
            values.put(
                    schema.partition().name(),
                    isNumber ? number(key) : plain(schema.partition().type(), key));
            return values;
        }
        CborReader reader = new CborReader(key);
        values.put(schema.partition().name(), reader.next());
        byte[] sort = Arrays.copyOfRange(key, reader.position(), key.length);
        boolean isNumber = schema.sort().type() == KeyType.N;
        values.put(
                schema.sort().name(),
                isNumber ? OrderedDecimal.read(sort) : plain(schema.sort().type(), sort));
        return values;
    }

    private static Object number(byte[] key) {
        List<Object> values = CborReader.readAll(key);
        if (values.size() != 1) {
            throw new CborException("a key has " + values.size() + " values instead of a number");
        }
        return values.getFirst();
    }

    private static Object plain(KeyType type, byte[] bytes) {
        return type == KeyType.B ? bytes : Utf8.text(bytes);
    }

    /** Encodes the key of an item. {@code item} contains the key attributes, and possibly others. */
    public static byte[] write(KeySchema schema, Map<String, AttributeValue> item) {
        AttributeValue partition = item.get(schema.partition().name());
        if (schema.sort() == null) {
            return partition instanceof AttributeValue.N ? cbor(partition) : plain(partition);
        }
        AttributeValue sort = item.get(schema.sort().name());
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        key.writeBytes(cbor(partition));
        key.writeBytes(
                sort instanceof AttributeValue.N(BigDecimal number) ? OrderedDecimal.write(number) : plain(sort));
        return key.toByteArray();
    }

    private static byte[] cbor(AttributeValue value) {
        CborWriter out = new CborWriter();
        Values.toCbor(value, out);
        return out.toBytes();
    }

    private static byte[] plain(AttributeValue value) {
        return switch (value) {
            case AttributeValue.S(String text) -> text.getBytes(StandardCharsets.UTF_8);
            case AttributeValue.B(Bytes bytes) -> bytes.array();
            default -> throw new IllegalArgumentException("unsupported key type " + value.typeName());
        };
    }
}
