package dev.tepui.storage.pool;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.QuorumRecovery.StalledReplica;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.ComparedReplica;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.PendingBootstrap;
import dev.tepui.storage.group.statemachine.StoredGroup;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.LargeItemPermits;
import dev.tepui.storage.group.store.Prefetcher;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.vector.GroupVectors;
import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.CatalogueView;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.WrittenKeys;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.RecoveryPlan;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.integrity.repair.RepairableGroups;
import dev.tepui.storage.pool.member.membership.CatchUpTracker;
import dev.tepui.storage.pool.member.membership.Readiness;
import dev.tepui.storage.pool.member.membership.RecoveryStates;
import dev.tepui.storage.pool.member.membership.ReplicaStates;
import dev.tepui.storage.pool.request.placement.LocalReplicas;
import dev.tepui.storage.pool.request.placement.Placements;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** Holds the state machines of this node's replicas and serves reads from them. Thread-safe. */
public final class LocalGroups implements LocalReplicas, ReplicaStates, RecoveryStates, RepairableGroups {
    private static final Catalogue NO_TABLES = new Catalogue(0, Collections.emptySortedMap());

    private final Store store;
    private final Consensus consensus;
    private final Placements placements;
    private final Member self;
    private final LongSupplier nanos;
    private final VectorMemory vectorMemory;
    private final LargeItemPermits largeItems =
            new LargeItemPermits(Runtime.getRuntime().maxMemory());
    private final Prefetcher prefetcher;
    private final ReadView memory;
    private final CacheProbes probes = new CacheProbes();

    /** Indexed by group number plus one; the catalogue is first. */
    private final AtomicReferenceArray<Local> locals = new AtomicReferenceArray<>(GroupLayout.GROUPS_MAX + 1);

    /** Mirrors the store, keyed by the new group. */
    private final Map<Integer, PendingBootstrap> bootstraps = new ConcurrentSkipListMap<>();

    /** The last catalogue replica that was closed. It describes the tables until its successor has caught up. */
    private volatile GroupStateMachine closedCatalogue;

    private CatchUpTracker catchUp;
    private final CatalogueView<Set<Integer>> provisioned =
            new CatalogueView<>(this::catalogue, ProvisionedTables::numbers);
    private volatile ChangeListener changes = (group, table) -> {};
    private volatile Runnable catalogueListener = () -> {};
    private volatile Runnable split = () -> {};
    private volatile Set<Integer> avoided = Set.of();

    /** Notified when a group has recorded new changes of a table. Must not block. */
    public interface ChangeListener {
        /** Called when a local group has new changes of the table with the given number. */
        void changed(int group, int table);
    }

    /**
     * A local group. {@link #refresh} updates the flag, because querying the Raft engine on every read is too
     * expensive.
     */
    private static final class Local {
        private final GroupStateMachine machine;
        private final LongAdder readingNanos = new LongAdder();
        private volatile boolean serves;

        Local(GroupStateMachine machine) {
            this.machine = machine;
        }
    }

    /** A view of the store that reads only from memory. */
    private record MemoryView(Store store) implements ReadView {
        @Override
        public byte[] get(Family family, byte[] key) {
            byte[] value = store.getFromMemory(family, key);
            if (value == Store.NOT_IN_MEMORY) {
                throw NotInMemory.INSTANCE;
            }
            return value;
        }

