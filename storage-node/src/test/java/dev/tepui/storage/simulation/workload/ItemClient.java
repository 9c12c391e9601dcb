package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.history.Access;
import dev.tepui.storage.simulation.history.Request;
import dev.tepui.storage.simulation.history.Version;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sends random item requests to the shared table, one at a time, and records them in the history. */
final class ItemClient implements Workload {
    private static final List<String> FAMILIES = List.of("a", "b", "c", "d", "e", "f");
    private static final int FAMILY_KEYS = 3;

    static final List<String> KEYS =
            FAMILIES.stream().flatMap(family -> keysOf(family).stream()).toList();

    private static final String TABLE = "'TableName': '" + Scenario.TABLE + "'";

    private final Scenario scenario;
    private final EventLoop loop;
    private final Client client;
    private final Map<String, Version> seen = new HashMap<>();
    private final List<Consumer<String>> kinds = new ArrayList<>();
    private long beginMicros;

    ItemClient(Scenario scenario) {
        this.scenario = scenario;
        loop = scenario.loop;
        client = scenario.client;
        kinds.addAll(List.of(this::get, key -> write(ItemWrite.put(scenario, key)), key -> write(randomWrite(key))));
        if (scenario.has(Feature.BATCHES)) {
            kinds.addAll(List.of(key -> writeBatch(), key -> getBatch()));
        }
        if (scenario.has(Feature.TRANSACTIONS)) {
            kinds.addAll(List.of(this::writeTransaction, this::writeTransaction, this::getTransaction));
        }
        if (scenario.has(Feature.PARTIQL)) {
            kinds.add(this::executeStatement);
        }
    }

    private static List<String> keysOf(String family) {
        return IntStream.range(0, FAMILY_KEYS)
                .mapToObj(number -> family + "-" + number)
                .toList();
    }

    @Override
    public void run() {
        scenario.repeatRequests(loop.pick(List.of(300, 1_000, 2_000)), () -> {
            // Short bursts make requests overlap.
            for (int count = loop.random().nextInt(1, 4); count > 0; count--) {
                beginMicros = loop.nowMicros();
                loop.pick(kinds).accept(loop.pick(KEYS));
            }
        });
    }

    private ItemWrite randomWrite(String key) {
        if (scenario.has(Feature.CONDITIONS) && loop.chance(0.4)) {
            return ItemWrite.update(scenario, key, seen.getOrDefault(key, Version.ABSENT));
        }
        if (scenario.has(Feature.COUNTERS) && loop.chance(0.6)) {
            return ItemWrite.update(scenario, key, null);
        }
        return putOrDelete(key);
    }

    private ItemWrite putOrDelete(String key) {
        return loop.chance(0.6) ? ItemWrite.put(scenario, key) : ItemWrite.delete(key);
    }

    private void get(String key) {
        boolean isConsistent = loop.chance(0.8);
        Response response =
                call("GetItem", "{%s, %s, 'ConsistentRead': %b}".formatted(TABLE, ItemWrite.key(key), isConsistent));
        if (response.isSuccess()) {
            addRead(isConsistent ? beginMicros : 0, key, response.body().path("Item"));
        }
    }

    private void addRead(long sinceMicros, String key, JsonNode item) {
        seen.put(key, Version.of(item));
        scenario.history.addRead("read", sinceMicros, loop.nowMicros(), key, Version.of(item));
    }

    private void write(ItemWrite write) {
        Response response = call(
                write.kind() + "Item",
                "{%s, %s, 'ReturnValues': 'ALL_OLD', 'ReturnValuesOnConditionCheckFailure': 'ALL_OLD'}"
                        .formatted(TABLE, write.members()),
                "ConditionalCheckFailedException");
        Access access = write.access();
        if (response.isSuccess()) {
            Version before = Version.of(response.body().path("Attributes"));
            seen.put(access.key(), access.effect().apply(before));
            add(write.members() + " found " + before, false, List.of(access.seeing(before)));
        } else if (response.isUnknown()) {
            add(write.members(), true, List.of(access));
        } else if (!response.isTransient()) {
            Version before = Version.of(response.body().path("Item"));
            seen.put(access.key(), before);
            loop.reach(Situation.CONDITION_FAILED);
            add(
                    write.members() + " failed at " + before,
                    false,
                    List.of(access.failed().seeing(before)));
        }
    }

    private List<String> someOf(List<String> keys, int count) {
        List<String> shuffled = new ArrayList<>(keys);
        Collections.shuffle(shuffled, loop.random());
        return shuffled.subList(0, count);
    }

    private void writeBatch() {
        List<ItemWrite> writes = someOf(KEYS, 4).stream().map(this::putOrDelete).toList();
        Response response = call(
                "BatchWriteItem",
                "{'RequestItems': {'%s': [%s]}}"
                        .formatted(
                                Scenario.TABLE,
                                join(writes, write -> "{'%sRequest': {%s}}".formatted(write.kind(), write.members()))));
        List<String> unprocessed = response.body().path("UnprocessedItems").findValues("pk").stream()
                .map(key -> key.get("S").asText())
                .toList();
        for (ItemWrite write : writes) {
            boolean isDone =
                    response.isSuccess() && !unprocessed.contains(write.access().key());
            // An unprocessed write may have an unknown outcome.
            if (response.isSuccess() || response.isUnknown()) {
                add("in a batch " + write.members(), !isDone, List.of(write.access()));
            }
        }
    }

