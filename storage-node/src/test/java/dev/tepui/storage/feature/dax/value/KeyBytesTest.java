package dev.tepui.storage.feature.dax.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.RandomItems;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.property.Seed;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyBytesTest {
    private static final HexFormat HEX = HexFormat.of();

    /** The bytes come from real clients. {@code sort} is missing if there is only a partition key. */
    @ParameterizedTest
    @CsvSource({
        "S, ada, , , 616461",
        "N, 12.5, , , c48220187d",
        "N, -7, , , 26",
        "B, ada, , , 616461",
        "S, ada, N, 1, 63616461c11c0000",
        "S, ada, S, xyz, 6361646178797a",
        "N, 12.5, B, xyz, c48220187d78797a",
        "B, ada, N, -12.5, 436164613dddbfd0"
    })
    void shouldReadAndWriteKeysAsClientsDo(
            KeyType partitionType, String partition, KeyType sortType, String sort, String hex) {
        KeySchema schema = schema(partitionType, sortType);
        Map<String, AttributeValue> key = new LinkedHashMap<>();
        key.put("id", value(partitionType, partition));
        if (sortType != null) {
            key.put("place", value(sortType, sort));
        }

        assertThat(ApiItems.read(KeyBytes.read(schema, HEX.parseHex(hex)))).isEqualTo(key);
        assertThat(HEX.formatHex(KeyBytes.write(schema, key))).isEqualTo(hex);
    }

    @Test
    void shouldReadTheKeysThatItWrites() {
        RandomItems random = new RandomItems(Seed.random(KeyBytesTest.class));
        for (int round = 0; round < 500; round++) {
            for (KeyType partition : KeyType.values()) {
                assertIsReadAsWritten(schema(partition, null), random);
                for (KeyType sort : KeyType.values()) {
                    assertIsReadAsWritten(schema(partition, sort), random);
                }
            }
        }
    }

    private static void assertIsReadAsWritten(KeySchema schema, RandomItems random) {
        Map<String, AttributeValue> key = new LinkedHashMap<>();
        schema.attributes().forEach(attribute -> key.put(attribute.name(), value(attribute.type(), random)));

        assertThat(ApiItems.read(KeyBytes.read(schema, KeyBytes.write(schema, key))))
                .isEqualTo(key);
    }

    /** Invalid UTF-8, not a number, two numbers, and a truncated partition key or sort key. */
    @ParameterizedTest
    @CsvSource({"S, , ff", "N, , 61", "N, , 0101", "S, S, 6361", "S, S, 6161ff", "S, N, 6161", "S, N, 6161c11c"})
    void shouldRejectMalformedKeys(KeyType partition, KeyType sort, String hex) {
        assertThatThrownBy(() -> KeyBytes.read(schema(partition, sort), HEX.parseHex(hex)))
                .isInstanceOf(CborException.class);
    }

    private static KeySchema schema(KeyType partition, KeyType sortOrNull) {
        return new KeySchema(
                new AttributeDefinition("id", partition),
                sortOrNull == null ? null : new AttributeDefinition("place", sortOrNull),
                List.of());
    }

    private static AttributeValue value(KeyType type, String text) {
        return switch (type) {
            case S -> new AttributeValue.S(text);
            case N -> new AttributeValue.N(new BigDecimal(text));
            case B -> new AttributeValue.B(new Bytes(text.getBytes(StandardCharsets.US_ASCII)));
        };
    }

    private static AttributeValue value(KeyType type, RandomItems random) {
        return switch (type) {
            case S -> new AttributeValue.S(random.text());
            case N -> new AttributeValue.N(random.number());
            case B -> new AttributeValue.B(random.bytes());
        };
    }
}
