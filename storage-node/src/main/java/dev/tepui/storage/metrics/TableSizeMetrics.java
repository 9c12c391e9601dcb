package dev.tepui.storage.metrics;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.LocalReplicas;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports table and index sizes at every scrape, for the groups that this node leads. Each group has its own series,
 * because two scrapes around a change of its leader both report it. Blocks on disk I/O.
 */
public final class TableSizeMetrics extends Collector {
    private static final Logger LOG = LoggerFactory.getLogger(TableSizeMetrics.class);
    private static final double PERCENT = 100;

    /**
     * The data sources of the collector.
     *
     * @param leads whether this node leads a given group
     */
    public record Sources(
            Supplier<Catalogue> catalogue, Groups groups, IntPredicate leads, LocalReplicas replicas, ReadView store) {}

    private final Sources sources;

    /** Creates the collector; the caller registers it. */
    public TableSizeMetrics(Sources sources) {
        this.sources = sources;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        GaugeMetricFamily backfills = family(Metric.INDEX_BACKFILL_PERCENT);
        GaugeMetricFamily loads = family(Metric.TABLE_LOAD_PERCENT);
        Map<List<String>, ReadReply.StatisticsAre> sizes = new HashMap<>();
        Map<List<String>, ReadReply.StatisticsAre> indexes = new HashMap<>();
        Map<List<String>, Long> retained = new HashMap<>();
        try {
            for (int group : led()) {
                String ofGroup = String.valueOf(group);
                int tables = 0;
                for (Table table : sources.catalogue().get().tables().values()) {
                    String label = tables++ < TableLabels.TABLES_MAX ? table.name() : TableLabels.others(table.name());
                    sizes.merge(
                            List.of(label, ofGroup), statistics(group, table.number()), ReadReply.StatisticsAre::plus);
                    indexes(table)
                            .forEach((index, number) -> indexes.merge(
                                    List.of(label, TableLabels.isTableName(label) ? index : "", ofGroup),
                                    statistics(group, number),
                                    ReadReply.StatisticsAre::plus));
                    retained.merge(List.of(label, ofGroup), retainedBytes(group, table.number()), Long::sum);
                    addBackfills(backfills, group, table);
                    if (table.status() == Table.Status.LOADING) {
                        loads.addMetric(List.of(table.name(), ofGroup), loadedPercent(group, table.number()));
                    }
                }
            }
        } catch (StoreException | IllegalStateException failed) {
            // A store that has failed or is closing reports no sizes; its replicas report ERROR.
            LOG.debug("cannot collect the table size metrics reason={}", failed.getMessage());
            return List.of();
        }
        GaugeMetricFamily items = family(Metric.TABLE_ITEMS);
        GaugeMetricFamily bytes = family(Metric.TABLE_BYTES);
        sizes.forEach((labels, sum) -> {
            ReadReply.StatisticsAre size = sum.clampedToZero();
            items.addMetric(labels, size.itemCount());
            bytes.addMetric(labels, size.sizeBytes());
        });
        GaugeMetricFamily indexBytes = family(Metric.INDEX_BYTES);
        indexes.forEach((labels, sum) ->
                indexBytes.addMetric(labels, sum.clampedToZero().sizeBytes()));
        GaugeMetricFamily retainedBytes = family(Metric.TABLE_RETAINED_BYTES);
        retained.forEach(retainedBytes::addMetric);
        return List.of(items, bytes, indexBytes, retainedBytes, loads, backfills);
    }

    private long retainedBytes(int group, int table) {
        return sources.store()
                .storedBytes(
                        Family.CHANGES,
                        StoreLayout.changesAfter(group, table, Position.START),
                        StoreLayout.changesEnd(group, table));
    }

    /** The numbers of a table's secondary indexes, by name. */
    private static Map<String, Integer> indexes(Table table) {
        Map<String, Integer> numbers = new HashMap<>();
        for (int i = 0; i < table.definition().localIndexes().size(); i++) {
            numbers.put(table.definition().localIndexes().get(i).name(), table.indexNumber(i));
        }
        table.consumers().indexes().all().forEach(index -> numbers.put(index.name(), index.number()));
        return numbers;
    }

    private List<Integer> led() {
        return IntStream.range(0, sources.groups().count())
                .filter(sources.leads())
                .boxed()
                .toList();
    }

    private ReadReply.StatisticsAre statistics(int group, int number) {
        return sources.replicas().read(group, new Read.GetStatistics(number))
                        instanceof ReadReply.StatisticsAre statistics
                ? statistics
                : ReadReply.StatisticsAre.NONE;
    }

    private double loadedPercent(int group, int number) {
        GroupLayout layout = sources.groups().layout();
        return sources.replicas().read(group, new Read.GetLoaded(number)) instanceof ReadReply.LoadedAre(var loaded)
                ? PERCENT * loaded.share(layout.firstHash(group), layout.lastHash(group))
                : 0;
    }

    private void addBackfills(GaugeMetricFamily backfills, int group, Table table) {
        GroupLayout layout = sources.groups().layout();
        for (TableIndex index : table.consumers().indexes().all()) {
            if (index.isLoading()) {
                backfills.addMetric(
                        List.of(table.name(), index.name(), String.valueOf(group)),
                        loadedPercent(group, index.number()));
            } else if (index.status() == TableIndex.Status.BACKFILLING
                    && sources.replicas().read(group, new Read.GetCaptures(table.number()))
                            instanceof ReadReply.CapturesAre known) {
                Capture capture = known.captures().find(ConsumerPropagationStep.captureOf(index));
                if (capture != null && capture.progress() != null) {
                    double recorded =
                            capture.progress().recordedFraction(layout.firstHash(group), layout.lastHash(group) + 1);
                    backfills.addMetric(List.of(table.name(), index.name(), String.valueOf(group)), PERCENT * recorded);
                }
            }
        }
    }

    private static GaugeMetricFamily family(Metric metric) {
        return new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
    }
}
