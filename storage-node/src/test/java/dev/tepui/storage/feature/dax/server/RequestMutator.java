package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.cbor.TaggedValue;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Mutates DAX requests for fuzzing: either their values, including those nested in byte strings, or their raw bytes.
 */
final class RequestMutator {
    /** Represents null, which the JDK's immutable lists reject. */
    private static final Object NULL = new Object();

    private static final List<Object> SCALARS = List.of(
            NULL,
            true,
            false,
            0L,
            1L,
            2L,
            -1L,
            17L,
            300L,
            Long.MAX_VALUE,
            Long.MIN_VALUE,
            new BigDecimal("0.1"),
            new BigDecimal("1E-131"),
            new BigDecimal("1E126"),
            new BigDecimal("1E400000000"),
            new BigDecimal("-1E-400000000"),
            new BigDecimal("9".repeat(39)),
            "",
            "colour",
            "customer",
            "orders",
            "S",
            "\0",
            "ä🙂",
            "x".repeat(3_000),
            new byte[0],
            new byte[] {0},
            new byte[] {(byte) 0x80},
            new byte[3_000],
            List.of(),
            Map.of());

    private static final int[] TAGS = {0, 2, 3, 4, 3321, 3322, 3323, 3324, 99, Integer.MAX_VALUE};

    /** Covers the numbers that DynamoDB can store, and some more. */
    private static final int LARGEST_SCALE = 200;

    private static final int NESTING_MAX = 1_500;

    private final RandomGenerator random;

    /** Values that occur in the recorded requests. */
    private final List<Object> known = new ArrayList<>();

    RequestMutator(RandomGenerator random, List<byte[]> requests) {
        this.random = random;
        requests.forEach(request -> collect(values(request)));
    }

    private void collect(Object value) {
        known.add(value);
        switch (value) {
            case List<?> list -> list.forEach(this::collect);
            case Map<?, ?> map -> map.values().forEach(this::collect);
            case TaggedValue tagged -> collect(tagged.value());
            case byte[] bytes -> {
                List<Object> inner = values(bytes);
                if (inner != null) {
                    collect(inner);
                }
            }
            case null, default -> {}
        }
    }

    /** All values in a byte string; null if it contains none. */
    private static List<Object> values(byte[] bytes) {
        try {
            List<Object> values = CborReader.readAll(bytes);
            return values.isEmpty() ? null : values;
        } catch (CborException others) {
            return null;
        }
    }

