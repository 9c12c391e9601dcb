package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.StateExport;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.catalogue.CatalogueRecords;
import dev.tepui.storage.group.statemachine.retry.RequestFilter;
import dev.tepui.storage.group.statemachine.state.AppliedPosition;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.statemachine.transaction.OpenTransactions;
import dev.tepui.storage.group.statemachine.transaction.TransactionTransition;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.LargeItemPermits;
import dev.tepui.storage.group.store.PrefetchedItems;
import dev.tepui.storage.group.store.Prefetcher;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.vector.GroupVectors;
import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.command.WrittenKeys;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.RecoveryEpoch;
import dev.tepui.storage.model.pool.RecoveryPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * The state machine of one group's replica, in a store that it shares with the node's other replicas. Threading is as
 * in {@link StateMachine}; {@link #respond}, {@link #mayMiss}, {@link #catalogue}, {@link #hasCompleteState},
 * {@link #listen} and {@link #onChanges} are thread-safe.
 */
public final class GroupStateMachine implements StateMachine {
    private static final byte[] NOTHING = new byte[0];

    /** A batch ends when its writes and replies reach this size. They can be far larger than its commands. */
    private static final int EFFECTS_MAX_BYTES = 1 << 20;

    private static final long OWN_VECTOR_BYTES = 64 << 20;

    /** The hash range that the group owns unless its state specifies another. */
    private final Shard shard;

    private final Store store;
    private final LargeItemPermits permits;
    private final LogPrefetch prefetch;
    private final SplitPreparation splitPreparation;
    private final RunIngestion ingestion;
    private final GroupVectors vectors;
    private final PublishedCatalogue catalogue;
    private final ComparedReplica comparison;
    private final WriteJournal journal = new WriteJournal();
    private final UnappliedWrites unappliedWrites = new UnappliedWrites();
    private final WrittenHashes writtenHashes = new WrittenHashes();
    private final RecentItemSizes itemSizes = new RecentItemSizes();

    /** Readers see at least this position. Invariant: it decreases only on an import. */
    private volatile Position applied;

    /**
     * Incremented when an import starts and when it ends. While it is odd, the store holds neither the old nor the new
     * state. Written only by the applying thread.
     */
    private volatile int imports;

    /** Derived from the state; replaced after an import or a split. */
    private volatile Rules rules;

    /** Replaced after an import. */
    private volatile CachedState cached;

    private volatile Consumer<PendingBootstrap> splitListener = bootstrap -> {};
    private volatile IntConsumer changeListener = table -> {};

    private final class Contents implements GroupVectors.Contents {
        @Override
        public KeyCodec.Range places() {
            return rules.ownership().shard().places();
        }

        @Override
        public long entries(int index) {
            return TableStatistics.of(store, shard.group(), index).items();
        }
    }

    /** The group's command and read handlers for the hashes that it owns. */
    private record Rules(HashOwnership ownership, Transition transition, ReadHandler reads) {}

    /** Creates a state machine with its own vector memory. */
    public GroupStateMachine(Shard shard, Store store) {
        this(shard, store, new VectorMemory(OWN_VECTOR_BYTES));
    }

    /** Creates a state machine with its own permits for large items, so that it never waits for another group. */
    public GroupStateMachine(Shard shard, Store store, VectorMemory memory) {
        this(shard, store, memory, new LargeItemPermits(0), Prefetcher.NONE);
    }

    /**
     * Loads the replica's state from the store; a new replica starts empty.
     *
     * @param shard see {@link Shard#of}
     * @param memory the node's memory for vectors
     * @param permits shared by the groups of the node
     */
    public GroupStateMachine(
            Shard shard, Store store, VectorMemory memory, LargeItemPermits permits, Prefetcher prefetcher) {
        this.permits = permits;
        this.shard = shard;
        this.store = store;
        prefetch = new LogPrefetch(shard.group(), store, prefetcher, permits);
        splitPreparation = new SplitPreparation(store, shard.group());
        ingestion = new RunIngestion(store);
        vectors = new GroupVectors(memory, store, new Contents());
        rules = rules(HashOwnership.of(store, shard));
        cached = new CachedState(store, shard.group(), prefetch.items());
        imports = store.get(Family.META, StoreLayout.importing(shard.group())) == null ? 0 : 1;
        applied = hasCompleteState() ? AppliedPosition.of(store, shard.group()) : AppliedPosition.START;
        catalogue = new PublishedCatalogue(shard, store);
        comparison = new ComparedReplica(store, shard.group());
        if (hasCompleteState()) {
            catalogue.loadAll();
            comparison.load();
        }
        journal.reset(applied.index());
    }

    private Rules rules(HashOwnership ownership) {
        return new Rules(
                ownership,
                new Transition(ownership, this::catalogue),
                new ReadHandler(ownership, journal.byItem(), vectors));
    }

    @Override
    public List<byte[]> apply(List<Entry> entries) {
        if (!hasCompleteState()) {
            throw new IllegalStateException("group " + shard.group() + " needs a snapshot: an import was aborted");
        }
        if (applied.index() == 0) {
            ColocatedGroups.checkDisjoint(store, rules.ownership(), 0);
        }
        if (!unappliedWrites.leads()) {
            prefetch.beforeApplying(entries);
        }
        Overlay overlay = new Overlay(prefetch.observe(cached));
        List<byte[]> replies = new ArrayList<>(entries.size());
        Position last = applied;
        long replyBytes = 0;
        for (Entry entry : entries) {
            if (entry.index() <= last.index()) {
                if (entry.index() > applied.index()) {
                    throw new IllegalStateException("out-of-order entry " + entry.index() + " after " + last.index());
                }
                replies.add(NOTHING);
                continue;
            }
            try (LargeItemPermits.Use use = permits.begin()) {
                Request request = CommandCodec.decodeRequest(use.admit(entry.command()));
                writtenHashes.record(request.command());
                journal.record(request.command(), entry.index());
                ingestion.record(request.command());
                Position position = new Position(entry.index(), entry.term());
                if (Transition.scansAll(request.command())) {
                    overlay.add(rules.transition().pruneHistory(last.index(), entry.index()));
                    save(overlay, last);
                    overlay = new Overlay(prefetch.observe(cached));
                }
                if (request.command() instanceof Command.HoldSnapshot) {
                    comparison.holdSnapshot(entry.index(), rules.ownership().shard());
                }
                if (request.command() instanceof Command.OfParent step && !shard.isCatalogue()) {
                    Reply reply = switch (step) {
                        case Command.PrepareSplit prepare -> splitPreparation.advance(prepare, rules.ownership());
                        case Command.SplitGroup split -> split(split, request.atMillis(), position, overlay);
                    };
                    replies.add(CommandCodec.encode(reply));
                } else {
                    PointView before = new PermittedView(overlay, use, itemSizes);
                    Transition.Applied result = rules.transition().apply(request, last.index(), entry.index(), before);
                    overlay.add(ingestion.ingest(request.command(), result.writes()));
                    replies.add(CommandCodec.encode(result.reply()));
                }
                last = position;
                replyBytes += replies.getLast().length;
                if (overlay.addedBytes() + replyBytes >= EFFECTS_MAX_BYTES) {
                    // The entry's permits also cover the copy that the store makes.
                    save(overlay, last);
                    break;
                }
            }
        }
        if (last != applied) {
            save(overlay, last);
        }
        return replies;
    }

    /**
     * Writes the entries' changes up to a position, and notifies the listeners. A data group reads nothing after the
     * write, because an only copy takes a failed read to mean that the entry has had no effect.
     */
    private void save(Overlay overlay, Position last) {
        WriteBatch batch = overlay.toBatch();
        if (last != applied) {
            batch.put(Family.META, StoreLayout.applied(shard.group()), AppliedPosition.encode(last));
        }
        journal.record(overlay.keys(Family.ITEMS), last.index());
        store.write(batch);
        cached.written(batch);
        itemSizes.record(batch);
        vectors.changed(batch);
        splitPreparation.written(batch);
        if (overlay.touches(Family.CATALOGUE)) {
            catalogue.load(overlay.keys(Family.CATALOGUE));
            comparison.written(overlay);
        }
        // Set after the catalogue is published, because a thread that waited for this position reads the catalogue
        // next.
        applied = last;
        overlay.tablesWithChanges().forEach(changeListener::accept);
    }

    /** Skips to the start of a forced recovery's epoch while the replica is stopped. Idempotent; durable on return. */
    public Position beginEpoch(RecoveryPlan plan) {
        Position start = new Position(RecoveryEpoch.start(plan.epoch()), Consensus.Bootstrap.TERM);
        if (applied.index() < start.index()) {
            Overlay overlay = new Overlay(cached);
            overlay.add(rules.transition().pruneHistory(applied.index(), start.index()));
            if (shard.isCatalogue()) {
                overlay.add(new RecoveryTransition(new CatalogueRecords(shard.group())).begin(plan, overlay));
            }
            journal.reset(start.index());
            save(overlay, start);
        }
        return flush();
    }

    /** Splits the group, if that is possible now. */
    private Reply split(Command.SplitGroup command, long atMillis, Position position, Overlay overlay) {
        HashOwnership ownership = rules.ownership();
        GroupLayout.Split done = ownership.splitFor(command.child());
        if (done != null) {
            return new Reply.SplitAt(done.index(), done.atMillis());
        }
        if (!ownership.canBeSplit(command.child(), command.firstHash())) {
            return new Reply.Rejected(
                    Reply.Rejected.Kind.VALIDATION,
                    "group " + shard.group() + " cannot be split at hash " + command.firstHash());
        }
        if (!TransactionTransition.prepared(shard.group(), store, 1).isEmpty()) {
            HashOwnership waiting = ownership.waiting(atMillis);
            if (!waiting.equals(ownership)) {
                overlay.put(Family.STATISTICS, StoreLayout.ownership(shard.group()), waiting.encode());
                // Otherwise a failure of a later entry would leave the mark only in memory.
                save(overlay, position);
                rules = rules(waiting);
            }
            return new Reply.Rejected(Reply.Rejected.Kind.RESOURCE_IN_USE, "transactions are in progress");
        }
        GroupLayout.Split split =
                new GroupLayout.Split(shard.group(), command.child(), command.firstHash(), position.index(), atMillis);
        PendingBootstrap bootstrap = new PendingBootstrap(
                shard.group(),
                command.child(),
                new Position(position.index(), Consensus.Bootstrap.TERM),
                List.copyOf(command.voters()));
        splitPreparation.finish(command);
        GroupSplitter.perform(store, ownership, split, position, bootstrap);
        cached.items().clear();
        journal.reset(position.index());
        // Must happen before the new group can be bootstrapped and written to; see respond.
        rules = rules(ownership.without(split));
        // A repair of the new group could delete files that the snapshot needs.
        comparison.discardSnapshot();
        applied = position;
        splitListener.accept(bootstrap);
        return new Reply.SplitAt(split.index(), split.atMillis());
    }

    @Override
    public void arrived(Arrival arrival) {
        unappliedWrites.arrived(arrival, applied.index(), prefetch.onArrival(arrival, applied.index()));
    }

    /** Starts to load what a command that this replica proposes will read. Thread-safe and non-blocking. */
    public void prefetch(Command command) {
        prefetch.start(command);
    }

    @Override
    public void lead(long term) {
        unappliedWrites.lead(term);
    }

    /** Reports that the engine has nothing left to apply up to an index. Called periodically, from any thread. */
    public void settled(long index) {
        unappliedWrites.settle(index);
    }

    /**
     * Returns whether a local read may miss an acknowledged write: one that was received from the leader but not
     * applied, or one up to entry {@code known} that has not been received. Also true for a search of vectors that are
     * not in memory here, which the leader is likely to have. Thread-safe.
     */
    public boolean mayMiss(Read read, long known) {
        return unappliedWrites.mayConcern(read, applied.index(), known)
                || read instanceof Read.SearchVectors search
                        && !vectors.holds(search.schema().number())
                        && !unappliedWrites.leads();
    }

    @Override
    public boolean canBeReplayed() {
        HashOwnership ownership = rules.ownership();
        return applied.index() == 0
                ? ColocatedGroups.allowReplay(store, ownership)
                : ownership.splits().isEmpty();
    }

    @Override
    public Position applied() {
        return applied;
    }

    @Override
    public Position flush() {
        Position position = applied;
        store.flush();
        return position;
    }

    @Override
    public StateExport export() {
        return stored().export();
    }

    private StoredGroup stored() {
        return new StoredGroup(store, shard);
    }

    @Override
    public Position importFrom(Path directory) {
        SnapshotManifest manifest = SnapshotManifest.read(directory);
        if (manifest.group() != shard.group()) {
            throw new EncodingException(
                    "snapshot of group " + manifest.group() + " in " + directory + " given to group " + shard.group());
        }
        store.verifyFiles(directory, manifest.files());
        Shard replaced = stored().replacedBy(manifest, rules.ownership().shard());
        // Advance the counter even after an interrupted import, to invalidate the reads that began since then.
        int begun = imports + (hasCompleteState() ? 1 : 2);
        imports = begun;
        applied = AppliedPosition.START;
        splitPreparation.discard();
        vectors.forget();
        comparison.discardSnapshot();
        stored().importFrom(directory, manifest, replaced);

        rules = rules(HashOwnership.of(store, shard));
        prefetch.items().clear();
        cached = new CachedState(store, shard.group(), prefetch.items());
        catalogue.loadAll();
        comparison.load();
        journal.reset(manifest.position().index());
        applied = manifest.position();
        // Again, because another thread may have loaded vectors in the meantime.
        vectors.forget();
        imports = begun + 1;
        return applied;
    }

    /**
     * Deletes the replica's state from the store; durable on return. The replica must be stopped, and this object must
     * not be used afterwards.
     */
    public void remove() {
        stored().remove(rules.ownership().shard());
    }

    /** Estimates the disk space of the group's items and index entries. Thread-safe; may block on the disk. */
    public long itemBytes() {
        return stored().itemBytes(rules.ownership().shard());
    }

    /** The hashes that the group owns now. Thread-safe. */
    public Shard owned() {
        return rules.ownership().shard();
    }

    @Override
    public boolean hasCompleteState() {
        return isComplete(imports);
    }

    private static boolean isComplete(int imports) {
        return imports % 2 == 0;
    }

    /** Serves a read from the current local state. May block on the disk. See {@link #respond(Read, ReadView)}. */
    public ReadReply respond(Read read) {
        return respond(read, store);
    }

    /** A read of several keys needs a snapshot to be consistent. */
    private ReadReply respondNow(ReadHandler reads, Read read, ReadView view) {
        if (!ReadHandler.needsSnapshot(read)) {
            return reads.respond(
                    read, read instanceof Read.GetTransactions ? cached.transactions() : view, applied.index());
        }
        try (Store.Snapshot snapshot = store.snapshot()) {
            return reads.respond(
                    read, snapshot, AppliedPosition.of(snapshot, shard.group()).index());
        }
    }

    /**
     * Serves a read from a view of the store. Throws IllegalStateException if an import is in progress or ran
     * concurrently, because the response could mix two states.
     */
    public ReadReply respond(Read read, ReadView view) {
        int before = imports;
        ReadReply reply = null;
        Rules used = null;
        // Retry after a concurrent split, because the new owner may have changed the items that were split off.
        while (isComplete(before) && used != rules) {
            used = rules;
            reply = respondNow(used.reads(), read, view);
        }
        if (reply == null || imports != before) {
            throw new IllegalStateException("group " + shard.group() + " is installing a snapshot");
        }
        return reply;
    }

    /** This replica's part in the comparison of the group's replicas. */
    public ComparedReplica comparison() {
        return comparison;
    }

    /** The vectors that are held for the group. */
    public GroupVectors vectors() {
        return vectors;
    }

    /** Estimates the size of the items that writes to a table currently touch. Thread-safe. */
    public int recentItemBytes(int table) {
        return itemSizes.bytes(table);
    }

    /** Returns what has been written after an index. Thread-safe. */
    public WrittenKeys writtenSince(long index) {
        return journal.since(index, applied.index(), owned());
    }

    /** Returns a sample of the most recently written hashes since this process started. */
    public List<Integer> writtenHashes() {
        return writtenHashes.sample();
    }

    /** Counts the item writes of clients that this object has applied. Thread-safe. */
    public long clientWrites() {
        return writtenHashes.clientWrites();
    }

    /** The pool's tables as of the last applied change; empty on data groups. */
    public Catalogue catalogue() {
        return catalogue.get();
    }

    /** Passes the catalogue to {@code listener} now and after every change, in order. The listener must not block. */
    public void listen(Consumer<Catalogue> listener) {
        catalogue.listen(listener);
    }

    /**
     * Sets the single listener that is notified, after each batch, of the tables with new changes. It must not block.
     */
    public void onChanges(IntConsumer listener) {
        changeListener = listener;
    }

    /**
     * Sets the single listener that is notified when the group has split and the new group must be bootstrapped. It is
     * called on the applying thread after the split is in the store, and must not block. {@link PendingBootstrap#all}
     * returns the splits that it missed.
     */
    public void onSplit(Consumer<PendingBootstrap> listener) {
        splitListener = listener;
    }

    /** The store as a group's applying thread sees it. It serves the lookups that every write makes from memory. */
    private record CachedState(OpenTransactions transactions, RequestFilter requests, PrefetchedItems items)
            implements PointView {
        /** Loads the state. Every later change of it must be reported to {@link #written}. */
        CachedState(Store store, int group, PrefetchedItems items) {
            this(new OpenTransactions(store, group), new RequestFilter(store, group), items);
        }

        @Override
        public byte[] get(Family family, byte[] key) {
            return family == Family.REQUESTS && !requests.mayContain(key) ? null : transactions.get(family, key);
        }

        /** Follows a batch that the store has applied. */
        void written(WriteBatch batch) {
            transactions.written(batch);
            requests.written(batch);
            items.written(batch);
        }
    }

    /** The state as one log entry sees it. The entry waits for permits before it reads or buffers large values. */
    private record PermittedView(PointView state, LargeItemPermits.Use permits, RecentItemSizes sizes)
            implements PointView {

        @Override
        public byte[] get(Family family, byte[] key) {
            byte[] value = state.get(family, key);
            sizes.record(family, key, value);
            return permits.admit(value);
        }

        @Override
        public void retain(int bytes) {
            permits.retain(bytes);
        }
    }
}
