package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.feature.backup.file.MemoryScratch;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.ReplicatedTables;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.task.TaskMonitor;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the archive of a group that splits before this node learns of the split. */
class SplitGroupTest {
    private static final int GROUP = 0;

    /** More than a page. */
    private static final int ITEMS = 1_100;

    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", new VirtualTime(), new MemoryObjectStore());
    private final Table table = world.declare("orders", true);
    private final String archive = table.continuousBackups().archive();
    private final int middle = world.groups.layout().lastHash(GROUP) / 2;

    @Test
    void shouldCopyAllThatAGroupOwnsOrNothing() {
        int items = 0;
        for (int id = 0; items < ITEMS; id++) {
            items += put(id) ? 1 : 0;
        }
        GroupLayout.Split[] split = new GroupLayout.Split[1];

        FullCopyWriter.CopyResult divided = copying().run(() -> {
            split[0] = split[0] == null ? world.groups.divide(GROUP, middle) : split[0];
            return true;
        });
        FullCopyWriter.CopyResult before = copying().run(() -> true);
        world.groups.report(split[0]);
        FullCopyWriter.CopyResult after = copying().run(() -> true);

        assertThat(divided).isNull();
        assertThat(before).isNull();
        assertThat(after).isNotNull();
        assertThat(writer().files().copies()).hasSize(1);
    }

    private FullCopyWriter copying() {
        ArchiveContext parts = world.parts();
        return new FullCopyWriter(parts, new GroupReader(parts.groups(), parts.threads(), GROUP), table, writer());
    }

    private Tables tables() {
        return new ReplicatedTables(
                world.groups,
                () -> CompletableFuture.completedFuture(0L),
                new ReplicatedTables.Follower(world::catalogue, () -> 0),
                world.time,
                new ReplicatedTables.Identity(
                        UUID::randomUUID, FakePoolTime.of(world.time::nowMillis), () -> "pool", "local"));
    }

    private ArchiveWriter writer() {
        return new ArchiveWriter(world.store, world.archive(table, archive), GROUP);
    }

    /** Writes the item only if the group owns it, and returns whether it does. */
    private boolean put(int id) {
        Map<String, AttributeValue> item = Map.of("pk", new AttributeValue.S("item " + id));
        KeyCodec.Key key = KeyCodec.of(table).encode(item);
        if (world.groups.groupOf(key.hash()) != GROUP) {
            return false;
        }
        ItemWrite write = new ItemWrite(ItemKey.of(table.number(), key), null, ItemWrite.Returns.NOTHING, null);
        world.calm.write(GROUP, new Command.PutItem(write, new Bytes(ItemCodec.encode(new Item(item)))));
        return true;
    }

    /** A reader that does not know the new group would search the old one for its changes. */
    @Test
    void shouldNotAdvanceTheRecoveryPointBeforeTheNewGroupIsKnown() {
        GroupArchiver archiving = new GroupArchiver(world.parts(), GROUP, new TaskMonitor("archiving", 0, () -> 0));
        long before = lastMomentAfterARound(archiving);
        GroupLayout.Split split = world.groups.divide(GROUP, middle);
        long meanwhile = lastMomentAfterARound(archiving);
        world.groups.report(split);

        assertThat(before).isPositive();
        assertThat(meanwhile).isEqualTo(before);
        assertThat(lastMomentAfterARound(archiving)).isGreaterThan(before);
    }

    @Test
    void shouldBeginABackupWhenTheNewGroupIsKnown() {
        Backups backups = new Backups(
                world.groups,
                () -> "pool",
                true,
                () -> PoolVersion.NEWEST,
                FakePoolTime.of(world.time::nowMillis),
                () -> 1);
        assertThat(world.groups.split(GROUP)).isTrue();

        CompletableFuture<Reply> begun =
                backups.begin(tables(), table, "nightly", null, null).toCompletableFuture();
        world.time.pass(5_000);

        Backup backup = ((Reply.BackupIs) begun.join()).backup();
        assertThat(backup.archive().layout()).isEqualTo(world.groups.layout());
        assertThat(backup.archive().groups()).isEqualTo(ArchiveTaskFixture.GROUPS + 1);
    }

    @Test
    void shouldBeginARestoreWhenTheNewGroupIsKnown() {
        world.time.pass(60_000);
        world.copied(table, archive, 10_000, 50_000);

        assertThat(world.groups.split(GROUP)).isTrue();

        CompletableFuture<Reply> begun = tables().declare(
                        new TableDefinition(
                                "restored",
                                table.definition().attributes(),
                                table.definition().keySchema(),
                                List.of(),
                                List.of(),
                                table.definition().billingMode(),
                                null,
                                TableDefinition.Options.NONE),
                        null,
                        null,
                        new RestoreSource(null, table.name(), null, 0))
                .toCompletableFuture();
        world.time.pass(5_000);

        assertThat(begun.join()).isInstanceOf(Reply.TableIs.class);
        Job job = world.catalogue().jobs().values().iterator().next();
        assertThat(((Job.Restore) job.work()).archive().layout()).isEqualTo(world.groups.layout());
        assertThat(((Job.Restore) job.work()).atMillis()).isEqualTo(50_000);
        assertThat(job.parts()).isEqualTo(ArchiveTaskFixture.GROUPS + 1);
    }

    /** After a split, each group's item count is approximate, but the sum is exact. */
    @Test
    void shouldCountTheItemsOfABackup() {
        int items = 0;
        for (int id = 0; id < ITEMS; id++) {
            items += put(id) ? 1 : 0;
        }
        world.groups.report(world.groups.divide(GROUP, middle / 10));
        world.beginBackup(table, "one");
        Table archived = world.settle(world.catalogue().get(table.name()));
        List<GroupArchiver> groups = IntStream.range(0, world.calm.count())
                .mapToObj(group -> new GroupArchiver(world.parts(), group, new TaskMonitor("archiving", 0, () -> 0)))
                .toList();
        for (int round = 0; round < 2; round++) {
            for (int group = 0; group < groups.size(); group++) {
                lastMomentAfterARound(groups.get(group), group, archived, "backup-one");
            }
        }
        new BackupFinalizer(world.parts(), MemoryScratch::new).run();

        assertThat(world.catalogue().backups().get("one").status()).isEqualTo(Backup.Status.AVAILABLE);
        assertThat(world.catalogue().backups().get("one").items()).isEqualTo(items);
    }

    private long lastMomentAfterARound(GroupArchiver archiving) {
        return lastMomentAfterARound(archiving, GROUP, table, archive);
    }

    private long lastMomentAfterARound(GroupArchiver archiving, int group, Table archived, String name) {
        for (int poll = 0; poll < 5; poll++) {
            world.time.pass(2_000);
            world.calm.write(group, new Command.MarkTime(world.time.nowMillis() / 1_000 * 1_000));
            archiving.poll(List.of(new ArchivedTable(archived, name)));
        }
        ReadReply reply = world.groups.group(group).respond(new Read.GetArchives(table.number()));
        ArchiveProgress progress = ((ReadReply.ArchivesAre) reply).find(name);
        return progress.lastMillis();
    }
}
