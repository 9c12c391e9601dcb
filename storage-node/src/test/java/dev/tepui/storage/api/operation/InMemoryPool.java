// This file may be long, because it implements both Groups and Tables for the tests of all operations.
// This file may be long, because it implements three ports on one state under one lock.
package dev.tepui.storage.api.operation;

import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.background.maintenance.ExpiryIndexer;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.command.WrittenKeys;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.ReplicatedTables;
import dev.tepui.storage.pool.control.catalogue.TableStepRunner;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.catalogue.TimeToLivePropagationStep;
import dev.tepui.storage.pool.control.provisioning.CatalogueProvisioning;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.capacity.TableCapacities;
import dev.tepui.storage.pool.request.insights.KeyCounters;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.transaction.ConflictRetries;
import dev.tepui.storage.pool.request.transaction.Transactions;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.task.Scheduler;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * An in-process pool behind the ports that operations use. It runs the real state machines of the catalogue and a few
 * data groups on one in-memory store, without replication. Global secondary indexes are updated before a write returns.
 * A test can make it fail, respond late, keep a stale catalogue, override a table's status, or pause index changes.
 * Thread-safe.
 */
public final class InMemoryPool implements Groups, Tables, Provisioning {
    private static final int GROUPS = 4;
    private static final long CREATED_AT_MILLIS = 1_764_000_000_125L;
    private static final long SETTLING_STEP_MILLIS = 100;
    private static final long CHANGE_TAKES_MILLIS = 60_000;

    private volatile GroupLayout layout = GroupLayout.of(GROUPS);
    private volatile TableCapacities capacities = TableCapacities.UNLIMITED;
    private final DeferredRegionLink link = new DeferredRegionLink();
    private Runnable reported = () -> {};
    private final Store store = new MemoryStore();
    private final Map<Integer, GroupStateMachine> machines = new HashMap<>();
    private final Provisioning provisioning = new CatalogueProvisioning(this, new VirtualTime());
    private final Map<String, Table.Status> statuses = new HashMap<>();
    private final List<Boolean> consistencyOfReads = new ArrayList<>();
    private final VirtualTime time = new VirtualTime();
    private Catalogue frozen;
    private long nowMillis = CREATED_AT_MILLIS;
    private Supplier<? extends RuntimeException> failure;
    private Executor completer = Runnable::run;
    private final KeyCounters keyCounters = new KeyCounters(this::current, this::nowMillis);
    private final IndexDelivery delivery = new IndexDelivery(new AtOnce(), keyCounters);
    private final BackupCompletion completion = new BackupCompletion(new AtOnce());
    private TableIndex.Status indexesStop;
    private boolean backupsStop;
    private final AtomicLong restored = new AtomicLong();

    /** An empty pool. */
    public InMemoryPool() {
        machines.put(Replica.CATALOGUE, new GroupStateMachine(Shard.CATALOGUE, store));
        for (int group = 0; group < GROUPS; group++) {
            machines.put(group, new GroupStateMachine(Shard.of(layout, group), store));
        }
    }

    /** The environment for operations on the given groups, which are this pool's or a wrapper around them. */
    public Operations.Environment environment(Groups groups, long collectionMaxBytes) {
        apply(Replica.CATALOGUE, new Command.RaiseVersion(PoolVersion.NEWEST));
        Scheduler waiting = new AutoAdvancingTime();
        ConflictRetries conflicts = new ConflictRetries(waiting, new Random(1));
        Transactions transactions = new Transactions(
                groups,
                conflicts,
                waiting,
                UUID::randomUUID,
                FakePoolTime.of(this::nowMillis),
                UnaryOperator.identity());
        return new Operations.Environment(
                this,
                groups,
                transactions,
                conflicts,
                this,
                new TableEncryption("us-east-1", false, null),
                collectionMaxBytes,
                FakePoolTime.of(this::nowMillis),
                table -> capacities.of(table),
                keyCounters,
                new Operations.Regions(link, new VirtualTime()));
    }

    /** The link to other regions. */
    public DeferredRegionLink link() {
        return link;
    }

    /** Sets the capacity limits of tables. */
    public void limit(TableCapacities wanted) {
        capacities = wanted;
    }

