package dev.tepui.storage.feature.backup;

import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.metrics.Metric;
import dev.tepui.storage.metrics.TableLabels;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.ContinuousBackups;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.PoolTime;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports the age of each table's latest recovery point (its current RPO) and of its backups at every scrape. It reads
 * the groups' state rather than the archiver's, so that it also reports when no archiver runs.
 */
public final class RecoveryMetrics extends Collector {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryMetrics.class);
    private static final double SECOND_MILLIS = 1_000;

    /** Reads from this node's replica of a group; may block on the disk. */
    public interface Replicas {
        /** Reads like {@code placement.LocalReplicas}. */
        ReadReply read(int group, Read read);
    }

    /**
     * The components that the collector queries.
     *
     * @param groups the number of groups in the pool
     * @param leads whether this node leads a group
     */
    public record Sources(
            Supplier<Catalogue> catalogue,
            IntSupplier groups,
            IntPredicate leads,
            Replicas replicas,
            PoolTime poolTime) {}

    private final Sources sources;

    /** Creates the collector; the caller registers it. */
    public RecoveryMetrics(Sources sources) {
        this.sources = sources;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Catalogue catalogue = sources.catalogue().get();
        long now = sources.poolTime().timestampMillis();
        try {
            return List.of(
                    family(
                            Metric.RECOVERY_AGE_SECONDS,
                            latestRecoveryPoints(catalogue),
                            last -> Math.max(0, now - last)),
                    family(
                            Metric.BACKUP_CREATING_SECONDS,
                            creating(catalogue),
                            began -> began == 0 ? 0 : Math.max(0, now - began)),
                    family(Metric.BACKUP_TIMESTAMP_SECONDS, newest(catalogue), atMillis -> atMillis));
        } catch (StoreException | IllegalStateException failed) {
            // A failed or closing store has no metrics; its replicas report ERROR.
            LOG.debug("cannot collect the recovery metrics reason={}", failed.getMessage());
            return List.of();
        }
    }

    private static GaugeMetricFamily family(Metric metric, Map<String, Long> millis, LongUnaryOperator shown) {
        GaugeMetricFamily family = new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
        millis.forEach((table, value) -> family.addMetric(List.of(table), shown.applyAsLong(value) / SECOND_MILLIS));
        return family;
    }

    /** Returns the latest recovery point of each table or, if it has none yet, the time at which PITR was requested. */
    private Map<String, Long> latestRecoveryPoints(Catalogue catalogue) {
        Map<String, Long> last = new HashMap<>();
        for (Table table : catalogue.tables().values()) {
            if (table.continuousBackups().enabled()) {
                for (int group = 0; group < sources.groups().getAsInt(); group++) {
                    if (sources.leads().test(group)) {
                        last.merge(label(last, table.name()), latestRecoveryPoint(group, table), Math::min);
                    }
                }
            }
        }
        return last;
    }

    private static String label(Map<String, Long> known, String table) {
        return known.containsKey(table) || known.size() < TableLabels.TABLES_MAX ? table : TableLabels.others(table);
    }

    private long latestRecoveryPoint(int group, Table table) {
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

    /** Returns only the backups of existing tables, because the series of deleted tables would never end. */
    private static List<Backup> backups(Catalogue catalogue) {
        return catalogue.backups().values().stream()
                .filter(backup -> catalogue.get(backup.table().name()) != null)
                .toList();
    }

    /** Returns, per table, the start time of the oldest backup in progress; 0 if none of its backups is in progress. */
    private static Map<String, Long> creating(Catalogue catalogue) {
        Map<String, Long> began = new HashMap<>();
        for (Backup backup : backups(catalogue)) {
            boolean creating = backup.status() == Backup.Status.CREATING;
            // Backups are in request order, so the first one found is the oldest.
            began.merge(
                    label(began, backup.table().name()),
                    creating ? backup.createdAtMillis() : 0,
                    (known, next) -> known == 0 ? next : known);
        }
        return began;
    }

    private static Map<String, Long> newest(Catalogue catalogue) {
        Map<String, Long> recoveryPoints = new HashMap<>();
        for (Backup backup : backups(catalogue)) {
            if (backup.type() == Backup.Type.USER && backup.status() == Backup.Status.AVAILABLE) {
                recoveryPoints.merge(label(recoveryPoints, backup.table().name()), backup.atMillis(), Math::max);
            }
        }
        return recoveryPoints;
    }
}
