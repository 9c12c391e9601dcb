package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.IndexSchema;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The capacity units that a request has consumed.
 *
 * @param table the units of the table itself
 * @param local the units of each affected local secondary index, by name
 * @param global the units of each affected global secondary index, by name
 * @param vectorBytes the bytes written to each affected vector index, by name; they consume no units
 */
public record CapacityUnits(
        double table, Map<String, Double> local, Map<String, Double> global, Map<String, Double> vectorBytes) {
    /** No consumption. */
    public static final CapacityUnits NONE = ofTable(0);

    /** The units of a request that wrote no vectors. */
    public CapacityUnits(double table, Map<String, Double> local, Map<String, Double> global) {
        this(table, local, global, Map.of());
    }

    /** The units of a request that affected no index. */
    public static CapacityUnits ofTable(double units) {
        return new CapacityUnits(units, Map.of(), Map.of());
    }

    /**
     * The units of one write, based on the larger of the old and new item.
     *
     * @param local the names of the table's local secondary indexes
     * @param placed the other indexes that the write requested units for, by name and in that order
     */
    static CapacityUnits ofWrite(Reply.Footprint footprint, List<String> local, Map<String, IndexSchema> placed) {
        double table = Capacity.writeUnits(Math.max(footprint.oldBytes(), footprint.newBytes()));
        List<Integer> units = footprint.indexUnits();
        if (units.isEmpty()) {
            return ofTable(table);
        }
        CapacityUnits all = new CapacityUnits(table, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        Iterator<Integer> next = units.iterator();
        local.forEach(index -> note(index, next, all.local));
        // An update whose units are not counted reports only the indexes whose keys it changes.
        if (units.size() == local.size() + placed.size()) {
            placed.forEach(
                    (index, schema) -> note(index, next, schema.vector() == null ? all.global : all.vectorBytes));
        }
        return all;
    }

    private static void note(String index, Iterator<Integer> next, Map<String, Double> units) {
        int taken = next.next();
        if (taken > 0) {
            units.put(index, (double) taken);
        }
    }

    /** The total of the table and all indexes. */
    double total() {
        double sum = withoutGlobal();
        for (double units : global.values()) {
            sum += units;
        }
        return sum;
    }

    /** The units of the table and its local secondary indexes, which share the table's throughput. */
    public double withoutGlobal() {
        double sum = table;
        for (double units : local.values()) {
            sum += units;
        }
        return sum;
    }

    /**
     * Doubles the units, as for a transaction, except those of global secondary indexes. These are updated after the
     * commit, by ordinary writes. Source: DynamoDB's developer guide, and measurements on AWS.
     */
    public CapacityUnits twice() {
        return plus(new CapacityUnits(table, local, Map.of(), vectorBytes));
    }

    /** The sum of both. */
    public CapacityUnits plus(CapacityUnits other) {
        return new CapacityUnits(
                table + other.table,
                sum(local, other.local),
                sum(global, other.global),
                sum(vectorBytes, other.vectorBytes));
    }

    private static Map<String, Double> sum(Map<String, Double> one, Map<String, Double> other) {
        Map<String, Double> sum = new TreeMap<>(one);
        other.forEach((index, units) -> sum.merge(index, units, Double::sum));
        return sum;
    }
}
