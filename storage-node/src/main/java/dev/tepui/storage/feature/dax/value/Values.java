package dev.tepui.storage.feature.dax.value;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.cbor.TaggedValue;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.SetOrder;
import dev.tepui.storage.wire.json.JsonText;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Converts attribute values between DAX's CBOR and DynamoDB's JSON. The operation validates them. */
public final class Values {
    private static final int STRING_SET = 3321;
    private static final int NUMBER_SET = 3322;
    private static final int BINARY_SET = 3323;

    private Values() {}

    /**
     * Writes attributes as a JSON object.
     *
     * @param attributes the values by name, as decoded by {@code CborReader}
     * @throws CborException if one of them is not an attribute value
     */
    public static void toJson(Map<String, ?> attributes, JsonText out) {
        out.beginObject();
        attributes.forEach((name, value) -> toJson(value, out.name(name)));
        out.endObject();
    }

    /**
     * Writes a value as a JSON object that names its type.
     *
     * @param value the value as decoded by {@code CborReader}
     * @throws CborException if it is not an attribute value
     */
    public static void toJson(Object value, JsonText out) {
        out.beginObject();
        switch (value) {
            case null -> out.member("NULL", true);
            case Boolean bool -> out.member("BOOL", bool.booleanValue());
            case String text -> out.name("S").string(text);
            case Number number -> out.name("N").string(text(number));
            case byte[] bytes -> out.name("B").base64(bytes, 0, bytes.length);
            case List<?> list -> {
                out.name("L").beginArray();
                list.forEach(element -> toJson(element, out));
                out.endArray();
            }
            case Map<?, ?> map -> {
                out.name("M").beginObject();
                map.forEach((name, element) -> toJson(element, out.name((String) name)));
                out.endObject();
            }
            case TaggedValue(int tag, List<?> elements) -> {
                out.name(setType(tag)).beginArray();
                elements.forEach(element -> setElement(tag, element, out));
                out.endArray();
            }
            default ->
                throw new CborException(
                        "unsupported attribute value type " + value.getClass().getSimpleName());
        }
        out.endObject();
    }

    /** Uses digits and an exponent, so that the text never has more zeros than the client sent. */
    private static String text(Number number) {
        return number.toString();
    }

    private static String setType(int tag) {
        return switch (tag) {
            case STRING_SET -> "SS";
            case NUMBER_SET -> "NS";
            case BINARY_SET -> "BS";
            default -> throw new CborException("unknown attribute value tag " + tag);
        };
    }

    private static void setElement(int tag, Object element, JsonText out) {
        switch (element) {
            case null -> out.nil();
            case String text when tag == STRING_SET -> out.string(text);
            case Number number when tag == NUMBER_SET -> out.string(text(number));
            case byte[] bytes when tag == BINARY_SET -> out.base64(bytes, 0, bytes.length);
            default -> throw new CborException("a set of type " + setType(tag) + " has an element of a different type");
        }
    }

    /** Writes a value in the DAX encoding. */
    public static void toCbor(AttributeValue value, CborWriter out) {
        switch (value) {
            case AttributeValue.S(String text) -> out.text(text);
            case AttributeValue.N(BigDecimal number) -> out.number(number);
            case AttributeValue.B(Bytes bytes) -> out.bytes(bytes.array());
            case AttributeValue.Bool(boolean bool) -> out.bool(bool);
            case AttributeValue.Null() -> out.nil();
            case AttributeValue.SS(var texts) -> {
                out.tag(STRING_SET).beginArray(texts.size());
                SetOrder.ofStrings(texts).forEach(out::text);
                out.endArray();
            }
            case AttributeValue.NS(var numbers) -> {
                out.tag(NUMBER_SET).beginArray(numbers.size());
                SetOrder.of(numbers).forEach(out::number);
                out.endArray();
            }
            case AttributeValue.BS(var binaries) -> {
                out.tag(BINARY_SET).beginArray(binaries.size());
                SetOrder.of(binaries).forEach(bytes -> out.bytes(bytes.array()));
                out.endArray();
            }
            case AttributeValue.L(var values) -> {
                out.beginArray(values.size());
                values.forEach(element -> toCbor(element, out));
                out.endArray();
            }
            case AttributeValue.M(var values) -> {
                out.beginMap(values.size());
                values.forEach((name, element) -> toCbor(element, out.key(name)));
                out.endMap();
            }
        }
    }
}