    /** Splits a group. Callers learn of it when the returned task runs, or when they wait for the new layout. */
    public synchronized Runnable split(int group, int firstHash) {
        nowMillis++;
        int child = machines.size() - 1;
        Reply.SplitAt at = (Reply.SplitAt) apply(group, new Command.SplitGroup(child, firstHash, List.of("a")));
        machines.put(child, new GroupStateMachine(Shard.of(layout, child), store));
        GroupLayout next = layout.with(new GroupLayout.Split(group, child, firstHash, at.index(), at.atMillis()));
        reported = () -> layout = next;
        return reported;
    }

    /** Makes later reads and writes fail with this exception; null restores them. */
    public synchronized void fail(Supplier<? extends RuntimeException> with) {
        failure = with;
    }

    /** Completes later responses on this executor. */
    public synchronized void respondOn(Executor executor) {
        completer = executor;
    }

    /** Sets whether {@link #current} stays frozen while {@link #latest} advances. */
    public synchronized void freezeCurrent(boolean wanted) {
        frozen = wanted ? current() : null;
    }

    /** Overrides the status of a table. */
    public synchronized void setStatus(String name, Table.Status status) {
        statuses.put(name, status);
    }

    /** Removes a table and its items immediately. */
    public synchronized void remove(String name) {
        Table table = catalogue().get(name);
        for (int group = 0; group < count(); group++) {
            apply(group, new Command.DropTable(table.number(), Table.numbersTaken(table.definition())));
            for (TableIndex index : table.consumers().indexes().all()) {
                apply(group, new Command.DropTable(index.number(), 1));
            }
        }
        apply(Replica.CATALOGUE, new Command.BeginDeleteTable(name, null));
        apply(Replica.CATALOGUE, new Command.RemoveTable(table.number()));
        statuses.remove(name);
    }

    /** Holds indexes at that status, CREATING (or DELETING) or BACKFILLING (or DROPPING); null releases them. */
    public synchronized void stopIndexesAt(TableIndex.Status status) {
        indexesStop = status;
        settleAll();
    }

    /** Sets whether backups and restores stay incomplete. */
    public synchronized void stopBackups(boolean wanted) {
        backupsStop = wanted;
        settleAll();
    }

    private synchronized void settleAll() {
        List.copyOf(machines.get(Replica.CATALOGUE).catalogue().tables().keySet())
                .forEach(this::settle);
    }

    /** What a group has written after an index. */
    public CompletionStage<WrittenKeys> writtenSince(int group, long index) {
        return respond(() -> machines.get(group).writtenSince(index));
    }

    /** For each read so far, whether it was consistent. */
    public synchronized List<Boolean> consistencyOfReads() {
        return List.copyOf(consistencyOfReads);
    }

    private synchronized <T> CompletionStage<T> respond(Supplier<T> work) {
        CompletableFuture<T> future = new CompletableFuture<>();
        RuntimeException problem = failure == null ? null : failure.get();
        completer.execute(() -> {
            if (problem != null) {
                future.completeExceptionally(problem);
            } else {
                try {
                    future.complete(work.get());
                } catch (RuntimeException e) {
                    future.completeExceptionally(e);
                }
            }
        });
        return future;
    }

    @Override
    public GroupLayout layout() {
        return layout;
    }

    @Override
    public synchronized CompletionStage<GroupLayout> layoutAfter(GroupLayout seen) {
        reported.run();
        return CompletableFuture.completedFuture(layout);
    }

    @Override
    public long appliedIndex(int group) {
        return machines.get(group).applied().index();
    }

    @Override
    public CompletionStage<Reply> write(int group, Command command) {
        return write(group, command, null);
    }

