package dev.tepui.storage.simulation.workload;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the members of a CreateTable request. The partition key is {@code pk}, and all keys are strings. */
public final class NewTable {
    final String name;
    private final Set<String> attributes = new LinkedHashSet<>(List.of("pk"));
    private final List<String> keys = new ArrayList<>(List.of(key("pk", "HASH")));
    private final List<String> members = new ArrayList<>();
    private String throughput = "";

    public NewTable(String name) {
        this.name = name;
    }

    public static String attribute(String name) {
        return "{'AttributeName': '" + name + "', 'AttributeType': 'S'}";
    }

    /** Returns the definition of a global secondary index of an on-demand table. */
    public static String index(String name, String key, String projection) {
        return index(name, List.of(key(key, "HASH")), projection, "");
    }

    private static String index(String name, List<String> keys, String projection, String throughput) {
        return "{'IndexName': '%s', 'KeySchema': %s, 'Projection': {'ProjectionType': '%s'}%s}"
                .formatted(name, keys, projection, throughput);
    }

    private static String key(String name, String type) {
        return "{'AttributeName': '" + name + "', 'KeyType': '" + type + "'}";
    }

    /** Adds the sort key {@code sk}. */
    public NewTable sorted() {
        attributes.add("sk");
        keys.add(key("sk", "RANGE"));
        return this;
    }

    /** Provisions the table, and an index that is added afterwards. */
    public NewTable provisioned(int reads, int writes) {
        throughput = ", 'ProvisionedThroughput': {'ReadCapacityUnits': %d, 'WriteCapacityUnits': %d}"
                .formatted(reads, writes);
        return this;
    }

    /** Adds the only global secondary index. */
    public NewTable indexedBy(String attribute) {
        attributes.add(attribute);
        return with("'GlobalSecondaryIndexes': ["
                + index("by-" + attribute, List.of(key(attribute, "HASH")), "ALL", throughput) + "]");
    }

    /** Adds the only local secondary index. */
    NewTable locallyIndexedBy(String attribute) {
        attributes.add(attribute);
        return with("'LocalSecondaryIndexes': ["
                + index("local", List.of(keys.getFirst(), key(attribute, "RANGE")), "ALL", "") + "]");
    }

    /** Adds further members of the request. */
    public NewTable with(String... further) {
        members.addAll(List.of(further));
        return this;
    }

    @Override
    public String toString() {
        return "'TableName': '%s', 'BillingMode': '%s', 'AttributeDefinitions': %s, 'KeySchema': %s%s%s"
                .formatted(
                        name,
                        throughput.isEmpty() ? "PAY_PER_REQUEST" : "PROVISIONED",
                        attributes.stream().map(NewTable::attribute).toList(),
                        keys,
                        throughput,
                        members.stream().map(member -> ", " + member).collect(Collectors.joining()));
    }
}
