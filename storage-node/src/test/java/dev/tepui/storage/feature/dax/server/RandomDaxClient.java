package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Sends random DAX requests for the items of a table whose keys {@code pk} and {@code sk} are strings. */
public final class RandomDaxClient implements AutoCloseable {
    private static final long UPDATE_ITEM = 1425579023L;
    private static final long QUERY = -931250863L;
    private static final long SCAN = -1875390620L;
    private static final long BATCH_GET_ITEM = -697851100L;
    private static final long TRANSACT_GET_ITEMS = 1866287579L;
    private static final long TRANSACT_WRITE_ITEMS = -1160037738L;

    // The protocol's numbers for the nodes of expressions.
    private static final int EQUAL = 0;
    private static final int NOT_EXISTS = 12;
    private static final int VALUE = 17;
    private static final int PATH = 18;
    private static final int SET = 19;

    // The protocol's numbers for options.
    private static final int PROJECTION = 0;
    private static final int RETURN_VALUES = 7;
    private static final int UPDATE = 8;
    private static final int INDEX = 11;
    private static final int LIMIT = 13;
    private static final int CONDITION_CHECK = 12;

    /** A request and its response as text in which every string can be found. */
    public record Exchange(String request, boolean succeeded, String response) {}

    private final RawDax connection;
    private final RandomGenerator random;

    /** Connects to a loopback port. */
    public RandomDaxClient(int port, RandomGenerator random) throws IOException {
        this.random = random;
        connection = new RawDax(port, Duration.ofSeconds(20)).send(RawDax.handshake(1), DaxAccessTest.authorisation());
    }

    /** Sends a request of a random kind that uses these names; {@code index} must be a local secondary index. */
    public Exchange send(String tableName, String index, String pk, String attribute) throws IOException {
        byte[] table = RawDax.utf8(tableName);
        byte[] key = RawDax.join(cbor(pk), RawDax.utf8("1"));
        List<?> path = List.of(PATH, attribute);
        byte[] projection = random.nextInt(3) == 0 ? null : cbor(List.of(1, List.of(path)));
        Map<Integer, Object> read = new TreeMap<>();
        read.put(PROJECTION, projection);
        Map<Integer, Object> page = new TreeMap<>(read);
        page.put(LIMIT, 1);
        page.put(INDEX, random.nextBoolean() ? null : RawDax.utf8(index));
        byte[] keyCondition = cbor(List.of(1, List.of(EQUAL, List.of(PATH, "pk"), List.of(VALUE, 0)), List.of(pk)));
        byte[] copy = cbor(List.of(1, List.of(List.of(SET, List.of(PATH, "note"), path)), List.of()));
        byte[] absent = cbor(List.of(1, List.of(NOT_EXISTS, path), List.of()));
        List<?> none = Collections.singletonList(null);
        return switch (random.nextInt(8)) {
            case 0 -> call(RawDax.GET_ITEM, table, key, read);
            case 1 -> call(QUERY, table, keyCondition, page);
            case 2 -> call(SCAN, table, page);
            case 3 ->
                call(UPDATE_ITEM, table, key, new TreeMap<>(Map.of(UPDATE, copy, RETURN_VALUES, random.nextInt(1, 6))));
            case 4 -> call(RawDax.DELETE_ITEM, table, key, Map.of(RETURN_VALUES, random.nextInt(1, 3)));
            case 5 -> call(BATCH_GET_ITEM, Map.of(tableName, Arrays.asList(0, projection, List.of(key))), null);
            case 6 ->
                call(TRANSACT_GET_ITEMS, List.of(table), List.of(key), Collections.singletonList(projection), null);
            default ->
                call(
                        TRANSACT_WRITE_ITEMS,
                        List.of(CONDITION_CHECK),
                        List.of(table),
                        List.of(key),
                        none,
                        null,
                        List.of(random.nextInt(1, 3)),
                        List.of(absent),
                        none,
                        null);
        };
    }

    private Exchange call(long method, Object... arguments) throws IOException {
        byte[] request = RawDax.request(method, out -> Arrays.stream(arguments).forEach(value -> write(value, out)));
        RawDax.Response response = connection.send(request).readFrame();
        return new Exchange(
                method + " " + text(Arrays.asList(arguments)), response.codes().isEmpty(), text(response.values()));
    }

    private static byte[] cbor(Object value) {
        CborWriter out = new CborWriter();
        write(value, out);
        return out.toBytes();
    }

    private static void write(Object value, CborWriter out) {
        switch (value) {
            case null -> out.nil();
            case Integer number -> out.number(number);
            case String text -> out.text(text);
            case byte[] bytes -> out.bytes(bytes);
            case List<?> list -> {
                out.beginArray(list.size());
                list.forEach(element -> write(element, out));
                out.endArray();
            }
            case Map<?, ?> map -> {
                out.beginMap(map.size());
                map.forEach((key, member) ->
                        write(member, key instanceof Integer number ? out.key(number) : out.key((String) key)));
                out.endMap();
            }
            default -> throw new IllegalArgumentException("No CBOR value: " + value);
        }
    }

    private static String text(Object value) {
        return switch (value) {
            case byte[] bytes -> new String(bytes, StandardCharsets.ISO_8859_1);
            case Collection<?> all ->
                all.stream().map(RandomDaxClient::text).toList().toString();
            case Map<?, ?> map -> map.keySet() + "=" + text(map.values());
            case null, default -> String.valueOf(value);
        };
    }

    @Override
    public void close() {
        connection.close();
    }
}