    @Override
    public CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
        return respond(() -> {
            Reply reply = apply(group, command, attemptOrNull);
            if (group == Replica.CATALOGUE) {
                settleAll();
            }
            deliver();
            return reply;
        });
    }

    private synchronized void deliver() {
        machines.get(Replica.CATALOGUE).catalogue().tables().values().forEach(delivery::deliver);
    }

    private Reply apply(int group, Command command) {
        return apply(group, command, null);
    }

    private synchronized Reply apply(int group, Command command, Attempt attemptOrNull) {
        GroupStateMachine machine = machines.get(group);
        long index = machine.applied().index();
        byte[] request =
                CommandCodec.encode(new Request(UUID.randomUUID(), index, nowMillis(), attemptOrNull, command));
        StateMachine.Entry entry = new StateMachine.Entry(index + 1, 1, request);
        Reply reply = CommandCodec.decodeReply(machine.apply(List.of(entry)).get(0));
        boolean goesOn = reply instanceof Reply.Moved && command instanceof Command.OfItem;
        return goesOn ? apply(((Reply.Moved) reply).group(), command, attemptOrNull) : reply;
    }

    @Override
    public synchronized CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        consistencyOfReads.add(consistent);
        return respond(() -> {
            ReadReply reply = machines.get(group).respond(read);
            boolean goesOn = reply instanceof ReadReply.Moved && read instanceof Read.GetItem;
            return goesOn ? machines.get(((ReadReply.Moved) reply).group()).respond(read) : reply;
        });
    }

    @Override
    public synchronized Catalogue current() {
        return frozen == null ? catalogue() : frozen;
    }

    @Override
    public CompletionStage<Catalogue> latest() {
        return respond(this::catalogue);
    }

    private synchronized Catalogue catalogue() {
        Catalogue catalogue = machines.get(Replica.CATALOGUE).catalogue();
        TreeMap<String, Table> tables = new TreeMap<>(catalogue.tables());
        tables.replaceAll((name, table) -> shown(table));
        return new Catalogue(catalogue.version(), tables)
                .withBackups(catalogue.backups())
                .withJobs(catalogue.jobs())
                .withScaling(catalogue.scaling())
                .withAttributeLists(catalogue.attributeLists())
                .withPlacement(catalogue.placement())
                .withPoolVersion(catalogue.poolVersion())
                .withSettings(new Catalogue.Settings(catalogue.sweeps(), catalogue.quotas(), Tenants.NONE));
    }

    private Table shown(Table table) {
        return table.withStatus(statuses.getOrDefault(table.name(), table.status()));
    }

    /** The simulated time, which advances by a minute with every table change. */
    public synchronized long nowMillis() {
        return nowMillis;
    }

    @Override
    public CompletionStage<Table> seenBy(Attempt attemptOrNull, String name) {
        return attemptOrNull == null
                ? Tables.super.seenBy(null, name)
                : replicated().seenBy(attemptOrNull, name);
    }

    @Override
    public Tables changedBy(Attempt attemptOrNull) {
        return attemptOrNull == null ? this : replicated().changedBy(attemptOrNull);
    }

    /** The catalogue as nodes access it, with deduplication of attempts. */
    private Tables replicated() {
        return new ReplicatedTables(
                this,
                () -> CompletableFuture.completedFuture(0L),
                new ReplicatedTables.Follower(this::current, () -> 0),
                time,
                new ReplicatedTables.Identity(
                        () -> new UUID(0, restored.incrementAndGet()),
                        FakePoolTime.of(this::nowMillis),
                        () -> "pool",
                        "us-east-1"));
    }

    @Override
    public CompletionStage<Reply> declare(
            TableDefinition definition, List<StreamSink> sinks, String resource, RestoreSource source) {
        return source == null
                ? respond(() -> declareNow(definition, sinks, resource))
                : replicated().declare(definition, sinks, resource, source);
    }

    private synchronized Reply declareNow(TableDefinition definition, List<StreamSink> sinks, String resource) {
        String name = definition.name();
        // The same in every run, so that golden files can hold it.
        long nameBits = ByteBuffer.wrap(name.concat("        ").getBytes(StandardCharsets.UTF_8))
                .getLong();
        String id = new UUID(nameBits, catalogue().version() + 1).toString();
        Reply reply =
                apply(Replica.CATALOGUE, new Command.DeclareTable(definition, sinks, resource, id, CREATED_AT_MILLIS));
        settle(name);
        return reply;
    }

    @Override
    public CompletionStage<Reply> takeOver(
            TableDefinition definition, List<StreamSink> sinks, String resource, String id) {
        throw new UnsupportedOperationException("only an operator takes tables over");
    }

    @Override
    public CompletionStage<Reply> change(String name, TableChange change) {
        return respond(() -> changeNow(name, change));
    }

    private synchronized Reply changeNow(String name, TableChange change) {
        nowMillis += CHANGE_TAKES_MILLIS;
        Reply reply = apply(Replica.CATALOGUE, new Command.ChangeTable(name, change, nowMillis));
        settle(name);
        return reply;
    }

    /** Runs the leaders' follow-up work immediately, ignoring any injected faults. */
    private void settle(String name) {
        settleConsumers(name);
        settleTimeToLive(name);
        if (!backupsStop) {
            completion.complete(machines.get(Replica.CATALOGUE).catalogue(), nowMillis);
            settleConsumers(name);
        }
    }

    private void settleConsumers(String name) {
        Table table = stored(name);
        ConsumerPropagationStep settling = new ConsumerPropagationStep(new AtOnce(), () -> false);
        boolean stopped = indexesStop == TableIndex.Status.CREATING
                && table != null
                && !table.consumers().indexes().areSettled();
        if (table == null || stopped) {
            return;
        }
        if (settling.isNeeded(table)) {
            settling.take(table).toCompletableFuture().join();
        }
        if (indexesStop == null) {
            delivery.complete(stored(name));
        }
    }

    private Table stored(String name) {
        return machines.get(Replica.CATALOGUE).catalogue().get(name);
    }

    private void settleTimeToLive(String name) {
        Groups atOnce = new AtOnce();
        Supplier<Catalogue> catalogue = () -> machines.get(Replica.CATALOGUE).catalogue();
        var work = new TableStepRunner(List.of(new TimeToLivePropagationStep(atOnce)), catalogue, () -> true, time);
        ExpiryIndexer indexing = new ExpiryIndexer(
                atOnce, catalogue, group -> true, new BackgroundRunner(time, new BackgroundBudget(time, 1)));
        work.start();
        indexing.start();
        while (stored(name) != null && !stored(name).timeToLive().isSettled()) {
            time.pass(SETTLING_STEP_MILLIS);
        }
        work.close();
        indexing.close();
    }

    /** The groups without injected faults or delays. */
    private final class AtOnce implements Groups {
        @Override
        public GroupLayout layout() {
            return layout;
        }

        @Override
        public long appliedIndex(int group) {
            return InMemoryPool.this.appliedIndex(group);
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            return CompletableFuture.completedFuture(apply(group, command));
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            return CompletableFuture.completedFuture(machines.get(group).respond(read));
        }
    }

    @Override
    public CompletionStage<Reply> setQuotas(Quotas quotas) {
        return respond(() -> apply(Replica.CATALOGUE, new Command.SetQuotas(quotas)));
    }

    @Override
    public CompletionStage<Reply> setSweeps(SweepSettings sweeps) {
        return respond(() -> apply(Replica.CATALOGUE, new Command.SetSweeps(sweeps)));
    }

    @Override
    public CompletionStage<Reply> place(MemberList members, int cells, int groups) {
        return respond(() -> apply(Replica.CATALOGUE, new Command.PlacePool(members, cells, groups)));
    }

    @Override
    public CompletionStage<Reply> changeMembers(MemberList from, MemberList to) {
        return respond(() -> apply(Replica.CATALOGUE, new Command.ChangeMembers(from, to)));
    }

    @Override
    public CompletionStage<Reply> delete(String name, String resource) {
        return respond(() -> deleteNow(name, resource));
    }

    private synchronized Reply deleteNow(String name, String resource) {
        Reply reply = apply(Replica.CATALOGUE, new Command.BeginDeleteTable(name, resource));
        if (reply instanceof Reply.TableIs) {
            remove(name);
        }
        return reply;
    }

    @Override
    public CompletionStage<Table> create(TableDefinition definition, byte[] createTableJson, Attempt attemptOrNull) {
        return provisioning.create(definition, createTableJson, attemptOrNull);
    }

    @Override
    public CompletionStage<Table> restore(TableDefinition definition, RestoreSource source, Attempt attemptOrNull) {
        return provisioning.restore(definition, source, attemptOrNull);
    }

    @Override
    public CompletionStage<Table> update(Table table, TableChange change, Attempt attemptOrNull) {
        return provisioning.update(table, change, attemptOrNull);
    }

    @Override
    public CompletionStage<Table> delete(Table table, Attempt attemptOrNull) {
        return provisioning.delete(table, attemptOrNull);
    }
}
