package dev.tepui.storage.feature.importexport.format;

import com.amazon.ion.IonException;
import com.amazon.ion.IonReader;
import com.amazon.ion.IonType;
import dev.tepui.storage.model.item.AttributeNames;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.item.Numbers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Converts Amazon Ion values to attribute values, in bounded memory. Not thread-safe. */
final class IonValues {
    private static final Set<String> SETS = Set.of(IonLines.STRING_SET, IonLines.NUMBER_SET, IonLines.BINARY_SET);

    /** Enough for 38 digits and the zeros of any exponent. Removing trailing zeros takes quadratic time. */
    private static final int NUMBER_MAX_BITS = 4096;

    /** Signals an item that cannot be stored. */
    static final class RejectedException extends RuntimeException {
        RejectedException(String message) {
            super(message, null, false, false);
        }
    }

    private final IonInput input;
    private final IonReader ion;
    private final boolean isStrict;

    /** A lower bound of the size of the item that is being read. */
    private long itemBytes;

    /** {@code isStrict} makes every value unreadable that an export would not write, such as an Ion integer. */
    IonValues(IonInput input, boolean isStrict) {
        this.input = input;
        this.ion = input.reader();
        this.isStrict = isStrict;
    }

    /** Runs a read, and converts the library's unchecked exceptions for malformed input to IOExceptions. */
    static <T> T mapErrors(Supplier<T> read) throws IOException {
        try {
            return read.get();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (IonException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException("This is not Amazon Ion: " + e.getMessage(), e);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException e) {
            throw new IOException("This is not Amazon Ion: " + e.getMessage(), e);
        }
    }

    /** The exception that ends a file, for use within {@link #mapErrors}. */
    static UncheckedIOException unreadable(String message) {
        return new UncheckedIOException(new IOException(message));
    }

    /**
     * Reads the struct at the current position.
     *
     * @throws RejectedException or {@link InvalidNumberException} if it cannot be stored
     */
    Map<String, AttributeValue> item() {
        itemBytes = 0;
        return struct(1);
    }

    private void checkStrictly(IonType type) {
        String[] annotations = ion.getTypeAnnotations();
        boolean isSet = type == IonType.LIST && annotations.length == 1 && SETS.contains(annotations[0]);
        boolean isKnown = switch (type) {
            case NULL -> true;
            case STRING, DECIMAL, BOOL, BLOB, LIST, STRUCT -> !ion.isNullValue();
            default -> false;
        };
        if (!isKnown || annotations.length > 0 && !isSet) {
            throw unreadable("Unsupported Ion value of the type " + type + ". Use strings, decimals such as 4.,"
                    + " booleans, blobs, null, lists, structs and the annotated sets");
        }
    }

    private Map<String, AttributeValue> struct(int depth) {
        count(depth == 1 ? 0 : ItemSize.CONTAINER_BYTES);
        Map<String, AttributeValue> values = new LinkedHashMap<>();
        ion.stepIn();
        for (IonType type = input.next(); type != null; type = input.next()) {
            String name = ion.getFieldName();
            String problem = AttributeNames.problem(name == null ? "" : name);
            if (problem != null) {
                throw new RejectedException(problem);
            }
            count(name.length());
            count(depth == 1 ? 0 : ItemSize.ELEMENT_BYTES);
            values.put(name, readAndCount(type, depth));
        }
        ion.stepOut();
        return values;
    }

    private void count(long bytes) {
        itemBytes += bytes;
        if (itemBytes > ItemSize.ITEM_MAX_BYTES) {
            throw new RejectedException(ItemSize.TOO_LARGE);
        }
    }

    /** Reads a value and counts its size. The values in a container count themselves. */
    private AttributeValue readAndCount(IonType type, int depth) {
        AttributeValue value = value(type, depth);
        if (type != IonType.STRUCT && type != IonType.LIST || value instanceof AttributeValue.Null) {
            count(ItemSize.of(value));
        }
        return value;
    }

    private AttributeValue value(IonType type, int depth) {
        if (isStrict) {
            checkStrictly(type);
        }
        if (ion.isNullValue()) {
            return AttributeValue.Null.INSTANCE;
        }
        return switch (type) {
            case STRING -> new AttributeValue.S(ion.stringValue());
            case DECIMAL, INT -> new AttributeValue.N(number());
            case FLOAT -> new AttributeValue.N(number(ion.doubleValue()));
            case BLOB -> new AttributeValue.B(new Bytes(ion.newBytes()));
            case BOOL -> new AttributeValue.Bool(ion.booleanValue());
            case STRUCT -> new AttributeValue.M(struct(deeper(depth)));
            case LIST -> list(deeper(depth));
            default ->
                throw new RejectedException("Attribute " + ion.getFieldName() + " has a value of the Ion type " + type
                        + ", which has no DynamoDB equivalent");
        };
    }

    private static int deeper(int depth) {
        if (depth >= ItemSize.NESTING_MAX) {
            throw new RejectedException(ItemSize.NESTING_EXCEEDED);
        }
        return depth + 1;
    }

    private BigDecimal number() {
        BigDecimal number = input.isTooLongForNumber() ? null : ion.bigDecimalValue();
        if (number == null || number.unscaledValue().bitLength() > NUMBER_MAX_BITS) {
            throw new RejectedException("Attempting to store more than 38 significant digits in a Number");
        }
        return Numbers.normalize(number);
    }

    private static BigDecimal number(double value) {
        if (!Double.isFinite(value)) {
            throw new RejectedException("The number " + value + " cannot be stored");
        }
        return Numbers.normalize(BigDecimal.valueOf(value));
    }

    private AttributeValue list(int depth) {
        String[] annotations = ion.getTypeAnnotations();
        String annotation = annotations.length == 0 ? "" : annotations[0];
        boolean isSet = SETS.contains(annotation);
        count(isSet ? 0 : ItemSize.CONTAINER_BYTES);
        List<AttributeValue> values = new ArrayList<>();
        ion.stepIn();
        for (IonType type = input.next(); type != null; type = input.next()) {
            values.add(readAndCount(type, depth));
            count(isSet ? 0 : ItemSize.ELEMENT_BYTES);
            if (values.size() > ItemSize.ITEM_MAX_BYTES) {
                throw new RejectedException(ItemSize.TOO_LARGE);
            }
        }
        ion.stepOut();
        return switch (annotation) {
            case IonLines.STRING_SET ->
                new AttributeValue.SS(members(values, AttributeValue.S.class, AttributeValue.S::value));
            case IonLines.NUMBER_SET ->
                new AttributeValue.NS(members(values, AttributeValue.N.class, AttributeValue.N::value));
            case IonLines.BINARY_SET ->
                new AttributeValue.BS(members(values, AttributeValue.B.class, AttributeValue.B::value));
            default -> new AttributeValue.L(values);
        };
    }

    private static <V extends AttributeValue, M> List<M> members(
            List<AttributeValue> values, Class<V> type, Function<V, M> member) {
        if (values.isEmpty() || !values.stream().allMatch(type::isInstance)) {
            throw new RejectedException("A set must not be empty, and all its members must have the set's type");
        }
        List<M> members = values.stream().map(type::cast).map(member).toList();
        if (new HashSet<>(members).size() < members.size()) {
            throw new RejectedException("A set contains duplicates");
        }
        return members;
    }
}
