package dev.tepui.storage.feature.dax.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.RandomItems;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.wire.json.ParsedMemory;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ItemBytesTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final KeySchema SCHEMA = new KeySchema(new AttributeDefinition("id", KeyType.S), null, List.of());

    private final MemoryLists lists = new MemoryLists();

    private byte[] write(Map<String, AttributeValue> item) {
        CborWriter out = new CborWriter();
        ItemBytes.write(SCHEMA, item, lists, out);
        return (byte[]) new CborReader(out.toBytes()).next();
    }

    @Test
    void shouldReadAndWriteItemsAsClientsDo() {
        AttributeValue id = new AttributeValue.S("ada");
        AttributeValue total = new AttributeValue.N(new BigDecimal("12.5"));

        byte[] written = write(Map.of("id", id, "total", total));

        assertThat(HEX.formatHex(written)).isEqualTo("02c48220187d");
        assertThat(HEX.formatHex(write(Map.of("id", id)))).isEqualTo("01");
        assertThat(ApiItems.read(ItemBytes.read(written, lists, ParsedMemory.unlimited())))
                .isEqualTo(Map.of("total", total));
        byte[] ofJavaScript = HEX.parseHex("02fb4029000000000000");
        assertThat(ApiItems.read(ItemBytes.read(ofJavaScript, lists, ParsedMemory.unlimited())))
                .isEqualTo(Map.of("total", total));
    }

    @Test
    void shouldReadTheItemsThatItWrites() {
        RandomItems random = new RandomItems(Seed.random(ItemBytesTest.class));
        for (int i = 0; i < 3_000; i++) {
            Map<String, AttributeValue> item = new TreeMap<>(random.item().attributes());
            item.put("id", random.value(0));

            Map<String, Object> read = ItemBytes.read(write(item), lists, ParsedMemory.unlimited());

            item.remove("id");
            assertThat(ApiItems.print(ApiItems.read(read))).isEqualTo(ApiItems.print(item));
        }
    }

    /** Empty input, no list number, one value too few, and one too many. */
    @ParameterizedTest
    @ValueSource(strings = {"", "6161", "02", "020101"})
    void shouldRejectValuesThatDoNotMatchTheList(String hex) {
        lists.number(List.of("total"));

        assertThatThrownBy(() -> ItemBytes.read(HEX.parseHex(hex), lists, ParsedMemory.unlimited()))
                .isInstanceOf(CborException.class);
    }
}
