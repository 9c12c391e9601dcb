package dev.tepui.storage.feature.importexport.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that export lines match DynamoDB's exactly, so that tools built for its exports can read them. */
class ExportLinesTest {
    private static final Map<String, AttributeValue> KEYS = Map.of("pk", new AttributeValue.S("a"));

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @Test
    void shouldWriteItems() throws IOException {
        Map<String, AttributeValue> attributes = new LinkedHashMap<>(KEYS);
        attributes.put("n", new AttributeValue.N(new BigDecimal("1.5")));
        attributes.put("thousands", new AttributeValue.N(new BigDecimal("2E3")));
        attributes.put("b", new AttributeValue.B(new Bytes(new byte[] {1})));
        attributes.put("s", new AttributeValue.SS(List.of("y", "x")));
        attributes.put("l", new AttributeValue.L(List.of(new AttributeValue.Bool(true), new AttributeValue.Null())));

        ExportLines.Format.DYNAMODB_JSON.lines().write(out, encode(attributes));
        ExportLines.Format.ION.lines().write(out, encode(attributes));

        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("""
                {"Item":{"pk":{"S":"a"},"n":{"N":"1.5"},"thousands":{"N":"2000"},"b":{"B":"AQ=="},\
                "s":{"SS":["x","y"]},"l":{"L":[{"BOOL":true},{"NULL":true}]}}}
                $ion_1_0 {Item:{pk:"a",n:1.5,thousands:2d3,b:{{AQ==}},s:$dynamodb_SS::["x","y"],l:[true,null]}}
                """);
    }

    @Test
    void shouldWriteChanges() throws IOException {
        for (ExportLines.Format format : ExportLines.Format.values()) {
            ExportLines lines = format.lines();
            lines.write(out, new ExportLines.ChangedItem(KEYS, encode(KEYS), encode(KEYS), 1_766_120_400_000L));
            lines.write(out, new ExportLines.ChangedItem(KEYS, null, null, 1_766_120_400_000L));
        }

        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("""
                {"Metadata":{"WriteTimestampMicros":{"N":"1766120400000000"}},"Keys":{"pk":{"S":"a"}},\
                "OldImage":{"pk":{"S":"a"}},"NewImage":{"pk":{"S":"a"}}}
                {"Metadata":{"WriteTimestampMicros":{"N":"1766120400000000"}},"Keys":{"pk":{"S":"a"}}}
                $ion_1_0 {Record:{Keys:{pk:"a"},Metadata:{WriteTimestampMicros:1766120400000000.},\
                OldImage:{pk:"a"},NewImage:{pk:"a"}}}
                $ion_1_0 {Record:{Keys:{pk:"a"},Metadata:{WriteTimestampMicros:1766120400000000.}}}
                """);
    }

    private static Bytes encode(Map<String, AttributeValue> attributes) {
        return new Bytes(ItemCodec.encode(new Item(attributes)));
    }
}
