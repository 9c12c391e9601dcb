package dev.tepui.storage.feature.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.metrics.Metric;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import io.prometheus.client.CollectorRegistry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class RecoveryMetricsTest {
    private static final long SINCE = 10_000;
    private static final long NOW = 100_000;

    private final CollectorRegistry registry = new CollectorRegistry();
    private final TreeMap<String, Table> tables = new TreeMap<>(Map.of("orders", table()));
    private final TreeMap<String, Backup> backups = new TreeMap<>();

    /** A group that is ahead does not matter: a table can be restored only to a point that all groups have reached. */
    @Test
    void shouldReportTheAgeOfTheGroupThatIsFarthestBehind() {
        report(group -> group == 3 ? 60_000 : 99_000);
        assertThat(sample(Metric.RECOVERY_AGE_SECONDS)).isEqualTo(40.0);
    }

    /** If archiving never runs, no progress is recorded, and the metric must show that. */
    @Test
    void shouldReportGrowingAgeWhenNothingWasEverArchived() {
        report(group -> 0);
        assertThat(sample(Metric.RECOVERY_AGE_SECONDS)).isEqualTo(90.0);
    }

    @Test
    void shouldReportOldestRunningAndNewestCompletedBackup() {
        backup("1", 20_000, 21_000);
        backup("2", 30_000, 0);
        backup("3", 40_000, 0);
        backup("4", 50_000, 55_000);
        report(group -> 99_000);
        assertThat(sample(Metric.BACKUP_CREATING_SECONDS)).isEqualTo(70.0);
        assertThat(sample(Metric.BACKUP_TIMESTAMP_SECONDS)).isEqualTo(55.0);
    }

    @Test
    void shouldNotReportDeletedTables() {
        backup("1", 20_000, 21_000);
        tables.clear();
        report(group -> 99_000);
        assertThat(sample(Metric.BACKUP_CREATING_SECONDS)).isNull();
        assertThat(sample(Metric.BACKUP_TIMESTAMP_SECONDS)).isNull();
    }

    @Test
    void shouldReportNoBackupsWhenThereAreNone() {
        report(group -> 99_000);
        assertThat(sample(Metric.BACKUP_CREATING_SECONDS)).isNull();
        assertThat(sample(Metric.BACKUP_TIMESTAMP_SECONDS)).isNull();
    }

    @Test
    void shouldCountArchivedDataAndFailuresByReason() {
        ArchiveMetrics metrics = new ArchiveMetrics(registry);
        metrics.copied("orders", 70);
        metrics.failed("orders", ObjectStoreException.Kind.DENIED);
        metrics.failed("orders", null);
        assertThat(sample(Metric.ARCHIVED_BYTES)).isEqualTo(70.0);
        assertThat(sample(Metric.ARCHIVE_RESTARTS)).isZero();
        assertThat(sample(Metric.ARCHIVE_FAILURES, "denied")).isEqualTo(1.0);
        assertThat(sample(Metric.ARCHIVE_FAILURES, "other")).isEqualTo(1.0);

        metrics.restarted("orders");
        assertThat(sample(Metric.ARCHIVE_RESTARTS)).isEqualTo(1.0);
        metrics.retainTables(Set.of());
        assertThat(sample(Metric.ARCHIVE_RESTARTS)).isNull();
    }

    private void report(IntToLongFunction lastMillis) {
        Table table = table();
        Catalogue catalogue = new Catalogue(1, tables).withBackups(backups).withPoolVersion(PoolVersion.NEWEST);
        String archive = table.continuousBackups().archive();
        new RecoveryMetrics(new RecoveryMetrics.Sources(
                        () -> catalogue,
                        () -> 4,
                        group -> true,
                        (group, read) -> new ReadReply.ArchivesAre(List.of(new ArchiveProgress(
                                1, archive, Position.START, 11_000, lastMillis.applyAsLong(group), 0, 0))),
                        FakePoolTime.of(() -> NOW)))
                .register(registry);
    }

    private Double sample(Metric metric, String... more) {
        String[] values = new String[metric.labels().length];
        values[0] = "orders";
        System.arraycopy(more, 0, values, 1, more.length);
        return registry.getSampleValue(metric.id(), metric.labels(), values);
    }

    private void backup(String id, long createdAtMillis, long atMillis) {
        backups.put(
                id,
                new Backup(
                        id,
                        "nightly",
                        Backup.Type.USER,
                        atMillis == 0 ? Backup.Status.CREATING : Backup.Status.AVAILABLE,
                        table(),
                        new Archive("pool", "id", "backup-" + id, 12),
                        createdAtMillis,
                        atMillis,
                        0,
                        0,
                        0,
                        null));
    }

    private static Table table() {
        return new Table(
                1,
                "id",
                new TableDefinition(
                        "orders",
                        List.of(new AttributeDefinition("pk", KeyType.S)),
                        List.of(new KeyElement("pk", Role.HASH)),
                        List.of(),
                        List.of(),
                        BillingMode.PAY_PER_REQUEST,
                        null,
                        Options.NONE.withContinuousBackups(new ContinuousBackupsSpecification(true, 7))),
                Table.Status.ACTIVE,
                null,
                SINCE);
    }
}
