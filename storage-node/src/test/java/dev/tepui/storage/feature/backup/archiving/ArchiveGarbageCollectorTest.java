package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ArchiveGarbageCollectorTest {
    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
    private final ArchiveGarbageCollector unused = new ArchiveGarbageCollector(world.parts());

    @Test
    void shouldDeleteOnlyUnreferencedArchives() {
        Table table = world.declare("orders", true);
        Archive continuous = world.archive(table, table.continuousBackups().archive());
        Archive leftover = world.archive(table, "backup-of-long-ago");
        Archive ofOther = new Archive("other-pool", "its-table", "backup-1", 3);
        world.fill(continuous);
        world.fill(leftover);
        world.fill(ofOther);
        Backup backup = world.backUp(table, "1");
        Backup creating = world.beginBackup(table, "2");
        rounds();

        assertThat(world.has(leftover)).isFalse();
        assertThat(world.has(continuous)).isTrue();
        assertThat(world.has(backup.archive())).isTrue();
        assertThat(world.has(creating.archive())).isTrue();
        assertThat(world.has(ofOther)).isTrue();

        world.apply(new Command.RemoveBackup("1"));
        rounds();
        assertThat(world.has(backup.archive())).isFalse();
        assertThat(world.has(creating.archive())).isTrue();
    }

    /** The archive already has objects when it is listed, but this node's catalogue is slightly stale. */
    @Test
    void shouldKeepAnArchiveThatHasJustStarted() {
        Table table = world.declare("orders", false);
        Catalogue old = world.catalogue();
        Backup backup = world.beginBackup(table, "1");
        world.latest = () -> old;
        unused.run();
        world.latest = world::catalogue;
        rounds();
        assertThat(world.has(backup.archive())).isTrue();
    }

    /** The table no longer has the archive, but a restore still reads it. */
    @Test
    void shouldKeepWhatARestoreReads() {
        Table table = world.declare("orders", true);
        Archive continuous = world.archive(table, table.continuousBackups().archive());
        world.fill(continuous);
        unused.run();
        Job.Work export = new Job.Export("arn", continuous, 0, 5_000, "{}");
        Job job = new Job("job", export, 3, new TreeSet<>(), Job.Status.RUNNING, 1, 0, Job.Counts.NONE, null);
        world.apply(new Command.BeginJob(job, null));
        world.apply(new Command.ChangeTable(
                "orders", TableChange.of(new ContinuousBackupsSpecification(false, null)), world.time.nowMillis()));
        world.settle(world.catalogue().get("orders"));
        rounds();
        assertThat(world.has(continuous)).isTrue();

        world.apply(new Command.FinishJob("job", new Job.Failure("Stopped", "by a test"), world.time.nowMillis()));
        rounds();
        assertThat(world.has(continuous)).isFalse();
    }

    @Test
    void shouldResumeAfterAnInterruption() {
        Table table = world.declare("orders", false);
        Archive leftover = world.archive(table, "backup-of-long-ago");
        world.fill(leftover);
        unused.run();
        world.time.pass(ArchiveGarbageCollector.GRACE_MILLIS);
        world.store.failWith(new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "away", null));
        assertThatThrownBy(unused::run).hasMessage("away");
        world.store.failWith(null);
        unused.run();
        assertThat(world.has(leftover)).isFalse();
    }

    @Test
    void shouldDeleteOtherArchivesWhileOneIsLocked() {
        Table table = world.declare("orders", false);
        Archive locked = world.archive(table, "backup-1");
        Archive expired = world.archive(table, "backup-2");
        world.fill(locked);
        world.fill(expired);
        world.store.lock(name -> name.startsWith(locked.path()) && name.contains("/copies/"));

        rounds();
        assertThat(world.store.names()).hasSize(3).allMatch(name -> name.startsWith(locked.path()));

        world.store.lock(name -> false);
        world.time.pass(ArchiveGarbageCollector.LISTING_MILLIS);
        unused.run();
        assertThat(world.store.names()).isEmpty();
    }

    /** Nothing is deleted before the grace period has passed. */
    private void rounds() {
        int objects = world.store.names().size();
        unused.run();
        world.time.pass(ArchiveGarbageCollector.GRACE_MILLIS - 1);
        unused.run();
        assertThat(world.store.names()).hasSize(objects);
        world.time.pass(1);
        unused.run();
    }
}
