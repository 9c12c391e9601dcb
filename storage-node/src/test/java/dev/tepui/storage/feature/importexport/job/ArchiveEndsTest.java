package dev.tepui.storage.feature.importexport.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.feature.importexport.job.ArchiveEnds.End;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.DeletedTables;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An export starts once all the data that it needs is in the object store. */
class ArchiveEndsTest {
    private final InMemoryPool pool = new InMemoryPool();
    private final ArchiveEnds ends = new ArchiveEnds(pool, pool::current, pool::nowMillis);

    @BeforeEach
    void declareTableWithRecovery() {
        pool.declare(
                new TableDefinition(
                        "orders",
                        List.of(new AttributeDefinition("id", KeyType.S)),
                        List.of(new KeyElement("id", Role.HASH)),
                        List.of(),
                        List.of(),
                        BillingMode.PAY_PER_REQUEST,
                        null,
                        Options.NONE),
                null);
        recover(true);
    }

    @Test
    void shouldWaitForTheRecoveryPointOfTheExport() {
        long now = pool.nowMillis();
        // Each change advances the pool's time by a minute.
        Job soon = export("soon", now + 30_000);
        Job later = export("later", now + 90_000);
        assertThat(end(soon)).isEqualTo(new End.Ahead());

        recover(true);
        assertThat(end(soon))
                .isInstanceOfSatisfying(
                        End.Reached.class,
                        reached -> assertThat(reached.archive().ends()).hasSize(pool.count()));
        assertThat(end(later)).isEqualTo(new End.Ahead());
        Job overdue = export("overdue", now + 90_000);
        ArchiveEnds anHourLater = new ArchiveEnds(pool, pool::current, () -> now + 90_000 + 3_600_000);
        anHourLater.of(overdue);
        assertThat(anHourLater.of(overdue))
                .isInstanceOfSatisfying(
                        End.Unavailable.class, why -> assertThat(why.message()).contains("within an hour"));

        recover(false);
        assertThat(end(later)).isInstanceOf(End.Unavailable.class);
        assertThat(end(soon)).isInstanceOf(End.Reached.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldUseTheBackupOfADeletedOrReplacedTableThatRemainsForItsStream(boolean isDeleted) {
        long now = pool.nowMillis();
        Job job = export("running", now);
        Archive archive = ((Job.Export) job.work()).archive();
        Table table = pool.current().get("orders");
        Backup backup = Backup.ofEndedArchive(table, archive, now, null, now);
        Table replaced = isDeleted
                ? DeletedTables.streamsOf(table, now)
                : Generations.endArchive(Generations.retire(table, now), now);
        Catalogue catalogue = new Catalogue(1, new TreeMap<>(Map.of(replaced.name(), replaced)))
                .withBackups(new TreeMap<>(Map.of(backup.id(), backup)))
                .withJobs(pool.current().jobs())
                .withPoolVersion(PoolVersion.NEWEST)
                .withSettings(new Catalogue.Settings(pool.current().sweeps(), Quotas.UNLIMITED, Tenants.NONE));
        ArchiveEnds afterSwitch = new ArchiveEnds(pool, () -> catalogue, pool::nowMillis);

        afterSwitch.of(job);

        assertThat(afterSwitch.of(job)).isEqualTo(new End.Reached(archive));
    }

    private void recover(boolean wanted) {
        pool.change("orders", TableChange.of(new ContinuousBackupsSpecification(wanted, null)));
    }

    /** The first call starts the query, and the second returns its result. */
    private End end(Job job) {
        ends.of(job);
        return ends.of(job);
    }

    private Job export(String id, long toMillis) {
        Table table = pool.current().get("orders");
        Archive archive =
                new Archive("pool", table.id(), table.continuousBackups().archive(), pool.count());
        Job job = new Job(
                id,
                new Job.Export("arn", archive, 0, toMillis, "{}"),
                1,
                Collections.emptySortedSet(),
                Job.Status.RUNNING,
                0,
                0,
                Job.Counts.NONE,
                null);
        pool.write(Replica.CATALOGUE, new Command.BeginJob(job, null));
        return job;
    }
}
