package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.backup.file.ArchiveCursor;
import dev.tepui.storage.feature.backup.file.ArchiveReader;
import dev.tepui.storage.feature.backup.file.ArchivedItem;
import dev.tepui.storage.feature.backup.file.MemoryScratch;
import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RecoveryWindow;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.pool.control.catalogue.RestorableTimes;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.task.TaskMonitor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Archiving of a table on the real state machines, while objects disappear from the store. */
class GapDetectorTest {
    private static final long DAY_MILLIS = 86_400_000;

    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
    private final Table table = world.declare("orders", true);
    private List<GroupArchiver> leaders = newLeaders();
    private int written;

    @BeforeEach
    void archive() {
        rounds(6);
        for (int file = 0; file < 3; file++) {
            write();
            rounds(2);
        }
    }

    @Test
    void shouldFindNoGapInAnIntactOrIdleArchive() {
        long earliest = times().earliestMillis();
        rounds(5);
        leaders = newLeaders();
        rounds(5);

        assertThat(times().gaps()).isEmpty();
        assertThat(times().earliestMillis()).isEqualTo(earliest);
        assertThat(world.restarted).isEmpty();
    }

    /** Members restart when the pool moves to another store, which lacks what was written after it was copied. */
    @Test
    void shouldExcludeAGapFromTheWindowAndCloseItWithAFullCopy() {
        RestorableTimes before = times();
        world.store.delete(newestChanges());

        leaders = newLeaders();
        rounds(1);
        RestorableTimes open = times();
        rounds(6);
        RestorableTimes closed = times();

        assertThat(open.latestMillis()).isLessThan(before.latestMillis());
        assertThat(open.earliestMillis()).isEqualTo(before.earliestMillis());
        assertThat(closed.earliestMillis()).isGreaterThan(before.latestMillis());
        assertThat(closed.latestMillis()).isEqualTo(closed.lastMillis());
        assertThat(closed.include(before.latestMillis())).as("in the gap").isFalse();
        assertThat(closed.include(open.latestMillis())).as("before the gap").isTrue();
        assertThat(itemsAt(closed.latestMillis())).isEqualTo(written);
        assertThat(itemsAt(open.latestMillis())).isEqualTo(written - 1);
        assertThatThrownBy(() -> itemsAt(before.latestMillis())).hasMessageContaining("are missing");
        assertThat(world.restarted).containsExactly("orders");
    }

    /** The states of pools before version 10 record only the last recovery point of a table. */
    @Test
    void shouldDeriveAnUnrecordedRecoveryWindowFromTheStore() {
        world.store.delete(newestChanges());
        leaders = newLeaders();
        rounds(7);
        RestorableTimes times = times();

        RecoveryWindow derived = new PoolState.RestorableTable(
                        table, times.archive("pool", table), times.latestMillis(), null)
                .toBackup(world.store, world.time.nowMillis())
                .window();

        assertThat(derived.gaps()).hasSize(1);
        assertThat(derived).isEqualTo(times.window());
    }

    /** Group 1 has never had a change, so no file of its own covers the recovery points before the loss. */
    @Test
    void shouldLeaveAGapAtAForcedRecoveryAndKeepTheEarlierWindow() {
        RestorableTimes before = times();
        write();
        world.time.pass(30_000);
        world.beginEpoch(0);
        world.beginEpoch(1);
        write();

        leaders = newLeaders();
        rounds(8);
        world.time.pass(DAY_MILLIS);
        rounds(3);
        leaders = newLeaders();
        rounds(3);

        RestorableTimes after = times();
        assertThat(after.include(before.latestMillis() + 10_000))
                .as("in the gap")
                .isFalse();
        assertThat(after.include(before.latestMillis())).as("before the loss").isTrue();
        assertThat(itemsAt(before.latestMillis())).isEqualTo(written - 2);
        assertThat(after.latestMillis()).isEqualTo(after.lastMillis());
        assertThat(itemsAt(after.latestMillis())).isEqualTo(written);
    }

    @Test
    void shouldClearAGapWhenItsObjectsAreRestored() throws IOException {
        long earliest = times().earliestMillis();
        String name = newestChanges();
        byte[] content = world.store.get(name).readAllBytes();
        world.store.delete(name);
        world.time.pass(DAY_MILLIS);
        rounds(6);
        assertThat(times().gaps()).hasSize(1);

        world.store.put(name, content);
        world.time.pass(DAY_MILLIS / 24);
        rounds(1);

        assertThat(times().gaps()).isEmpty();
        assertThat(times().earliestMillis()).isEqualTo(earliest);
    }

