package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Numbers;
import dev.tepui.storage.wire.json.JsonText;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Writes attributes as JSON without DynamoDB's type descriptors. Numbers keep all their digits, binary values are
 * Base64 strings, and sets are arrays. Pure.
 */
final class PlainJson {
    private PlainJson() {}

    /** Writes the attributes as an object, in their order. */
    static void write(JsonText out, Map<String, AttributeValue> attributes) {
        out.beginObject();
        attributes.forEach((name, value) -> write(out.name(name), value));
        out.endObject();
    }

    private static void write(JsonText out, AttributeValue value) {
        switch (value) {
            case AttributeValue.S(String text) -> out.string(text);
            case AttributeValue.N(BigDecimal number) -> number(out, number);
            case AttributeValue.B(Bytes bytes) -> binary(out, bytes);
            case AttributeValue.SS(List<String> texts) -> array(out, texts, out::string);
            case AttributeValue.NS(List<BigDecimal> numbers) -> array(out, numbers, number -> number(out, number));
            case AttributeValue.BS(List<Bytes> binaries) -> array(out, binaries, bytes -> binary(out, bytes));
            case AttributeValue.M(Map<String, AttributeValue> members) -> write(out, members);
            case AttributeValue.L(List<AttributeValue> values) -> array(out, values, element -> write(out, element));
            case AttributeValue.Bool(boolean truth) -> out.bool(truth);
            case AttributeValue.Null ignored -> out.nil();
        }
    }

    private static void number(JsonText out, BigDecimal number) {
        out.json(Numbers.text(number));
    }

    private static void binary(JsonText out, Bytes bytes) {
        out.base64(bytes.array(), 0, bytes.array().length);
    }

    private static <T> void array(JsonText out, List<T> elements, Consumer<T> write) {
        out.beginArray();
        elements.forEach(write);
        out.endArray();
    }
}
