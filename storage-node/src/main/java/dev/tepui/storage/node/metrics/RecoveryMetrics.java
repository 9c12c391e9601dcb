package dev.tepui.storage.node.metrics;

import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.ContinuousBackups;
import dev.tepui.storage.model.table.Table;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells at every scrape how old a table would be that had to be restored now. It asks the groups themselves, not those
 * who copy: when nobody copies, nobody else would say so.
 */
public final class RecoveryMetrics extends Collector {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryMetrics.class);
    private static final double SECOND_MILLIS = 1_000;

    /** Answers from this node's replica of a group; may block on the disk. */
    public interface Replicas {
        /** As {@code placement.LocalReplicas} does. */
        ReadReply read(int group, Read read);
    }

    /**
     * Whom to ask.
     *
     * @param groups how many the pool has
     * @param leads whether the leader of a group is on this node
     */
    public record Sources(
            Supplier<Catalogue> catalogue,
            IntSupplier groups,
            IntPredicate leads,
            Replicas replicas,
            LongSupplier epochMillis) {}

    private final Sources sources;

    /** Creates the collector; the caller registers it. */
    public RecoveryMetrics(Sources sources) {
        this.sources = sources;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Catalogue catalogue = sources.catalogue().get();
        long now = sources.epochMillis().getAsLong();
        try {
            return List.of(
                    family(Metric.RECOVERY_AGE_SECONDS, ages(catalogue), last -> Math.max(0, now - last)),
                    family(
                            Metric.BACKUP_CREATING_SECONDS,
                            creating(catalogue),
                            began -> began == 0 ? 0 : Math.max(0, now - began)),
                    family(Metric.BACKUP_TIMESTAMP_SECONDS, newest(catalogue), moment -> moment));
        } catch (StoreException | IllegalStateException failed) {
            // A store that fails or is closing has nothing to tell; its replicas say ERROR.
            LOG.debug("no metrics of recovery: {}", failed.getMessage());
            return List.of();
        }
    }

    private static GaugeMetricFamily family(Metric metric, Map<String, Long> millis, LongUnaryOperator shown) {
        GaugeMetricFamily family = new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
        millis.forEach((table, value) -> family.addMetric(List.of(table), shown.applyAsLong(value) / SECOND_MILLIS));
        return family;
    }

    /** The last moment to which each table can be restored; of a table that cannot be yet, when that was wanted. */
    private Map<String, Long> ages(Catalogue catalogue) {
        Map<String, Long> last = new HashMap<>();
        for (Table table : catalogue.tables().values()) {
            if (table.continuousBackups().enabled()) {
                for (int group = 0; group < sources.groups().getAsInt(); group++) {
                    if (sources.leads().test(group)) {
                        last.merge(label(last, table.name()), lastMoment(group, table), Math::min);
                    }
                }
            }
        }
        return last;
    }

    private static String label(Map<String, Long> known, String table) {
        return known.containsKey(table) || known.size() < TableLabels.TABLES_MAX ? table : TableLabels.OTHER_TABLES;
    }

    private long lastMoment(int group, Table table) {
        ContinuousBackups backups = table.continuousBackups();
        ArchiveProgress progress = sources.replicas().read(group, new Read.GetArchives(table.number()))
                        instanceof ReadReply.ArchivesAre known
                ? known.find(backups.archive())
                : null;
        long last = progress == null
                ? 0
                : progress.gaps().stream()
                        .filter(ArchiveGap::isOpen)
                        .mapToLong(ArchiveGap::fromMillis)
                        .reduce(progress.lastMillis(), Math::min);
        return Math.max(last, backups.sinceMillis());
    }

    /** Those of tables that there are: the series of others would never end. */
    private static List<Backup> backups(Catalogue catalogue) {
        return catalogue.backups().values().stream()
                .filter(backup -> catalogue.get(backup.table().name()) != null)
                .toList();
    }

    /** When the oldest backup began that is being made of each table; 0 for tables of which there are only others. */
    private static Map<String, Long> creating(Catalogue catalogue) {
        Map<String, Long> began = new HashMap<>();
        for (Backup backup : backups(catalogue)) {
            boolean creating = backup.status() == Backup.Status.CREATING;
            // In the order in which they were asked for: the first that is found is the oldest.
            began.merge(
                    label(began, backup.table().name()),
                    creating ? backup.createdAtMillis() : 0,
                    (known, next) -> known == 0 ? next : known);
        }
        return began;
    }

    private static Map<String, Long> newest(Catalogue catalogue) {
        Map<String, Long> moments = new HashMap<>();
        for (Backup backup : backups(catalogue)) {
            if (backup.type() == Backup.Type.USER && backup.status() == Backup.Status.AVAILABLE) {
                moments.merge(label(moments, backup.table().name()), backup.atMillis(), Math::max);
            }
        }
        return moments;
    }
}