    private void getBatch() {
        List<String> keys = someOf(KEYS, 4);
        Response response = call(
                "BatchGetItem",
                "{'RequestItems': {'%s': {'ConsistentRead': true, 'Keys': [%s]}}}"
                        .formatted(Scenario.TABLE, join(keys, key -> "{'pk': {'S': '" + key + "'}}")));
        if (response.isSuccess() && response.body().path("UnprocessedKeys").isEmpty()) {
            Map<String, JsonNode> found = new HashMap<>();
            response.body()
                    .at("/Responses/" + Scenario.TABLE)
                    .forEach(item -> found.put(item.at("/pk/S").asText(), item));
            keys.forEach(key -> addRead(beginMicros, key, found.getOrDefault(key, MissingNode.getInstance())));
        }
    }

    private List<String> someOfFamily(String key) {
        return someOf(keysOf(key.substring(0, 1)), loop.random().nextInt(2, FAMILY_KEYS + 1));
    }

    private void writeTransaction(String key) {
        List<ItemWrite> writes =
                someOfFamily(key).stream().map(this::randomWrite).toList();
        String actions = join(writes, write -> "{'%s': {%s, %s}}".formatted(write.kind(), TABLE, write.members()));
        Response response = call(
                "TransactWriteItems",
                "{'ClientRequestToken': '%s', 'TransactItems': [%s]}".formatted(scenario.newId("t"), actions),
                "TransactionCanceledException");
        if (response.isSuccess() || response.isUnknown()) {
            add(
                    "transaction " + join(writes, ItemWrite::members),
                    response.isUnknown(),
                    writes.stream().map(ItemWrite::access).toList());
            return;
        }
        List<String> reasons = response.body().findValuesAsText("Code");
        if (reasons.contains("TransactionConflict")) {
            loop.reach(Situation.TRANSACTION_CONFLICT);
        }
        int failed = reasons.indexOf("ConditionalCheckFailed");
        if (failed >= 0) {
            add(
                    "failed condition " + writes.get(failed).members(),
                    false,
                    List.of(writes.get(failed).access().failed()));
        }
    }

    private void getTransaction(String key) {
        List<String> keys = someOfFamily(key);
        Response response = call(
                "TransactGetItems",
                "{'TransactItems': [%s]}"
                        .formatted(join(keys, each -> "{'Get': {%s, %s}}".formatted(TABLE, ItemWrite.key(each)))),
                "TransactionCanceledException");
        if (response.isSuccess()) {
            List<Version> found = IntStream.range(0, keys.size())
                    .mapToObj(index -> Version.of(response.body().at("/Responses/" + index + "/Item")))
                    .toList();
            add(
                    "transactional read " + keys + " = " + found,
                    false,
                    IntStream.range(0, keys.size())
                            .mapToObj(index -> Access.read(keys.get(index), found.get(index)))
                            .toList());
        }
    }

    /** Inserts the item, or updates it if it is unchanged. */
    private void executeStatement(String key) {
        String id = scenario.newId("w");
        String expected = seen.getOrDefault(key, Version.ABSENT).writer();
        String statement = expected == null
                ? "INSERT INTO %s VALUE {\\u0027v\\u0027: ?, \\u0027pk\\u0027: ?}"
                : "UPDATE %s SET v = ? WHERE pk = ? AND v = ?";
        String parameters =
                join(Stream.of(id, key, expected).filter(Objects::nonNull).toList(), value -> "{'S': '" + value + "'}");
        Response response = call(
                "ExecuteStatement",
                "{'Statement': '%s', 'Parameters': [%s]}".formatted(statement.formatted(Scenario.TABLE), parameters),
                "ConditionalCheckFailedException",
                "DuplicateItemException");
        Access access = new Access(
                key, before -> Objects.equals(before.writer(), expected), before -> new Version(id, before.counter()));
        if (response.isSuccess() || response.isUnknown()) {
            add("statement " + parameters, response.isUnknown(), List.of(access));
        } else if (!response.isTransient()) {
            add("failed statement " + parameters, false, List.of(access.failed()));
        }
    }

    private Response call(String operation, String request, String... errors) {
        Response response = client.call(operation, request);
        return response.isTransient() ? response : response.expecting(errors);
    }

    private void add(String text, boolean isUnknown, List<Access> accesses) {
        scenario.history.add(new Request(text, beginMicros, isUnknown ? Request.UNKNOWN : loop.nowMicros(), accesses));
    }

    private static <T> String join(List<T> elements, Function<T, String> format) {
        return elements.stream().map(format).collect(Collectors.joining(", "));
    }
}
