package dev.tepui.storage.feature.migration.source.sdk;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.InvalidNumberException;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.item.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import software.amazon.awssdk.core.SdkBytes;

/** Converts between the SDK's attribute values and Tepui's, and rejects values that DynamoDB does not allow. Pure. */
final class SdkValues {

    private SdkValues() {}

    static Item item(Map<String, software.amazon.awssdk.services.dynamodb.model.AttributeValue> attributes) {
        return new Item(map(attributes, 0));
    }

    private static Map<String, AttributeValue> map(
            Map<String, software.amazon.awssdk.services.dynamodb.model.AttributeValue> attributes, int depth) {
        Map<String, AttributeValue> values = LinkedHashMap.newLinkedHashMap(attributes.size());
        attributes.forEach((name, value) -> values.put(name, value(value, depth)));
        return values;
    }

    private static AttributeValue value(
            software.amazon.awssdk.services.dynamodb.model.AttributeValue value, int depth) {
        if (depth > ItemSize.NESTING_MAX) {
            throw invalid("its values are nested too deeply");
        }
        if (value == null || value.type() == null) {
            throw invalid("a value does not have exactly one type");
        }
        return switch (value.type()) {
            case S -> new AttributeValue.S(value.s());
            case N -> new AttributeValue.N(number(value.n()));
            case B -> new AttributeValue.B(bytes(value.b()));
            case SS -> new AttributeValue.SS(set(value.ss(), Function.identity()));
            case NS -> new AttributeValue.NS(set(value.ns(), SdkValues::number));
            case BS -> new AttributeValue.BS(set(value.bs(), SdkValues::bytes));
            case M -> new AttributeValue.M(map(value.m(), depth + 1));
            case L -> new AttributeValue.L(list(value.l(), element -> value(element, depth + 1)));
            case BOOL -> new AttributeValue.Bool(value.bool());
            case NUL -> AttributeValue.Null.INSTANCE;
            case UNKNOWN_TO_SDK_VERSION -> throw invalid("a value has an unknown type");
        };
    }

    private static BigDecimal number(String text) {
        try {
            return Numbers.parse(text);
        } catch (InvalidNumberException outOfRange) {
            throw invalid("a number is malformed or out of range");
        }
    }

    private static Bytes bytes(SdkBytes bytes) {
        return new Bytes(bytes.asByteArrayUnsafe());
    }

    private static <T, R> List<R> set(List<T> elements, Function<T, R> convert) {
        if (elements.isEmpty() || elements.contains(null)) {
            throw invalid("a set is empty or has a null element");
        }
        List<R> converted = list(elements, convert);
        if (new HashSet<>(converted).size() < converted.size()) {
            throw invalid("a set has duplicates");
        }
        return converted;
    }

    private static <T, R> List<R> list(List<T> elements, Function<T, R> convert) {
        List<R> converted = new ArrayList<>(elements.size());
        for (T element : elements) {
            converted.add(convert.apply(element));
        }
        return converted;
    }

    static SourceException invalid(String reason) {
        return new SourceException(
                SourceException.Kind.INVALID_ITEM, "The source returned an invalid item: " + reason + ".");
    }

    static Map<String, software.amazon.awssdk.services.dynamodb.model.AttributeValue> toSdk(
            Map<String, AttributeValue> attributes) {
        Map<String, software.amazon.awssdk.services.dynamodb.model.AttributeValue> values =
                LinkedHashMap.newLinkedHashMap(attributes.size());
        attributes.forEach((name, value) -> values.put(name, toSdk(value)));
        return values;
    }

    private static software.amazon.awssdk.services.dynamodb.model.AttributeValue toSdk(AttributeValue value) {
        var sdk = software.amazon.awssdk.services.dynamodb.model.AttributeValue.builder();
        return (switch (value) {
                    case AttributeValue.S(var text) -> sdk.s(text);
                    case AttributeValue.N(var number) -> sdk.n(Numbers.text(number));
                    case AttributeValue.B(var bytes) -> sdk.b(toSdk(bytes));
                    case AttributeValue.SS(var texts) -> sdk.ss(texts);
                    case AttributeValue.NS(var numbers) -> sdk.ns(list(numbers, Numbers::text));
                    case AttributeValue.BS(var binaries) -> sdk.bs(list(binaries, SdkValues::toSdk));
                    case AttributeValue.M(var members) -> sdk.m(toSdk(members));
                    case AttributeValue.L(var elements) -> sdk.l(list(elements, SdkValues::toSdk));
                    case AttributeValue.Bool(var bool) -> sdk.bool(bool);
                    case AttributeValue.Null ignored -> sdk.nul(true);
                })
                .build();
    }

    private static SdkBytes toSdk(Bytes bytes) {
        return SdkBytes.fromByteArrayUnsafe(bytes.array());
    }
}