    /** Returns a complete request with mutated values. */
    byte[] change(byte[] request) {
        List<Object> values = values(request);
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            // Rarely mutates the method, and never the number before it.
            int place = random.nextInt(40) == 0 ? 1 : 2 + random.nextInt(Math.max(1, values.size() - 2));
            if (place == 2 && values.size() > 3 && values.get(2) instanceof byte[] && random.nextInt(10) > 0) {
                // A mutated table name almost never exists.
                place = 3 + random.nextInt(values.size() - 3);
            }
            if (place < values.size()) {
                values.set(place, changed(values.get(place)));
            }
        }
        return write(values);
    }

    /** Returns a request with corrupt, missing or extra bytes. */
    byte[] damage(byte[] request) {
        int at = random.nextInt(request.length);
        int to = Math.min(request.length, at + 1 + random.nextInt(8));
        byte[] before = Arrays.copyOf(request, at);
        return switch (random.nextInt(4)) {
            case 0 -> {
                byte[] flipped = request.clone();
                flipped[at] ^= (byte) (1 << random.nextInt(8));
                yield flipped;
            }
            case 1 -> before.length == 0 ? request : before;
            case 2 -> RawDax.join(before, Arrays.copyOfRange(request, to, request.length), new byte[1]);
            default ->
                RawDax.join(
                        before, Arrays.copyOfRange(request, at, to), Arrays.copyOfRange(request, at, request.length));
        };
    }

    /** Returns the value with one mutation somewhere inside it. */
    private Object changed(Object value) {
        if (random.nextInt(4) > 0) {
            switch (value) {
                case List<?> list
                when !list.isEmpty() -> {
                    return changedList(new ArrayList<>(list));
                }
                case Map<?, ?> map
                when !map.isEmpty() -> {
                    return changedMap(new LinkedHashMap<>(map));
                }
                case TaggedValue(int tag, Object inner) -> {
                    return new TaggedValue(tag, changed(inner));
                }
                case byte[] bytes -> {
                    return changedBytes(bytes);
                }
                case Long number
                when random.nextBoolean() -> {
                    return number + random.nextInt(5) - 2;
                }
                case null, default -> {}
            }
        }
        return other(value);
    }

    private Object other(Object value) {
        int kind = random.nextInt(20);
        if (kind < 12) {
            return known.get(random.nextInt(known.size()));
        } else if (kind < 18) {
            return SCALARS.get(random.nextInt(SCALARS.size()));
        } else if (kind < 19) {
            return new TaggedValue(TAGS[random.nextInt(TAGS.length)], value);
        }
        Object nested = value;
        for (int depth = random.nextInt(random.nextInt(4) == 0 ? NESTING_MAX : 40); depth > 0; depth--) {
            nested = depth % 2 == 0 ? Arrays.asList(nested) : Map.of("M", nested == null ? NULL : nested);
        }
        return nested;
    }

    private List<Object> changedList(List<Object> list) {
        int at = random.nextInt(list.size());
        switch (random.nextInt(8)) {
            case 0 -> list.remove(at);
            case 1 -> list.add(at, list.get(random.nextInt(list.size())));
            case 2 -> list.add(known.get(random.nextInt(known.size())));
            default -> list.set(at, changed(list.get(at)));
        }
        return list;
    }

    private Map<Object, Object> changedMap(Map<Object, Object> map) {
        Object key = new ArrayList<>(map.keySet()).get(random.nextInt(map.size()));
        switch (random.nextInt(6)) {
            case 0 -> map.remove(key);
            // The numbers of options.
            case 1 -> map.put(Integer.toString(random.nextInt(20)), known.get(random.nextInt(known.size())));
            default -> map.put(key, changed(map.get(key)));
        }
        return map;
    }

    private byte[] changedBytes(byte[] bytes) {
        List<Object> inner = bytes.length < 2 ? null : values(bytes);
        if (inner == null || random.nextInt(8) == 0) {
            return bytes.length == 0 ? new byte[1] : damage(bytes);
        }
        return write(changedList(inner));
    }

    private byte[] write(List<Object> values) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Object value : values) {
            CborWriter out = new CborWriter();
            write(value, out);
            all.writeBytes(out.toBytes());
        }
        return all.toByteArray();
    }

    private void write(Object value, CborWriter out) {
        switch (value) {
            case String text -> out.text(text);
            case byte[] bytes -> out.bytes(bytes);
            case Boolean bool -> out.bool(bool);
            case Long number -> out.number(number);
            case BigDecimal number -> write(number, out);
            case TaggedValue(int tag, Object inner) -> write(inner, out.tag(tag));
            case List<?> list -> {
                out.beginArray(list.size());
                list.forEach(element -> write(element, out));
                out.endArray();
            }
            case Map<?, ?> map -> {
                out.beginMap();
                map.forEach((key, element) -> {
                    String name = (String) key;
                    write(element, name.matches("\\d{1,2}") ? out.key(Long.parseLong(name)) : out.key(name));
                });
                out.endMap();
            }
            case null, default -> out.nil();
        }
    }

    private void write(BigDecimal number, CborWriter out) {
        if (Math.abs(number.scale()) > LARGEST_SCALE) {
            // Uses the exponent form, because the plain form would have as many digits as the exponent.
            out.tag(4).beginArray(2).number(-(long) number.scale());
            out.number(number.unscaledValue().longValue()).endArray();
        } else if (random.nextInt(4) == 0) {
            out.floating(number.doubleValue());
        } else {
            out.number(number);
        }
    }
}
