package dev.tepui.storage.metrics;

import dev.tepui.storage.model.identity.Account;
import io.prometheus.client.Collector;
import io.prometheus.client.SimpleCollector;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bounds the cardinality of the label {@code table}. The first {@value #TABLES_MAX} tables that were used and still
 * exist get their own value, and all others of an account share {@value #OTHER_TABLES}. Thread-safe and cheap on hot
 * paths.
 */
public final class TableLabels {
    /** The maximum number of tables with their own label value. */
    public static final int TABLES_MAX = 200;

    /** Label value of all further tables; no table can have this name. */
    static final String OTHER_TABLES = "*";

    private final AtomicInteger tables = new AtomicInteger();
    private final Map<String, String> labels = new ConcurrentHashMap<>();

    /** Returns the label value of a table, or an empty string for null (no table). */
    public String of(String table) {
        if (table == null) {
            return "";
        }
        String known = labels.get(table);
        if (known != null) {
            return known;
        }
        if (tables.get() >= TABLES_MAX) {
            return others(table);
        }
        if (tables.incrementAndGet() > TABLES_MAX) {
            tables.decrementAndGet();
            return others(table);
        }
        if (labels.putIfAbsent(table, table) != null) {
            tables.decrementAndGet();
        }
        return table;
    }

    /** The label value for the further tables of this table's account, so that its chargeback stays complete. */
    public static String others(String table) {
        return Account.of(table).qualify(OTHER_TABLES);
    }

    /** Removes and returns the tables that no longer exist, which frees their slots for others. */
    public List<String> retainTables(Set<String> existing) {
        List<String> gone = dropped(labels.keySet(), existing);
        for (String table : gone) {
            if (labels.remove(table) != null) {
                tables.decrementAndGet();
            }
        }
        return gone;
    }

    /** Returns the label values of tables that no longer exist. */
    static List<String> dropped(Set<String> labels, Set<String> existing) {
        return labels.stream()
                .filter(label -> isTableName(label) && !existing.contains(label))
                .toList();
    }

    /** Whether a value of the label is the name of a table. */
    static boolean isTableName(String label) {
        return !label.isEmpty() && !label.endsWith(OTHER_TABLES);
    }

    /** Removes all series of a table, regardless of their other labels. */
    public static void remove(SimpleCollector<?> from, String table) {
        for (Collector.MetricFamilySamples family : from.collect()) {
            for (Collector.MetricFamilySamples.Sample sample : family.samples) {
                int label = sample.labelNames.indexOf("table");
                if (sample.labelValues.get(label).equals(table)) {
                    from.remove(sample.labelValues.toArray(String[]::new));
                }
            }
        }
    }
}
