package dev.tepui.storage.feature.dax.method;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The Java client decodes the expected bytes to the values used here. */
class ConsumedCapacityTest {
    private static final Map<String, Object> TOTAL = Map.of("TableName", "orders", "CapacityUnits", 7.5);
    private static final Map<String, Object> INDEXES = Map.of(
            "TableName",
            "orders",
            "CapacityUnits",
            7.5,
            "Table",
            Map.of("CapacityUnits", 1.0),
            "GlobalSecondaryIndexes",
            Map.of("byOwner", Map.of("CapacityUnits", 4.5)),
            "LocalSecondaryIndexes",
            Map.of("byDate", Map.of("CapacityUnits", 2.0)));

    @Test
    void shouldBePartOfAResult() {
        assertThat(result(Map.of("ConsumedCapacity", TOTAL)))
                .isEqualTo("bf 01 53 666f7264657273 fb401e000000000000 f6f6f6 ff".replace(" ", ""));
        assertThat(result(Map.of("ConsumedCapacity", INDEXES)))
                .isEqualTo(("bf 01 583c 666f7264657273 fb401e000000000000 fb3ff0000000000000"
                                + "a1 6762794f776e6572 fb4012000000000000 a1 66627944617465 fb4000000000000000 ff")
                        .replace(" ", ""));
        assertThat(result(Map.of())).isEqualTo("bfff");
    }

    private static String result(Map<String, Object> response) {
        CborWriter out = new CborWriter().beginMap();
        ConsumedCapacity.write(response, out);
        return HexFormat.of().formatHex(out.endMap().toBytes());
    }

    @Test
    void shouldBeListedForBatches() {
        CborWriter out = new CborWriter();
        ConsumedCapacity.writeOfBatch(Map.of("ConsumedCapacity", List.of(TOTAL, TOTAL)), out);
        ConsumedCapacity.writeOfBatch(Map.of(), out);

        String each = "53 666f7264657273 fb401e000000000000 f6f6f6";
        assertThat(HexFormat.of().formatHex(out.toBytes())).isEqualTo(("82" + each + each + "80").replace(" ", ""));
    }

    @Test
    void shouldHaveAFormOfItsOwnForTransactions() {
        Map<String, Object> units = Map.of("CapacityUnits", 2.0, "WriteCapacityUnits", 2.0);
        Map<String, Object> capacity = Map.of(
                "TableName",
                "orders",
                "CapacityUnits",
                4.0,
                "ReadCapacityUnits",
                4.0,
                "Table",
                units,
                "GlobalSecondaryIndexes",
                Map.of("byOwner", units),
                "LocalSecondaryIndexes",
                Map.of("byDate", units));

        CborWriter out = new CborWriter();
        ConsumedCapacity.writeOfTransaction(Map.of("ConsumedCapacity", List.of(capacity)), out);

        assertThat(CborReader.readAll(out.toBytes()).toString().replace(".0", ""))
                .isEqualTo("[[{1=4, 2=4, 4=orders, 5={1=2, 3=2}, 6={byOwner={1=2, 3=2}}, 7={byDate={1=2, 3=2}}}]]");
        assertThat(out.toBytes()).startsWith(0x81, 0xBF).endsWith(0xFF);
    }
}
