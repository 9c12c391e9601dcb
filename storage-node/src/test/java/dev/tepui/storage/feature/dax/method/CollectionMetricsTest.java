package dev.tepui.storage.feature.dax.method;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The Java client decodes the expected bytes to the values used here. */
class CollectionMetricsTest {
    private static final Map<String, Object> COLLECTION = Map.of(
            "ItemCollectionKey",
            (ResponseTree.Item) () -> Map.of("id", new AttributeValue.S("ada")),
            "SizeEstimateRangeGB",
            List.of(0.0, 1.0));
    private static final String BYTES = "5663616461fb0000000000000000fb3ff0000000000000";

    @Test
    void shouldBePartOfAResult() {
        CborWriter out = new CborWriter().beginMap();
        CollectionMetrics.write(Map.of("ItemCollectionMetrics", COLLECTION), out);
        CollectionMetrics.write(Map.of(), out);

        assertThat(HexFormat.of().formatHex(out.endMap().toBytes())).isEqualTo("bf03" + BYTES + "ff");
    }

    @Test
    void shouldBeListedByTable() {
        CborWriter out = new CborWriter();
        CollectionMetrics.writeByTable(
                Map.of("ItemCollectionMetrics", Map.of("orders", List.of(COLLECTION, COLLECTION))), out);
        CollectionMetrics.writeByTable(Map.of(), out);

        assertThat(HexFormat.of().formatHex(out.toBytes())).isEqualTo("a1666f726465727382" + BYTES + BYTES + "a0");
    }
}
