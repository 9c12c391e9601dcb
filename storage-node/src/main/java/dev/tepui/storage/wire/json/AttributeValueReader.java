package dev.tepui.storage.wire.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.tepui.storage.model.item.AttributeNames;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.InvalidNumberException;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.item.Numbers;
import dev.tepui.storage.model.item.SetOrder;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Shape;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses DynamoDB JSON attribute values directly into domain records.
 *
 * <p>A wrong JSON type fails the request immediately. A well-formed but invalid value (an empty set, too many digits)
 * must not, because DynamoDB reports it only after it has read the whole body and checked other parameters. The error
 * message is therefore saved, a placeholder of the same type replaces the value, and parsing continues. One instance
 * per request; not thread-safe.
 */
final class AttributeValueReader {
    /** DynamoDB's newer parser cannot represent this many levels of nested lists and maps. */
    private static final int OLDER_READER_LEVELS = 63;

    /** All but a few hundred distinct members take two bytes or more, so a larger set exceeds 400 KB. */
    private static final int SET_MAX_MEMBERS = ItemSize.ITEM_MAX_BYTES / 2 + 1024;

    private static final String INVALID = "One or more parameter values were invalid: ";
    private static final String EMPTY =
            "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes";
    private static final String SEVERAL = "Supplied AttributeValue has more than one datatypes set, "
            + "must contain exactly one of the supported datatypes";

    // Values without content are shared: a list can have hundreds of thousands of them.
    private static final AttributeValue NULL = AttributeValue.Null.INSTANCE;
    private static final AttributeValue TRUE = AttributeValue.Bool.TRUE;
    private static final AttributeValue FALSE = AttributeValue.Bool.FALSE;
    private static final AttributeValue EMPTY_MAP = new AttributeValue.M(Collections.emptyMap());
    private static final AttributeValue EMPTY_LIST = new AttributeValue.L(Collections.emptyList());

    private final Shape shape;
    private final ParsedMemory memory;
    private final ValueLimit limit;
    private String problem;
    private String nameProblem;
    private boolean isOfStatement;
    /** The deepest nesting of lists and maps in any value so far. */
    private int levels;

    /** {@code shape} is the model's AttributeValue. The caller resets {@code limit} for each item. */
    AttributeValueReader(Shape shape, ParsedMemory memory, ValueLimit limit) {
        this.shape = shape;
        this.memory = memory;
        this.limit = limit;
    }

    /** Whether {@link #takeProblem} would return a message. */
    boolean hasProblem() {
        return problem != null || nameProblem != null;
    }

    /**
     * Returns and clears the error for the input since the last call, or null. Invalid names take precedence over the
     * first invalid value.
     */
    String takeProblem() {
        String first = nameProblem == null ? problem : nameProblem;
        problem = null;
        nameProblem = null;
        return first;
    }

    /** Sets whether the next values are PartiQL statement parameters, whose numbers are parsed differently. */
    void setStatementParameters(boolean isParameter) {
        isOfStatement = isParameter;
    }

    /** Returns whether any value so far is nested too deeply for DynamoDB's newer parser. */
    boolean isLeftToOlderReader() {
        return levels >= OLDER_READER_LEVELS;
    }

    /** Reads the value at the parser's current token, allowing {@code room} levels of nested lists and maps. */
    AttributeValue read(JsonParser parser, int room) throws IOException {
        return read(parser, 0, room);
    }

    /** {@code outside} counts the lists and maps around the value. */
    private AttributeValue read(JsonParser parser, int outside, int room) throws IOException {
        JsonToken start = parser.currentToken();
        if (start == JsonToken.VALUE_NULL) {
            return reject(EMPTY, NULL);
        }
        if (start != JsonToken.START_OBJECT) {
            throw WireTypes.containerMismatch(start, shape);
        }
        AttributeValue value = null;
        String type = null;
        boolean several = false;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            if (parser.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            AttributeValue next = readAs(name, parser, outside, room);
            if (next != null) {
                memory.add(HeapSize.shallow(next));
                several |= type != null && !type.equals(name);
                type = name;
                value = next;
            }
        }
        if (value == null) {
            return reject(EMPTY, NULL);
        }
        return several ? reject(SEVERAL, value) : value;
    }

    /** A value of the given type, or null when there is no such type: unknown members are ignored. */
    private AttributeValue readAs(String type, JsonParser parser, int outside, int room) throws IOException {
        return switch (type) {
            case "S" -> new AttributeValue.S(string(parser));
            case "N" -> new AttributeValue.N(number(parser));
            case "B" -> new AttributeValue.B(binary(parser));
            case "BOOL" -> bool(parser) ? TRUE : FALSE;
            case "NULL" ->
                bool(parser) ? NULL : reject(INVALID + "Null attribute value types must have the value of true", NULL);
            case "M", "L" -> {
                levels = Math.max(levels, outside + 1);
                if (outside == room) {
                    reject(ItemSize.ITEM_TOO_DEEP, null);
                }
                limit.add(ItemSize.CONTAINER_BYTES);
                yield type.equals("M") ? readMap(parser, outside + 1, room) : readList(parser, outside + 1, room);
            }
            case "SS" -> stringSet(parser);
            case "NS" -> numberSet(parser);
            case "BS" -> binarySet(parser);
            default -> {
                parser.skipChildren();
                yield null;
            }
        };
    }

