package dev.tepui.storage.differential;

import dev.tepui.storage.differential.TableDefinition.Index;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.ItemSize;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A reference implementation of secondary indexes that stores nothing: it derives an index from the table's items. It
 * supports the requests of {@link RandomIndexedWrites} and {@link RandomGlobalRequests}.
 */
final class NaiveIndexes {
    private static final int LOCAL_ENTRY_OVERHEAD_BYTES = 100;

    /** One clause of a key condition. */
    private record Clause(String attribute, String comparator, Object value) {
        boolean holds(Map<String, Object> entry) {
            int order = compare(entry.get(attribute), value);
            return comparator.contains(order < 0 ? "<" : order > 0 ? ">" : "=");
        }
    }

    private final TableDefinition table;

    NaiveIndexes(TableDefinition table) {
        this.table = table;
    }

    /** The ConsumedCapacity of a write that changes an item. Either version may be null. */
    Map<String, Object> capacity(Map<String, Object> before, Map<String, Object> after, boolean perIndex) {
        double total = Math.max(1, Math.max(units(before, 0), units(after, 0)));
        Map<String, Object> capacity = new TreeMap<>(Map.of("Table", Map.of("CapacityUnits", total)));
        for (Index index : table.indexes()) {
            double units = units(index, index.entry(before), index.entry(after));
            if (units > 0) {
                Json.object(capacity.computeIfAbsent(index.kind(), unused -> new TreeMap<>()))
                        .put(index.name(), Map.of("CapacityUnits", units));
            }
            total += units;
        }
        if (!perIndex) {
            capacity.clear();
        }
        capacity.putAll(Map.of("TableName", table.name(), "CapacityUnits", total));
        return capacity;
    }

    /** An unchanged entry is free, a change in place is one write, and a change of the key is a delete and a put. */
    private static double units(Index index, Map<String, Object> before, Map<String, Object> after) {
        if (Objects.equals(before, after)) {
            return 0;
        }
        int overhead = index.kind().equals(TableDefinition.LOCAL_INDEXES) ? LOCAL_ENTRY_OVERHEAD_BYTES : 0;
        boolean inPlace = before != null && after != null && order(index.key()).compare(before, after) == 0;
        return inPlace
                ? Math.max(units(before, overhead), units(after, overhead))
                : units(before, overhead) + units(after, overhead);
    }

    private static double units(Map<String, Object> item, int overheadBytes) {
        if (item == null) {
            return 0;
        }
        long bytes = Json.attributes(item).entrySet().stream()
                .mapToLong(attribute -> attribute.getKey().length() + ItemSize.of(attribute.getValue()))
                .sum();
        return Math.ceil((bytes + overheadBytes) / 1024.0);
    }

    /** Whether a Query or Scan of a global secondary index is valid. */
    boolean isValid(Map<String, Object> read) {
        Index index = index(read);
        boolean needsTable = "ALL_ATTRIBUTES".equals(read.get("Select"))
                ? index.projected() != null
                : index.projected() != null && !index.projected().containsAll(projection(read));
        return !needsTable && (!read.containsKey("KeyConditionExpression") || isValid(index, clauses(read)));
    }

    /** The clauses must cover a prefix of the key. Only the last one may be a range, and only on a sort key. */
    private static boolean isValid(Index index, List<Clause> clauses) {
        List<String> attributes = clauses.stream().map(Clause::attribute).toList();
        int equalities = Math.max(index.partitionKey().size(), clauses.size() - 1);
        return clauses.size() >= equalities
                && attributes.equals(index.key().subList(0, clauses.size()))
                && clauses.stream()
                        .limit(equalities)
                        .allMatch(clause -> clause.comparator().equals("="));
    }

    /**
     * The items that a valid Query or Scan returns. They are ordered by the key of the index, and then by that of the
     * table.
     */
    List<Map<String, Object>> read(Map<String, Object> read, List<Map<String, Object>> items) {
        Index index = index(read);
        List<Clause> clauses = read.containsKey("KeyConditionExpression") ? clauses(read) : List.of();
        List<String> projection = projection(read);
        List<Map<String, Object>> found = items.stream()
                .map(index::entry)
                .filter(entry -> entry != null && clauses.stream().allMatch(clause -> clause.holds(entry)))
                .sorted(order(index.key()).thenComparing(order(table.key())))
                .map(entry -> projection.isEmpty() ? entry : TableDefinition.only(projection, entry))
                .toList();
        return Boolean.FALSE.equals(read.get("ScanIndexForward")) ? found.reversed() : found;
    }

    private Index index(Map<String, Object> read) {
        return table.indexes().stream()
                .filter(index -> index.name().equals(read.get("IndexName")))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> projection(Map<String, Object> read) {
        return read.get("ProjectionExpression") instanceof String names ? List.of(names.split(", ")) : List.of();
    }

    private static List<Clause> clauses(Map<String, Object> query) {
        Map<String, Object> values = Json.object(query.get("ExpressionAttributeValues"));
        return Arrays.stream(query.get("KeyConditionExpression").toString().split(" AND "))
                .map(clause -> clause.split(" "))
                .map(tokens -> new Clause(tokens[0], tokens[1], values.get(tokens[2])))
                .toList();
    }

    private static Comparator<Map<String, Object>> order(List<String> attributes) {
        return (left, right) -> attributes.stream()
                .mapToInt(name -> compare(left.get(name), right.get(name)))
                .filter(order -> order != 0)
                .findFirst()
                .orElse(0);
    }

    private static int compare(Object left, Object right) {
        return Json.attribute(left) instanceof AttributeValue.N(var number)
                ? number.compareTo(((AttributeValue.N) Json.attribute(right)).value())
                : Arrays.compareUnsigned(bytes(left), bytes(right));
    }

    private static byte[] bytes(Object value) {
        return switch (Json.attribute(value)) {
            case AttributeValue.S(var text) -> text.getBytes(StandardCharsets.UTF_8);
            case AttributeValue.B(var bytes) -> bytes.array();
            default -> throw new IllegalArgumentException("Not a string or binary value: " + value);
        };
    }
}
