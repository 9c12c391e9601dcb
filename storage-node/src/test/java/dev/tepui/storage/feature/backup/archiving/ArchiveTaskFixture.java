package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.pool.RecoveryPlan;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.simulation.delivery.FaultFreeGroups;
import dev.tepui.storage.simulation.delivery.FlakyGroups;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A fault-free pool for tests that run archive tasks round by round. */
final class ArchiveTaskFixture {
    static final int GROUPS = 3;

    final VirtualTime time;
    final MemoryObjectStore store;
    final String pool;
    final FlakyGroups groups;
    final FaultFreeGroups calm;
    final UrgentArchiveLease urgency;
    final List<String> restarted = new ArrayList<>();

    boolean leads = true;

    /** Supplies the latest catalogue to a task; tests replace it to interleave changes. */
    Supplier<Catalogue> latest = this::catalogue;

    ArchiveTaskFixture(String pool, VirtualTime time, MemoryObjectStore store) {
        this(pool, time, store, PoolVersion.NEWEST);
    }

    ArchiveTaskFixture(String pool, VirtualTime time, MemoryObjectStore store, int poolVersion) {
        this.pool = pool;
        this.time = time;
        this.store = store;
        urgency = new UrgentArchiveLease(time);
        groups = new FlakyGroups(GROUPS, time, new SplittableRandom(1), new Faults());
        calm = new FaultFreeGroups(groups, time::nowMillis);
        apply(new Command.RaiseVersion(poolVersion));
    }

    ArchiveContext parts() {
        return parts(1_000);
    }

    /** Returns a context with the given interval between copies of changes. */
    ArchiveContext parts(long copyMillis) {
        return parts(store, copyMillis);
    }

    /** Returns a context without an object store. */
    ArchiveContext partsWithoutStore() {
        return parts(null, 1_000);
    }

    private ArchiveContext parts(ObjectStore storeOrNull, long copyMillis) {
        return new ArchiveContext(
                calm,
                new ArchiveContext.CatalogueAccess(
                        this::catalogue,
                        () -> CompletableFuture.completedFuture(latest.get()),
                        FakePoolTime.of(() -> time.nowMillis())),
                group -> leads,
                time,
                threadsThatRun(new ArrayDeque<>()),
                new ArchiveContext.Location(storeOrNull, () -> Optional.of(pool)),
                observer(),
                new ArchiveContext.Pace(copyMillis));
    }

    private ArchiveObserver observer() {
        return new ArchiveObserver() {
            @Override
            public Runnable track(String table, int group, Supplier<OptionalLong> bytes) {
                return () -> {};
            }

            @Override
            public void copied(String table, long bytes) {}

            @Override
            public void failed(String table, ObjectStoreException.Kind reason) {}

            @Override
            public void restarted(String table) {
                restarted.add(table);
            }
        };
    }

    /** Returns threads that run one of the queued actions after each call to a group. */
    ArchiveThreads threadsThatRun(Queue<Runnable> actions) {
        return new SameThread(actions);
    }

    /** Runs every task immediately on the calling thread. */
    private record SameThread(Queue<Runnable> actions) implements ArchiveThreads {
        @Override
        public void execute(Lane lane, Runnable task) {
            task.run();
        }

        @Override
        public <T> T await(CompletionStage<T> stage) {
            Optional.ofNullable(actions.poll()).ifPresent(Runnable::run);
            return stage.toCompletableFuture().getNow(null);
        }

        @Override
        public void pace(long micros) {}
    }

    /** A forced recovery of one group. */
    void beginEpoch(int group) {
        Placement unplaced = Placement.initial(MemberList.parse("a/host", 1), GROUPS);
        groups.group(group)
                .beginEpoch(new RecoveryPlan(1, List.of("host"), new TreeMap<>(Map.of(group, "host")), unplaced));
    }

    Catalogue catalogue() {
        return groups.group(Replica.CATALOGUE).leader().catalogue();
    }

    Reply apply(Command command) {
        Reply reply =
                calm.write(Replica.CATALOGUE, command).toCompletableFuture().join();
        assertThat(reply).isNotInstanceOf(Reply.Rejected.class);
        return reply;
    }

    /** Gives the pool a table and a state in the object store, so that no other pool is its predecessor. */
    void establish() {
        declare("own", false);
        PoolStateWriter.write(parts(), new PoolState(time.nowMillis(), List.of(), List.of()));
    }

    /** Creates a table with or without continuous backups. */
    Table declare(String name, boolean continuous) {
        Command declare = new Command.DeclareTable(
                new TableDefinition(
                        name,
                        List.of(new AttributeDefinition("pk", KeyType.S)),
                        List.of(new KeyElement("pk", Role.HASH)),
                        List.of(),
                        List.of(),
                        BillingMode.PAY_PER_REQUEST,
                        null,
                        Options.NONE.withContinuousBackups(new ContinuousBackupsSpecification(continuous, null))),
                null,
                null,
                "id of " + name + " in " + pool,
                time.nowMillis());
        Table table = ((Reply.TableIs) apply(declare)).table();
        return settle(table);
    }

    /** Makes all groups retain changes for the table's archives. */
    Table settle(Table table) {
        List<Capture.Spec> wishes = table.consumers().archives().wanted().stream()
                .map(archive -> new Capture.Spec(
                        ArchiveProgress.captureOf(archive.name()), new Images(false, true), Capture.Use.DELIVER))
                .toList();
        for (int group = 0; group < calm.count(); group++) {
            calm.write(
                    group,
                    new Command.CaptureTable(table.number(), table.consumers().version(), wishes, null));
        }
        apply(Command.ofAll(
                calm.layout(),
                new Command.SettleConsumers(table.number(), table.consumers().version())));
        return catalogue().get(table.name());
    }

    /** Records in all groups that the table is archived up to a recovery point. */
    void copied(Table table, String archive, long firstMillis, long lastMillis) {
        for (int group = 0; group < GROUPS; group++) {
            calm.write(
                    group,
                    new Command.NoteArchived(List.of(new ArchiveProgress(
                            table.number(), archive, Position.START, firstMillis, lastMillis, 1, 10))));
        }
    }

    Archive archive(Table table, String name) {
        return new Archive(pool, table.id(), name, calm.layout());
    }

    /** Begins a backup, and puts an object into its archive. */
    Backup beginBackup(Table table, String id) {
        Archive archive = archive(table, "backup-" + id);
        Command begin = new Command.BeginBackup(id, "nightly", table.name(), archive, null, time.nowMillis());
        Backup backup = ((Reply.BackupIs) apply(begin)).backup();
        fill(archive);
        return backup;
    }

    /** Creates a completed backup. */
    Backup backUp(Table table, String id) {
        beginBackup(table, id);
        Reply finished = apply(new Command.FinishBackup(id, time.nowMillis(), 1, 10, List.of()));
        settle(catalogue().get(table.name()));
        return ((Reply.BackupIs) finished).backup();
    }

    /** Puts a few typical objects into an archive. */
    void fill(Archive archive) {
        for (String name : List.of("0000/changes/1", "0000/copies/1", "0001/items/1/0")) {
            store.put(archive.path() + name, new byte[] {1});
        }
    }

    boolean has(Archive archive) {
        return store.names().stream().anyMatch(name -> name.startsWith(archive.path()));
    }
}
