package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.MemoryScratch;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ArchiveBacklogLimiterTest {
    private static final long LIMIT = 5_000;

    private ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
    private boolean low;

    private ArchiveBacklogLimiter limit() {
        return new ArchiveBacklogLimiter(world.parts(), disk());
    }

    private ArchiveMaintenance.Disk disk() {
        return new ArchiveMaintenance.Disk(world.groups.group(0).store(), MemoryScratch::new, () -> LIMIT, () -> low);
    }

    @Test
    void shouldAbortOnlyTheArchiveWithTheLargestBacklog() {
        Table quiet = world.declare("quiet", true);
        Table busy = world.declare("busy", true);
        write(quiet, 5);
        write(busy, 20);
        limit().run();
        assertThat(world.restarted).isEmpty();

        write(busy, 100);
        limit().run();
        assertThat(world.restarted).containsExactly("busy");
        assertThat(progress(quiet)).isNull();
        assertThat(progress(busy).isInterrupted()).isTrue();
        assertThat(world.catalogue().get("busy").continuousBackups()).isEqualTo(busy.continuousBackups());

        limit().run();
        assertThat(world.restarted).as("the skipped changes no longer count").containsExactly("busy");
    }

    /** The check and the round began before the backlog was skipped, and know nothing of the gap. */
    @Test
    void shouldKeepTheGapDespiteLateReports() {
        Table table = world.declare("orders", true);
        String archive = table.continuousBackups().archive();
        world.copied(table, archive, 1_000, 5_000);
        write(table, 100);
        limit().run();

        world.calm.write(0, new Command.NoteGaps(table.number(), archive, List.of()));
        world.copied(table, archive, 1_000, 9_000);

        assertThat(progress(table).gaps()).containsExactly(new ArchiveGap(6_000, ArchiveGap.OPEN));
        assertThat(progress(table).lastMillis()).isEqualTo(5_000);
    }

    @Test
    void shouldUseOnlyOldCommandsDuringAnUpgrade() {
        world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore(), PoolVersion.PREVIOUS);
        Table table = world.declare("orders", true);
        write(table, 100);

        limit().run();

        assertThat(progress(table)).isNull();
        assertThat(world.catalogue().get("orders").continuousBackups().archive())
                .isNotEqualTo(table.continuousBackups().archive());
    }

    private ArchiveProgress progress(Table table) {
        ArchiveContext parts = world.parts();
        return new GroupReader(parts.groups(), parts.threads(), 0)
                .progress(table.number(), table.continuousBackups().archive());
    }

    /** Not immediately: a healthy store is about to receive the backlog, and weeks of history would be lost. */
    @Test
    void shouldAbortSoonerWhileTheDiskIsAlmostFull() {
        write(world.declare("orders", true), 20);
        low = true;
        ArchiveBacklogLimiter limit = limit();
        limit.run();
        world.time.pass(ArchiveBacklogLimiter.GRACE_MILLIS - 1);
        limit.run();
        assertThat(world.restarted).isEmpty();

        world.time.pass(1);
        limit.run();
        assertThat(world.restarted).containsExactly("orders");
    }

    @Test
    void shouldFailABackupInProgress() {
        Table table = world.declare("orders", false);
        Backup done = world.backUp(table, "1");
        world.beginBackup(table, "2");
        world.settle(world.catalogue().get("orders"));
        write(table, 100);
        limit().run();
        world.settle(world.catalogue().get("orders"));
        Backup failed = world.catalogue().backups().get("2");
        assertThat(failed.status()).isEqualTo(Backup.Status.FAILED);
        assertThat(failed.failure()).contains("Check the object store");
        assertThat(ArchiveReferences.of(world.catalogue(), world.pool, world.calm.layout()))
                .containsExactly(done.archive().path());
    }

    /** A directory on an unreachable file server blocks every thread that accesses it. */
    @Test
    void shouldNotWaitForTasksThatUseTheObjectStore() {
        assertThat(limit().schedule().lane())
                .isNotEqualTo(new BackupFinalizer(world.parts(), MemoryScratch::new)
                        .schedule()
                        .lane())
                .isNotEqualTo(
                        new ArchiveGarbageCollector(world.parts()).schedule().lane());
    }

    /** The object store was removed from the pool's settings while point-in-time recovery stayed enabled. */
    @Test
    void shouldKeepTheDiskFreeWithoutAnObjectStore() {
        Table table = world.declare("orders", true);
        write(table, 100);
        ArchiveWork work = new ArchiveWork(world.partsWithoutStore(), disk(), RegionLink.NONE);
        work.start();
        world.time.pass(10_000);
        work.close();
        assertThat(world.restarted).contains("orders");
    }

    private void write(Table table, int writes) {
        for (int i = 0; i < writes; i++) {
            Item item = new Item(
                    Map.of("pk", new AttributeValue.S("p"), "v", new AttributeValue.S("a value of some length " + i)));
            KeyCodec.Key key = KeyCodec.of(table).encode(item.attributes());
            // Force the item into this group, regardless of its hash.
            ItemKey place = new ItemKey(table.number(), 1, key.bytes());
            ItemWrite write = new ItemWrite(place, null, ItemWrite.Returns.NOTHING, null);
            world.calm.write(0, new Command.PutItem(write, new Bytes(ItemCodec.encode(item))));
        }
    }
}
