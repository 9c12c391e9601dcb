package dev.tepui.storage.pool;

import static org.awaitility.Awaitility.await;

import dev.tepui.storage.background.comparison.ReplicaComparisons;
import dev.tepui.storage.background.maintenance.GroupMover;
import dev.tepui.storage.background.maintenance.RecoveryRepair;
import dev.tepui.storage.background.maintenance.SplitCoordinator;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.RaftConsensus;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.transport.PoolIdentity;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.group.store.rocksdb.RocksStore;
import dev.tepui.storage.group.store.rocksdb.StoreLimits;
import dev.tepui.storage.group.vector.HnswFiles;
import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.pool.member.load.CpuUsage;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.pool.request.protection.ResourcePressure;
import dev.tepui.storage.simulation.LocalScheduler;
import dev.tepui.storage.task.DirectoryTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An in-process pool for tests. Each member has its own loopback address and runs real replicas and state machines on
 * in-memory stores, without the API layer.
 */
final class PoolInProcess implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Below the ephemeral port range of Linux. */
    private static final AtomicInteger PORTS = new AtomicInteger(23_000);

    final List<Node> nodes = new ArrayList<>();

    /** How often members check whether to purge their logs. */
    int purgeMillis = 100;

    /** The number of entries that triggers a purge; a split also triggers one. */
    long purgeEntries = 1L << 40;

    /** Whether members use RocksDB instead, which loses nothing when a member is killed. */
    boolean usesRocksDb;

    private final MemberList members;

    /** Creates a pool with the given number of zones and of members per zone. */
    PoolInProcess(Path root, int zones, int cells) {
        String list = IntStream.range(0, zones * cells)
                .mapToObj(member -> "zone" + member / cells + "/127.0.12." + (member + 1))
                .collect(Collectors.joining(","));
        members = MemberList.parse(list, PORTS.getAndIncrement());
        members.members().forEach(member -> nodes.add(new Node(member, root.resolve(member.host()))));
    }

    /** A member that can be restarted any number of times. */
    final class Node {
        final MemberList.Member self;
        final CrashPoints crashes = new CrashPoints();

        /** The configured number of groups. */
        int groups = 1;

        /** The recovery epoch that it is configured with. */
        long requiredEpoch;

        volatile LongSupplier freeBytes = () -> 1L << 39;
        volatile PoolMember pool;
        Incidents incidents;
        Store openStore;
        ReplicaComparisons comparisons;
        private final Path root;
        private MemoryStore store = new MemoryStore();
        private NodeDirectory directory;
        private RaftConsensus consensus;
        private SplitCoordinator splitting;
        private GroupMover moves;
        private RecoveryRepair repair;
        private BackgroundRunner runner;
        private RealTime time;

        Node(MemberList.Member self, Path root) {
            this.self = self;
            this.root = root;
        }

        void start() {
            crashes.begin();
            incidents = new Incidents(
                    root, System::currentTimeMillis, members.zones().size() > 1);
            directory = NodeDirectory.open(root, "default", self.host(), incidents);
            if (!directory.node().formed()) {
                // The directory of a fenced member has just been emptied.
                store = new MemoryStore();
            }
            fill();
            openStore = usesRocksDb
                    ? RocksStore.open(directory.store(), new StoreLimits(8 << 20, 2 << 20, 0), null, incidents)
                    : crashes.guard(store);
            time = new RealTime();
            Placements placements = new Placements(Placement.initial(members, directory.groups(groups)));
            consensus = new RaftConsensus(
                    new RaftSettings(
                            directory.raft(),
                            self.host(),
                            self.host(),
                            members.raftPort(),
                            500,
                            512,
                            purgeEntries,
                            1L << 40,
                            purgeMillis),
                    new PoolIdentity("default", directory::poolId));
            pool = new PoolMember(new PoolMember.Parts(
                    directory,
                    openStore,
                    crashes.guard(consensus),
                    placements,
                    self,
                    time,
                    new LocalVectors.Storage(new VectorMemory(1 << 20), new HnswFiles(directory.hnsw(), null)),
                    new ResourcePressure.Volume(() -> 1L << 40, () -> freeBytes.getAsLong(), 0),
                    new CpuUsage(() -> 1, () -> 0, () -> -1, () -> -1),
                    "local",
                    () -> pool != null && pool.readiness().ready()));
            splitting = new SplitCoordinator(pool.groups(), placements, pool.loads()::loads, consensus::replica, time);
            moves = new GroupMover(
                    pool.groups(),
                    pool.tables(),
                    consensus::replicas,
                    self.address(),
                    time,
                    pool.repairs()::verifyLastCopy);
            runner = new BackgroundRunner(time, new BackgroundBudget(time, 1));
            comparisons =
                    new ReplicaComparisons(pool, runner, Duration.ofDays(7).toMillis());
            consensus.messenger().handle(pool.messages());
            repair = new RecoveryRepair(pool, time);
            pool.recovery().requireEpoch(requiredEpoch, "pool-id");
            pool.start();
            pool.membership().start();
            splitting.start();
            moves.start();
            repair.start();
            comparisons.start();
        }

        /** The store is in memory, but the data directory expects the store's directory to exist. */
        private void fill() {
            try {
                Files.createDirectories(directory.store());
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }

        Placement placement() {
            return pool.placements().get();
        }

        /** Waits until the member has recorded what it has applied so far. */
        void awaitReplicaCheck() {
            String mark = "0 " + pool.locals().appliedIndex(0) + " ";
            Path marks = directory.raft().resolve("committed");
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> Files.readAllLines(marks).stream().anyMatch(line -> line.startsWith(mark)));
        }

        /** As if the stopped member had crashed before it first recorded them. */
        void loseCommitMarks() throws IOException {
            Files.deleteIfExists(directory.raft().resolve("committed"));
        }

        boolean isRunning() {
            return pool != null;
        }

        /** Kills the member as a power failure would: unflushed data in its store is lost. */
        void kill() {
            splitting.close();
            moves.close();
            repair.close();
            comparisons.close();
            runner.close();
            pool.stop();
            consensus.kill();
            pool.close();
            time.timer.shutdownNow();
            if (usesRocksDb) {
                openStore.close();
            }
            directory.close();
            pool = null;
            store = store.crashed();
        }

        /** Call only while the member is stopped. */
        void loseDisk() throws IOException {
            crashes.forget();
            store = new MemoryStore();
            DirectoryTrees.delete(root);
        }

        List<String> identities(int group) throws Exception {
            return consensus
                    .replica(group)
                    .orElseThrow()
                    .identities()
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);
        }

        /** Returns whether group 0 has purged its split entry from the log. */
        boolean hasPurgedSplit() {
            return consensus.firstIndex(0)
                    > placement().layout().splits().getFirst().index();
        }
    }

    List<PoolMember> serving() {
        return nodes.stream()
                .map(node -> node.pool)
                .filter(member -> member != null && member.readiness().ready())
                .toList();
    }

    List<Node> running() {
        return nodes.stream().filter(Node::isRunning).toList();
    }

    /** Bootstraps a pool whose groups can split. */
    PoolInProcess form() {
        return form(members.cells());
    }

    /** The pool splits groups until each cell in use has one. */
    PoolInProcess form(int cellsInUse) {
        nodes.forEach(Node::start);
        nodes.forEach(node ->
                node.pool.membership().form("pool-id").toCompletableFuture().join());
        change(new Command.PlacePool(members, cellsInUse, nodes.getFirst().groups));
        awaitReady();
        return this;
    }

    void awaitReady() {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> running().stream()
                        .allMatch(node -> node.pool.readiness().ready()));
    }

    /** Applies a command to the catalogue, whichever member leads it. */
    void change(Command command) {
        Reply reply = running()
                .getFirst()
                .pool
                .router()
                .write(Replica.CATALOGUE, command)
                .toCompletableFuture()
                .join();
        if (!(reply instanceof Reply.Done)) {
            throw new AssertionError(command + " returned " + reply);
        }
    }

    /** Splits a group at the middle of its hash range. */
    void split(int group) {
        GroupLayout layout = running().getFirst().placement().layout();
        change(new Command.BeginSplit(group, (layout.firstHash(group) + layout.lastHash(group) + 1) / 2));
    }

    Node leader(int group) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> running().stream().anyMatch(node -> node.pool.leads(group)));
        return running().stream()
                .filter(node -> node.pool.leads(group))
                .findFirst()
                .orElseGet(() -> leader(group));
    }

    /** Moves a group to another cell and waits until it is only there. */
    void move(int group, int cell) {
        change(new Command.MoveGroup(group, cell));
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> running().stream().allMatch(node -> {
                    boolean settled = !node.placement().isMoving(group)
                            && node.placement().place(group).cell() == cell;
                    boolean here = node.pool.replicas().stream().anyMatch(replica -> replica.group() == group);
                    return settled && here == (node.self.cell() == cell);
                }));
    }

    /** Waits until all members know and hold the given number of groups, and are serving. */
    void awaitGroups(int count) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> running().stream()
                        .allMatch(node -> node.pool.groups().count() == count
                                && node.pool.readiness().ready()));
    }

    @Override
    public void close() {
        // Killed, because no member remains to transfer leadership to.
        running().forEach(Node::kill);
    }

    /** A real-time scheduler that shortens polling intervals of half a second or more. */
    private static final class RealTime implements LocalScheduler {
        private static final long SELDOM_MILLIS = 500;

        private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("time").factory());

        @Override
        public long nowMillis() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public void schedule(Runnable task, long delayMillis) {
            if (!timer.isShutdown()) {
                long delay = delayMillis < SELDOM_MILLIS ? delayMillis : delayMillis / 10;
                timer.schedule(task, delay, TimeUnit.MILLISECONDS);
            }
        }
    }
}
