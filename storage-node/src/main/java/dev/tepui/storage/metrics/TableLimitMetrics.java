package dev.tepui.storage.metrics;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Exports the provisioned and maximum throughput of tables and their indexes, read from the catalogue at every scrape.
 */
public final class TableLimitMetrics extends Collector {
    private static final Map<Units, Metric> PROVISIONED =
            Map.of(Units.READ, Metric.PROVISIONED_READ_UNITS, Units.WRITE, Metric.PROVISIONED_WRITE_UNITS);
    private static final Map<Units, Metric> MAXIMUM =
            Map.of(Units.READ, Metric.MAX_READ_UNITS, Units.WRITE, Metric.MAX_WRITE_UNITS);

    private final Supplier<Catalogue> catalogue;

    /**
     * A table or index with its own throughput.
     *
     * @param index the index name; null for the table
     * @param provisioned the provisioned units; null in on-demand mode
     * @param onDemandMaximum the on-demand maxima; null when not given
     */
    private record Part(String index, Throughput provisioned, Throughput onDemandMaximum) {}

    /** Creates the collector; the caller registers it. */
    public TableLimitMetrics(Supplier<Catalogue> catalogue) {
        this.catalogue = catalogue;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Map<Metric, Map<List<String>, Double>> values = new EnumMap<>(Metric.class);
        PROVISIONED.values().forEach(metric -> values.put(metric, new HashMap<>()));
        MAXIMUM.values().forEach(metric -> values.put(metric, new HashMap<>()));
        Catalogue now = catalogue.get();
        int tables = 0;
        for (Table table : now.tables().values()) {
            boolean hasLabel = tables++ < TableLabels.TABLES_MAX;
            for (Part part : parts(table.definition())) {
                List<String> labels = hasLabel
                        ? List.of(table.name(), part.index() == null ? "" : part.index())
                        : List.of(TableLabels.others(table.name()), "");
                for (Units units : Units.values()) {
                    ScalableDimension dimension = new ScalableDimension(table.name(), part.index(), units);
                    add(values.get(PROVISIONED.get(units)), labels, of(part.provisioned(), units));
                    add(
                            values.get(MAXIMUM.get(units)),
                            labels,
                            maximum(part, now.scaling().get(dimension.text()), units));
                }
            }
        }
        return values.entrySet().stream().map(TableLimitMetrics::family).toList();
    }

    private static List<Part> parts(TableDefinition table) {
        List<Part> parts = new ArrayList<>();
        parts.add(new Part(null, table.provisionedThroughput(), table.options().onDemandThroughput()));
        table.globalIndexes()
                .forEach(index ->
                        parts.add(new Part(index.name(), index.provisionedThroughput(), index.onDemandThroughput())));
        return parts;
    }

    /** A scalable target outlives provisioned mode, and an on-demand maximum has no meaning in provisioned mode. */
    private static long maximum(Part part, ScalableTarget targetOrNull, Units units) {
        if (part.provisioned() == null) {
            return of(part.onDemandMaximum(), units);
        }
        return targetOrNull == null ? 0 : targetOrNull.maxUnits();
    }

    private static long of(Throughput throughputOrNull, Units units) {
        if (throughputOrNull == null) {
            return 0;
        }
        return units == Units.READ ? throughputOrNull.readUnits() : throughputOrNull.writeUnits();
    }

    /** A value of 0 or less means no limit. Tables without their own label are summed. */
    private static void add(Map<List<String>, Double> values, List<String> labels, long units) {
        if (units > 0) {
            values.merge(labels, (double) units, Double::sum);
        }
    }

    private static MetricFamilySamples family(Map.Entry<Metric, Map<List<String>, Double>> values) {
        Metric metric = values.getKey();
        GaugeMetricFamily family = new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
        values.getValue().forEach(family::addMetric);
        return family;
    }
}