    private AttributeValue readMap(JsonParser parser, int outside, int room) throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw parser.currentToken() == JsonToken.START_ARRAY
                    ? ApiError.serialization("Unrecognized collection type java.util.Map<java.lang.String, "
                            + "com.amazonaws.dynamodb.v20120810.AttributeValue>")
                    : ApiError.serialization("Unexpected field type");
        }
        Map<String, AttributeValue> values = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = WireTypes.name(parser);
            checkName(name);
            limit.add(ItemSize.ELEMENT_BYTES + name.length());
            memory.add(HeapSize.ENTRY);
            parser.nextToken();
            values.put(name, read(parser, outside, room));
        }
        return values.isEmpty() ? EMPTY_MAP : new AttributeValue.M(values);
    }

    /** Validates the name of an attribute or of a map entry. */
    void checkName(String name) {
        nameProblem = nameProblem == null ? AttributeNames.problem(name) : nameProblem;
    }

    private AttributeValue readList(JsonParser parser, int outside, int room) throws IOException {
        startList(parser);
        List<AttributeValue> values = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            limit.add(ItemSize.ELEMENT_BYTES);
            memory.add(HeapSize.ELEMENT);
            values.add(read(parser, outside, room));
        }
        return values.isEmpty() ? EMPTY_LIST : new AttributeValue.L(values);
    }

    private AttributeValue stringSet(JsonParser parser) throws IOException {
        startList(parser);
        List<String> texts = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (parser.currentToken() == JsonToken.VALUE_NULL) {
                reject(INVALID + "An string set may not have a null string as a member", null);
            } else {
                texts.add(string(parser));
                countMember(texts.size());
            }
        }
        AttributeValue set = new AttributeValue.SS(texts);
        if (texts.isEmpty()) {
            return reject(INVALID + "An string set  may not be empty", set);
        }
        if (new HashSet<>(texts).size() == texts.size()) {
            return set;
        }
        String shown =
                sortedUpToFirstDuplicate(texts, SetOrder::compare).collect(Collectors.joining("\", \"", "[\"", "\"]"));
        return reject(INVALID + "Input collection " + shown + " contains duplicates.", set);
    }

    /** Orders a set with duplicates as DynamoDB prints it: sorted up to the first duplicate, then as it was sent. */
    private static <T> Stream<T> sortedUpToFirstDuplicate(List<T> members, Comparator<T> order) {
        TreeSet<T> distinct = new TreeSet<>(order);
        int repetition = 0;
        while (distinct.add(members.get(repetition))) {
            repetition++;
        }
        return Stream.concat(distinct.stream(), members.stream().skip(repetition));
    }

    private AttributeValue numberSet(JsonParser parser) throws IOException {
        startList(parser);
        List<BigDecimal> numbers = new ArrayList<>();
        boolean allAreNumbers = true;
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (parser.currentToken() == JsonToken.VALUE_NULL) {
                reject(INVALID + "An number set  may not have an empty string as a member", null);
                allAreNumbers = false;
            } else {
                numbers.add(number(parser));
                countMember(numbers.size());
            }
        }
        AttributeValue set = new AttributeValue.NS(numbers);
        if (numbers.isEmpty() && allAreNumbers) {
            return reject(INVALID + "An number set  may not be empty", set);
        }
        return new HashSet<>(numbers).size() < numbers.size()
                ? reject(INVALID + "Input collection contains duplicates.", set)
                : set;
    }

    private AttributeValue binarySet(JsonParser parser) throws IOException {
        startList(parser);
        List<Bytes> binaries = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (parser.currentToken() == JsonToken.VALUE_NULL) {
                reject(INVALID + "Binary sets may not contain null values", null);
            } else {
                binaries.add(binary(parser));
                countMember(binaries.size());
            }
        }
        AttributeValue set = new AttributeValue.BS(binaries);
        if (binaries.isEmpty()) {
            return reject(INVALID + "Binary sets should not be empty", set);
        }
        if (new HashSet<>(binaries).size() == binaries.size()) {
            return set;
        }
        // The missing spaces match DynamoDB's message.
        String shown = sortedUpToFirstDuplicate(binaries, Bytes::compareTo)
                .map(bytes -> Base64.getEncoder().encodeToString(bytes.array()))
                .collect(Collectors.joining("\",\"", "[\"", "\"]"));
        return reject(INVALID + "Input collection " + shown + "of type BS contains duplicates.", set);
    }

    private static void startList(JsonParser parser) {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            throw ApiError.serialization("Start of structure or map found where not expected");
        }
        if (token != JsonToken.START_ARRAY) {
            throw ApiError.serialization("Unexpected field type");
        }
    }

    /** Empty members have no size, so the limit of the item alone would not bound a set. */
    private void countMember(int members) {
        memory.add(HeapSize.MEMBER);
        if (members > SET_MAX_MEMBERS) {
            throw new ValueLimit.ExceededException();
        }
    }

    private String string(JsonParser parser) throws IOException {
        String text = WireTypes.string(parser);
        limit.add(text.length());
        return text;
    }

    private Bytes binary(JsonParser parser) throws IOException {
        byte[] bytes = WireTypes.blob(parser);
        limit.add(bytes.length);
        return new Bytes(bytes);
    }

    private boolean bool(JsonParser parser) throws IOException {
        limit.add(1);
        return WireTypes.bool(parser);
    }

    private BigDecimal number(JsonParser parser) throws IOException {
        BigDecimal number = number(WireTypes.string(parser));
        limit.add(number.signum() == 0 ? 1 : 2);
        return number;
    }

    private BigDecimal number(String text) {
        try {
            return isOfStatement ? StatementNumbers.parse(text) : Numbers.parse(text);
        } catch (InvalidNumberException e) {
            reject(e.getMessage(), null);
            return BigDecimal.ZERO;
        }
    }

    /** Records an error message and returns the placeholder for the value. */
    private AttributeValue reject(String text, AttributeValue instead) {
        problem = problem == null ? text : problem;
        return instead;
    }
}
