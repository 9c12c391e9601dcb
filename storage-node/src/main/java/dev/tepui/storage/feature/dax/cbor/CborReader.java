package dev.tepui.storage.feature.dax.cbor;

import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.HeapSize;
import dev.tepui.storage.wire.json.ParsedMemory;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decodes a sequence of CBOR values. A value is a {@code String}, {@code byte[]}, {@code Boolean}, {@code Long},
 * {@code BigDecimal} (any number that is not a plain CBOR integer), {@code List}, {@code Map} with string keys (numeric
 * keys are converted to digits), {@link TaggedValue}, or null. Not thread-safe.
 *
 * <p>Jackson is not used because it reads large positive numbers as negative.
 */
public final class CborReader {
    /** Expressions nest deeply, because each AND contains the next one. Items have a much lower limit. */
    private static final int LEVELS_MAX = 1000;

    /** More heap than the values of any valid item take: 82,000 nested maps of one entry need 21 MiB. */
    private static final int HEAP_MAX_BYTES = 22 << 20;

    /** A number that DynamoDB can store takes at most 53 bytes. Parsing time grows with the square of the length. */
    private static final int NUMBER_MAX_BYTES = 128;

    /**
     * The maximum initial capacity. Lists and maps grow as their elements arrive, regardless of their declared size.
     */
    private static final int EXPECTED_MAX = 10;

    static final int TAG_POSITIVE = 2;
    static final int TAG_NEGATIVE = 3;
    static final int TAG_DECIMAL = 4;

    /** Marks an indefinite length. */
    private static final int OPEN = 31;

    private static final byte END = (byte) 0xFF;

    private final ByteBuffer in;
    private final ParsedMemory memory;
    private int levels;
    private long heapBytes;

    /** Creates a reader for {@code bytes}, which contain complete values. The caller must have limited their size. */
    public CborReader(byte[] bytes) {
        this(bytes, ParsedMemory.unlimited());
    }

    private CborReader(byte[] bytes, ParsedMemory memory) {
        this.in = ByteBuffer.wrap(bytes);
        this.memory = memory;
    }

    /** All values in {@code bytes}. The caller must have limited their size. */
    public static List<Object> readAll(byte[] bytes) {
        return readAll(bytes, ParsedMemory.unlimited());
    }

    /** All values in {@code bytes}, charged to {@code memory}. */
    public static List<Object> readAll(byte[] bytes, ParsedMemory memory) {
        CborReader reader = new CborReader(bytes, memory);
        List<Object> values = new ArrayList<>();
        while (reader.in.hasRemaining()) {
            values.add(reader.next());
        }
        return values;
    }

    /** The next value; there must be one. */
    public Object next() {
        try {
            return value();
        } catch (BufferUnderflowException e) {
            throw new CborException("a value is missing or truncated");
        }
    }

    /** The number of bytes read so far. Other data may follow them. */
    public int position() {
        return in.position();
    }

    private Object value() {
        if (++levels > LEVELS_MAX) {
            throw new CborException("values are nested more than " + LEVELS_MAX + " levels deep");
        }
        long before = heapBytes;
        int head = in.get() & 0xFF;
        int type = head >> 5;
        int info = head & 31;
        Object value = switch (type) {
            case 0 -> whole(argument(info));
            case 1 -> belowZero(argument(info));
            case 2 -> bytes(type, info);
            case 3 -> Utf8.text(bytes(type, info));
            case 4 -> list(info);
            case 5 -> map(info);
            case 6 -> tagged(argument(info));
            default -> simple(info);
        };
        levels--;
        // The parts of a number are garbage once it has been built.
        charge(heapOf(value) - (value instanceof Number ? heapBytes - before : 0));
        return value;
    }

    /** The heap size of a value, excluding nested values. */
    private static long heapOf(Object value) {
        return HeapSize.ELEMENT
                + switch (value) {
                    case null -> 0;
                    case Boolean shared -> 0;
                    case List<?> list -> HeapSize.LIST;
                    case Map<?, ?> map -> HeapSize.MAP + (long) map.size() * (HeapSize.ENTRY - HeapSize.SCALAR);
                    default -> HeapSize.SCALAR;
                };
    }

    private void charge(long bytes) {
        heapBytes += bytes;
        if (heapBytes > HEAP_MAX_BYTES) {
            throw ApiError.validation(ItemSize.TOO_LARGE);
        }
        memory.add(bytes);
    }