    @Test
    void shouldCheckAtOnceWhenAJobHasFailed() {
        world.store.delete(newestChanges());
        beginExport(times().latestMillis());
        rounds(1);
        assertThat(times().gaps()).isEmpty();

        failExport();
        rounds(1);

        assertThat(times().gaps()).hasSize(1);
    }

    @Test
    void shouldCopyAllItemsAgainWhenAJobHasFoundACorruptedObject() {
        world.store.put(newestChanges(), new byte[100]);
        beginExport(times().latestMillis());

        failExport();
        rounds(6);

        assertThat(itemsAt(times().latestMillis())).isEqualTo(written);
    }

    @Test
    void shouldCopyAllItemsAgainIntoAnEmptyStore() {
        world.store.names().forEach(world.store::delete);

        leaders = newLeaders();
        rounds(1);
        assertThat(times().areKnown()).isFalse();
        rounds(6);

        assertThat(itemsAt(times().earliestMillis())).isEqualTo(written);
    }

    @Test
    void shouldArchiveAtOnceWhatAnExportWaitsFor() {
        leaders = newLeaders(60_000);
        rounds(2);
        long wanted = world.time.nowMillis() + 2_000;
        rounds(3);
        assertThat(times().latestMillis()).isLessThan(wanted);

        beginExport(world.time.nowMillis() + 2_000);
        rounds(2);

        assertThat(times().latestMillis()).isEqualTo(world.time.nowMillis());
    }

    private void failExport() {
        world.apply(new Command.FinishJob(
                "job", new Job.Failure(Job.Failure.DAMAGED_ARCHIVE, "damaged"), world.time.nowMillis()));
    }

    private void beginExport(long toMillis) {
        Job.Work export = new Job.Export("arn", times().archive("pool", table), 0, toMillis, "{}");
        world.apply(new Command.BeginJob(
                new Job("job", export, 3, new TreeSet<>(), Job.Status.RUNNING, 1, 0, Job.Counts.NONE, null), null));
    }

    private List<GroupArchiver> newLeaders() {
        return newLeaders(1_000);
    }

    private List<GroupArchiver> newLeaders(long copyMillis) {
        return IntStream.range(0, ArchiveTaskFixture.GROUPS)
                .mapToObj(group ->
                        new GroupArchiver(world.parts(copyMillis), group, new TaskMonitor("archiving", 0, () -> 0)))
                .toList();
    }

    /** One round in every group each second. */
    private void rounds(int count) {
        for (int round = 0; round < count; round++) {
            world.time.pass(1_000);
            for (int group = 0; group < leaders.size(); group++) {
                world.calm.write(group, new Command.MarkTime(world.time.nowMillis()));
                leaders.get(group).poll(ArchivedTable.of(world.catalogue()));
            }
        }
    }

    /** Puts a new item into group 0. */
    private void write() {
        for (int id = 0; ; id++) {
            Map<String, AttributeValue> item = Map.of("pk", new AttributeValue.S(written + "-" + id));
            KeyCodec.Key key = KeyCodec.of(table).encode(item);
            if (world.groups.groupOf(key.hash()) == 0) {
                ItemWrite write = new ItemWrite(ItemKey.of(table.number(), key), null, ItemWrite.Returns.NOTHING, null);
                world.calm.write(0, new Command.PutItem(write, new Bytes(ItemCodec.encode(new Item(item)))));
                written++;
                return;
            }
        }
    }

    private String newestChanges() {
        return world.store.names().stream()
                .filter(name -> name.contains("/0000/changes/"))
                .toList()
                .getLast();
    }

    private RestorableTimes times() {
        return RestorableTimes.of(world.calm, table, world.time.nowMillis())
                .toCompletableFuture()
                .join();
    }

    private int itemsAt(long millis) {
        int items = 0;
        try (ArchiveCursor<ArchivedItem> reading =
                new ArchiveReader(world.store, MemoryScratch::new).items(times().archive("pool", table), 0, millis)) {
            while (reading.next() != null) {
                items++;
            }
        }
        return items;
    }
}
