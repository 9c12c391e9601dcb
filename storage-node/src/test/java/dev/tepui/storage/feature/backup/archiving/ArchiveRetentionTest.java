package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.ArchiveFile;
import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.feature.backup.file.GroupFiles;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A table has had a full copy on each of forty days, and changes in between. */
class ArchiveRetentionTest {
    private static final long DAY_MILLIS = 86_400_000;
    private static final int DAYS = 40;

    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
    private Table table;
    private ArchiveWriter writer;
    private ArchiveRetention retention;

    @BeforeEach
    void archive() {
        table = world.declare("orders", true);
        writer = new ArchiveWriter(
                world.store, world.archive(table, table.continuousBackups().archive()), 0);
        for (int day = 0; day < DAYS; day++) {
            writer.copy(KeyCodec.of(table), Position.endOf(10 * day), UUID.randomUUID())
                    .finish(day * DAY_MILLIS + 2_000);
            writer.changes(Position.endOf(10 * day), Position.endOf(10 * (day + 1)), 0, List.of());
        }
        world.time.pass(DAYS * DAY_MILLIS);
        retention = new ArchiveRetention(world.parts(), writer);
    }

    /** Day 5 began 35 days ago. A restore to ten minutes before that starts from the copy of day 4. */
    @Test
    void shouldKeepWhatTheEarliestRecoveryPointNeeds() {
        run();
        assertThat(days()).containsExactlyElementsOf(daysFrom(4));
        assertThat(writer.files().changes()).hasSize(DAYS - 4);
    }

    @Test
    void shouldFollowAShorterPeriod() {
        assertThat(retention.tryBegin(table)).isTrue();
        assertThat(retention.tryBegin(table)).isFalse();
        change(new ContinuousBackupsSpecification(true, 3));
        assertThat(retention.tryBegin(table)).isTrue();
        run();
        assertThat(days()).containsExactlyElementsOf(daysFrom(36));
    }

    @Test
    void shouldKeepWhatARestoreReads() {
        Job.Work export = new Job.Export(
                "arn", world.archive(table, table.continuousBackups().archive()), 0, 20 * DAY_MILLIS + 5_000, "{}");
        Job job = new Job("job", export, 3, new TreeSet<>(), Job.Status.RUNNING, 1, 0, Job.Counts.NONE, null);
        world.apply(new Command.BeginJob(job, null));
        change(new ContinuousBackupsSpecification(true, 3));
        run();
        assertThat(days()).containsExactlyElementsOf(daysFrom(20));
    }

    /** If the lock is longer than the recovery period, some obsolete copy is always locked. */
    @Test
    void shouldDeleteTheExpiredFilesOfALockedBucket() {
        change(new ContinuousBackupsSpecification(true, 3));
        List<String> locked = world.store.names().stream()
                .filter(name -> name.contains("/copies/"))
                .skip(10)
                .toList();
        world.store.lock(locked::contains);

        run();

        assertThat(days()).containsExactlyElementsOf(daysFrom(10));
        assertThat(writer.files().changes()).hasSize(DAYS - 10);
    }

    /** The table now has another archive or none, and retention is not responsible for the old one. */
    @Test
    void shouldTouchNothingWhenRecoveryIsSwitchedOff() {
        ArchivedTable before = archived();
        change(new ContinuousBackupsSpecification(false, null));
        retention.run(before);
        assertThat(days()).hasSize(DAYS);
    }

    private void change(ContinuousBackupsSpecification wanted) {
        world.apply(new Command.ChangeTable("orders", TableChange.of(wanted), world.time.nowMillis()));
        table = world.catalogue().get("orders");
    }

    private void run() {
        retention.run(archived());
    }

    private ArchivedTable archived() {
        return new ArchivedTable(table, table.continuousBackups().archive());
    }

    private List<Long> days() {
        GroupFiles files = writer.files();
        return files.copies().stream()
                .map(ArchiveFile.Copy::firstMillis)
                .map(first -> first / DAY_MILLIS)
                .toList();
    }

    private static List<Long> daysFrom(long first) {
        return Stream.iterate(first, day -> day < DAYS, day -> day + 1).toList();
    }
}