    /** Returns an unsigned 64-bit number. */
    private long argument(int info) {
        return switch (info) {
            case 24 -> in.get() & 0xFF;
            case 25 -> in.getShort() & 0xFFFF;
            case 26 -> in.getInt() & 0xFFFF_FFFFL;
            case 27 -> in.getLong();
            case 28, 29, 30, OPEN -> throw new CborException("a value has an invalid initial byte");
            default -> info;
        };
    }

    private static Number whole(long unsigned) {
        if (unsigned < 0) {
            return new BigDecimal(Long.toUnsignedString(unsigned));
        }
        return unsigned;
    }

    private static Number belowZero(long unsigned) {
        if (unsigned < 0) {
            return new BigDecimal(Long.toUnsignedString(unsigned)).negate().subtract(BigDecimal.ONE);
        }
        return ~unsigned;
    }

    /** Reads a byte string or a text string. {@code type} is the major type of its chunks. */
    private byte[] bytes(int type, int info) {
        if (info != OPEN) {
            return take(argument(info));
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        while (hasNext(-1)) {
            int head = in.get() & 0xFF;
            if (head >> 5 != type) {
                throw new CborException("a chunk of a text or byte string has a different type");
            }
            all.writeBytes(take(argument(head & 31)));
        }
        return all.toByteArray();
    }

    private byte[] take(long length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[(int) length];
        in.get(bytes);
        return bytes;
    }

    private List<Object> list(int info) {
        long size = size(info);
        List<Object> list = new ArrayList<>(expected(size));
        for (long left = size; hasNext(left); left--) {
            list.add(value());
        }
        return list;
    }

    private Map<String, Object> map(int info) {
        long size = size(info);
        Map<String, Object> map = LinkedHashMap.newLinkedHashMap(expected(size));
        for (long left = size; hasNext(left); left--) {
            Object key = value();
            if (!(key instanceof String || key instanceof Long)) {
                throw new CborException("a map has a key that is neither text nor number");
            }
            map.put(key.toString(), value());
        }
        return map;
    }

    /** The number of elements; negative for an indefinite length. */
    private long size(int info) {
        if (info == OPEN) {
            return -1;
        }
        long size = argument(info);
        if (size < 0) {
            throw new BufferUnderflowException();
        }
        return size;
    }

    private static int expected(long size) {
        return Math.clamp(size, 0, EXPECTED_MAX);
    }

    /** For an indefinite length, indicated by a negative {@code left}, also consumes the break code. */
    private boolean hasNext(long left) {
        if (left >= 0) {
            return left > 0;
        }
        in.mark();
        if (in.get() == END) {
            return false;
        }
        in.reset();
        return true;
    }

    private Object tagged(long tag) {
        if (tag != (int) tag) {
            throw new CborException("unknown tag " + Long.toUnsignedString(tag));
        }
        Object value = value();
        return switch ((int) tag) {
            case TAG_POSITIVE -> new BigDecimal(large(value));
            case TAG_NEGATIVE -> new BigDecimal(large(value).not());
            case TAG_DECIMAL -> decimal(value);
            default -> value instanceof Number ? value : new TaggedValue((int) tag, value);
        };
    }

    private static BigInteger large(Object value) {
        if (value instanceof byte[] bytes && bytes.length <= NUMBER_MAX_BYTES) {
            return new BigInteger(1, bytes);
        }
        throw new CborException("a bignum is malformed or has too many digits");
    }

    private static BigDecimal decimal(Object value) {
        if (value instanceof List<?> parts && parts.size() == 2 && parts.getFirst() instanceof Long exponent) {
            // An exponent outside this range is far too large or too small anyway.
            int scale = -Math.clamp(exponent, -Integer.MAX_VALUE, Integer.MAX_VALUE);
            if (parts.getLast() instanceof Long digits) {
                return BigDecimal.valueOf(digits, scale);
            }
            if (parts.getLast() instanceof BigDecimal digits && digits.scale() == 0) {
                return new BigDecimal(digits.unscaledValue(), scale);
            }
        }
        throw new CborException("a decimal fraction must consist of an exponent and a mantissa");
    }

    /** Converts a float to the shortest decimal that round-trips, because JavaScript has no other numbers. */
    private Object simple(int info) {
        return switch (info) {
            case 20 -> false;
            case 21 -> true;
            case 22 -> null;
            case 25 -> finite(Float.toString(Float.float16ToFloat(in.getShort())));
            case 26 -> finite(Float.toString(in.getFloat()));
            case 27 -> finite(Double.toString(in.getDouble()));
            default -> throw new CborException("a value has an invalid initial byte");
        };
    }

    private static BigDecimal finite(String number) {
        if (number.endsWith("N") || number.endsWith("y")) {
            throw new CborException("not a finite number: " + number);
        }
        return new BigDecimal(number);
    }
}
