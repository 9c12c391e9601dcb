package dev.tepui.storage.simulation.workload;

import dev.tepui.storage.simulation.history.Access;
import dev.tepui.storage.simulation.history.Version;
import java.util.Objects;

/**
 * A random write of one item, as a request and as the model sees it.
 *
 * @param kind Put, Update or Delete
 * @param members the members of the request, other than the table
 */
record ItemWrite(String kind, String members, Access access) {
    private static final int INDEX_KEYS = 5;

    static ItemWrite put(Scenario scenario, String key) {
        String id = scenario.newId("w");
        String indexed = scenario.loop.chance(0.8) ? ", 'g': " + indexKey(scenario) : "";
        if (scenario.has(Feature.INDEXES)) {
            indexed += ", 'e': {'L': [{'N': '%d'}, {'N': '0'}]}"
                    .formatted(scenario.loop.random().nextInt(1, 100));
        }
        return new ItemWrite(
                "Put",
                "'Item': {'pk': {'S': '%s'}, 'v': {'S': '%s'}%s}".formatted(key, id, indexed),
                new Access(key, any -> true, before -> new Version(id, 0)));
    }

    static ItemWrite delete(String key) {
        return new ItemWrite("Delete", key(key), new Access(key, any -> true, before -> Version.ABSENT));
    }

    /** Increments the counter, if the item has a state or unconditionally if that is null. */
    static ItemWrite update(Scenario scenario, String key, Version expectedOrNull) {
        String id = scenario.newId("w");
        String values = "':v': {'S': '%s'}, ':one': {'N': '1'}".formatted(id);
        String assignments = "v = :v";
        if (scenario.loop.chance(0.6)) {
            assignments += ", g = :g";
            values += ", ':g': " + indexKey(scenario);
        }
        String condition = "";
        if (expectedOrNull != null && expectedOrNull.exists()) {
            condition = ", 'ConditionExpression': 'v = :old'";
            values += ", ':old': {'S': '" + expectedOrNull.writer() + "'}";
        } else if (expectedOrNull != null) {
            condition = ", 'ConditionExpression': 'attribute_not_exists(pk)'";
        }
        return new ItemWrite(
                "Update",
                key(key) + ", 'UpdateExpression': 'SET " + assignments + " ADD n :one', 'ExpressionAttributeValues': {"
                        + values + "}" + condition,
                new Access(
                        key,
                        before -> expectedOrNull == null || Objects.equals(before.writer(), expectedOrNull.writer()),
                        before -> new Version(id, before.counter() + 1)));
    }

    static String key(String key) {
        return "'Key': {'pk': {'S': '" + key + "'}}";
    }

    static String indexKey(Scenario scenario) {
        return "{'S': 'g" + scenario.loop.random().nextInt(INDEX_KEYS) + "'}";
    }
}