        @Override
        public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
            throw NotInMemory.INSTANCE;
        }
    }

    /**
     * Aborts a read that would need disk I/O. A single instance without a stack trace, because it is thrown on the hot
     * path.
     */
    private static final class NotInMemory extends RuntimeException {
        static final NotInMemory INSTANCE = new NotInMemory();

        private NotInMemory() {
            super("the read needs disk access", null, false, false);
        }
    }

    /**
     * Creates an instance with no replicas.
     *
     * @param placements the placement, updated from the local catalogue replica
     * @param vectorMemory the vector memory that all groups share
     * @param nanos a monotonic clock
     */
    LocalGroups(
            Store store,
            Consensus consensus,
            Placements placements,
            Member self,
            VectorMemory vectorMemory,
            Prefetcher prefetcher,
            LongSupplier nanos) {
        this.nanos = nanos;
        this.store = store;
        this.consensus = consensus;
        this.placements = placements;
        this.self = self;
        this.vectorMemory = vectorMemory;
        this.prefetcher = prefetcher;
        this.memory = new MemoryView(store);
        PendingBootstrap.all(store).forEach(bootstrap -> bootstraps.put(bootstrap.child(), bootstrap));
    }

    /** Sets the tracker that detects when replicas have caught up. Call before any replica joins. */
    void setCatchUpTracker(CatchUpTracker watcher) {
        catchUp = watcher;
    }

    @Override
    public GroupStateMachine open(int group) {
        // The catalogue has no items and must not wait for the large items of other groups.
        Local local = new Local(
                group == Replica.CATALOGUE
                        ? new GroupStateMachine(shard(group), store, vectorMemory)
                        : new GroupStateMachine(shard(group), store, vectorMemory, largeItems, prefetcher));
        local.machine.onChanges(table -> changes.changed(group, table));
        local.machine.onSplit(this::split);
        if (!locals.compareAndSet(group + 1, null, local)) {
            throw new IllegalStateException(Replica.nameOf(group) + " is already open");
        }
        if (group == Replica.CATALOGUE) {
            local.machine.listen(placements::learn);
            local.machine.listen(changed -> catalogueListener.run());
        }
        return local.machine;
    }

    private void split(PendingBootstrap bootstrap) {
        bootstraps.put(bootstrap.child(), bootstrap);
        split.run();
    }

    private Shard shard(int group) {
        return Shard.of(placements.get().layout(), group);
    }

    @Override
    public void joined(int group) {
        catchUp.watch(group);
    }

    @Override
    public void close(int group) {
        catchUp.forget(group);
        if (group == Replica.CATALOGUE) {
            closedCatalogue = newestCatalogue();
        }
        Local local = locals.getAndSet(group + 1, null);
        if (local != null) {
            local.machine.vectors().close();
            local.machine.comparison().discardSnapshot();
        }
    }

    @Override
    public void remove(int group) {
        if (locals.get(group + 1) != null) {
            throw new IllegalStateException(Replica.nameOf(group) + " is still open");
        }
        new GroupStateMachine(shard(group), store).remove();
        bootstraps.remove(group);
    }

    @Override
    public List<Consensus.Bootstrap> bootstraps() {
        return bootstraps.values().stream()
                .map(bootstrap -> new Consensus.Bootstrap(
                        bootstrap.child(),
                        bootstrap.parent(),
                        bootstrap.position().index(),
                        bootstrap.voters()))
                .toList();
    }

    @Override
    public void bootstrapped(int group) {
        PendingBootstrap bootstrap = bootstraps.get(group);
        if (bootstrap != null) {
            bootstrap.markDone(store);
            bootstraps.remove(group);
        }
    }

    @Override
    public void flush() {
        store.flush();
    }

    /**
     * Calls {@code listener} when a local group has split. The listener must not block. Call before any group is
     * opened.
     */
    void onSplit(Runnable listener) {
        split = listener;
    }

    /** Sets the listener that is notified of new changes in all groups. */
    public void onChanges(ChangeListener listener) {
        changes = listener;
    }

    /** Sets the listener that is notified of changes of the catalogue. It must not block. */
    public void onCatalogueChanges(Runnable listener) {
        catalogueListener = listener;
    }

    /** Recomputes which replicas may serve eventually consistent reads. Called periodically. */
    void refresh(List<Replica.Status> replicas) {
        for (Replica.Status replica : replicas) {
            Local local = locals.get(replica.group() + 1);
            if (local == null) {
                continue;
            }
            local.machine.settled(replica.appliedIndex());
            if (Readiness.isFailed(replica) || isWithdrawn(replica.group()) || !local.machine.hasCompleteState()) {
                local.serves = false;
            } else if (replica.leader() != null) {
                local.serves = catchUp.wasCaughtUp(replica.group()) && Readiness.isCaughtUp(replica);
            } else if (!isSettledHere(replica.group())) {
                // The group runs elsewhere, and this replica is no longer or not yet a member.
                local.serves = false;
            }
            // Otherwise the flag is unchanged while there is no leader: no other replica has newer data.
        }
    }

    /** Lets stalled replicas serve eventually consistent reads, even if they have had no leader since they started. */
    void serveStalled(List<Replica.Status> replicas, List<StalledReplica> stalled) {
        for (Replica.Status replica : replicas) {
            int group = replica.group();
            Local local = local(group);
            boolean isMember = replica.peers().contains(self.address()) || "LEARNER".equals(replica.role());
            boolean isReadable = stalled.stream().anyMatch(found -> found.group() == group && found.isReadable());
            if (local != null && isMember && isReadable && isSettledHere(group)) {
                local.serves = true;
            }
        }
    }

    /** No replica serves eventually consistent reads until a later {@link #refresh} allows it. */
    void stopServing() {
        openGroups().forEach(local -> local.serves = false);
    }

    @Override
    public StateMachine.Position beginEpoch(int group, RecoveryPlan plan) {
        return local(group).machine.beginEpoch(plan);
    }

    /** Returns the vectors of all current local groups. */
    List<GroupVectors> vectors() {
        return openGroups().stream().map(local -> local.machine.vectors()).toList();
    }

    private List<Local> openGroups() {
        List<Local> open = new ArrayList<>();
        for (int index = 0; index < locals.length(); index++) {
            Local local = locals.get(index);
            if (local != null) {
                open.add(local);
            }
        }
        return open;
    }

    /** Returns a sample of the hashes that a group has recently written; empty if it has no local replica. */
    public List<Integer> writtenHashes(int group) {
        Local local = local(group);
        return local == null ? List.of() : local.machine.writtenHashes();
    }

    /** Counts the item writes of clients that the local replica of a group has applied since it was opened. */
    public long clientWrites(int group) {
        Local local = local(group);
        return local == null ? 0 : local.machine.clientWrites();
    }

    /** Returns the local replica's part in comparisons; empty if there is no local replica. */
    public Optional<ComparedReplica> comparison(int group) {
        return Optional.ofNullable(local(group)).map(local -> local.machine.comparison());
    }

    /** Estimates the disk space of a group's items; 0 if it has no local replica. */
    public long itemBytes(int group) {
        Local local = local(group);
        return local == null ? 0 : local.machine.itemBytes();
    }

    /** Returns the total time that the local replica of a group has spent serving reads since it was opened. */
    long readingNanos(int group) {
        Local local = local(group);
        return local == null ? 0 : local.readingNanos.sum();
    }

    private boolean isSettledHere(int group) {
        Placement placement = placements.get();
        return placement.knows(group) && placement.isSettledOn(self, group);
    }

    /** Returns the catalogue as known to this node. */
    @Override
    public Catalogue catalogue() {
        GroupStateMachine newest = newestCatalogue();
        return newest == null ? NO_TABLES : newest.catalogue();
    }

    private GroupStateMachine newestCatalogue() {
        Local open = local(Replica.CATALOGUE);
        GroupStateMachine closed = closedCatalogue;
        if (open == null
                || closed != null
                        && closed.applied().index() > open.machine.applied().index()) {
            return closed;
        }
        return open.machine;
    }

    @Override
    public boolean isProvisioned(int table) {
        return provisioned.get().contains(table);
    }

    @Override
    public Optional<Replica> replica(int group) {
        return consensus.replica(group);
    }

    @Override
    public long appliedIndex(int group) {
        Local local = local(group);
        return local == null ? 0 : local.machine.applied().index();
    }

    @Override
    public int recentItemBytes(int group, int table) {
        Local local = local(group);
        return local == null ? 0 : local.machine.recentItemBytes(table);
    }

    @Override
    public boolean readsFromDisk(int table) {
        return prefetcher.isWorthwhile(table);
    }

    @Override
    public void prefetch(int group, Command command) {
        Local local = local(group);
        if (local != null) {
            local.machine.prefetch(command);
        }
    }

    @Override
    public boolean serves(int group) {
        Local local = local(group);
        return local != null && local.serves && local.machine.hasCompleteState() && !avoided.contains(group);
    }

    @Override
    public void avoidReads(Set<Integer> groups) {
        avoided = groups;
    }

    @Override
    public Optional<Shard> owned(int group) {
        return Optional.ofNullable(local(group))
                .map(local -> local.machine)
                .filter(machine -> machine.applied().index() > 0)
                .map(GroupStateMachine::owned);
    }

    @Override
    public StoredGroup stored(int group) {
        return new StoredGroup(store, shard(group));
    }

    @Override
    public boolean mayMiss(int group, Read read, long known) {
        Local local = local(group);
        return local != null && local.machine.mayMiss(read, known);
    }

    @Override
    public WrittenKeys writtenSince(int group, long index) {
        return require(group).machine.writtenSince(index);
    }

    @Override
    public ReadReply read(int group, Read read) {
        return respond(group, read, store);
    }

    @Override
    public ReadReply readFromMemory(int group, Read.GetItem read) {
        int table = read.key().table();
        if (!probes.tryProbe(table)) {
            return null;
        }
        try {
            ReadReply reply = respond(group, read, memory);
            probes.record(table, true);
            return reply;
        } catch (NotInMemory needsTheDisk) {
            probes.record(table, false);
            return null;
        }
    }

    /**
     * A discarded replica is closed before its data is removed. A reply is therefore valid only if the same replica is
     * still open after the read; otherwise the read may have missed items that the group has.
     */
    private ReadReply respond(int group, Read read, ReadView view) {
        Local local = require(group);
        long begin = nanos.getAsLong();
        ReadReply response = local.machine.respond(read, view);
        local.readingNanos.add(nanos.getAsLong() - begin);
        if (local != local(group)) {
            throw new IllegalStateException("this member no longer has a replica of " + Replica.nameOf(group));
        }
        return response;
    }

    private Local require(int group) {
        Local local = local(group);
        if (local == null) {
            throw new IllegalStateException("this member has no replica of " + Replica.nameOf(group));
        }
        return local;
    }

    private Local local(int group) {
        return group < Replica.CATALOGUE || group >= GroupLayout.GROUPS_MAX ? null : locals.get(group + 1);
    }

    /** Finds the tables and indexes that have provisioned capacity. */
    private static final class ProvisionedTables {
        private ProvisionedTables() {}

        static Set<Integer> numbers(Catalogue catalogue) {
            Set<Integer> numbers = new HashSet<>();
            for (Table table : catalogue.tables().values()) {
                if (table.definition().billingMode() == TableDefinition.BillingMode.PROVISIONED) {
                    numbers.add(table.number());
                    table.consumers().indexes().all().forEach(index -> numbers.add(index.number()));
                }
            }
            return numbers;
        }
    }
}
