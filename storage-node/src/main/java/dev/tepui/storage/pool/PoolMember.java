package dev.tepui.storage.pool;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Prefetcher;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.vector.HnswCache;
import dev.tepui.storage.model.catalogue.TableAccounts;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.CatalogueSync;
import dev.tepui.storage.pool.control.catalogue.ReplicatedTables;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.catalogue.VectorMemoryCheck;
import dev.tepui.storage.pool.integrity.poison.PoisonEntries;
import dev.tepui.storage.pool.integrity.repair.ReplicaRepairs;
import dev.tepui.storage.pool.member.load.CpuUsage;
import dev.tepui.storage.pool.member.load.LoadReports;
import dev.tepui.storage.pool.member.membership.ForcedRecovery;
import dev.tepui.storage.pool.member.membership.LeadershipBalancer;
import dev.tepui.storage.pool.member.membership.Membership;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.member.membership.PoolClock;
import dev.tepui.storage.pool.member.membership.Readiness;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.capacity.CapacityCoordinatorClient;
import dev.tepui.storage.pool.request.capacity.Consumption;
import dev.tepui.storage.pool.request.capacity.LocalTokenBuckets;
import dev.tepui.storage.pool.request.capacity.TableCapacities;
import dev.tepui.storage.pool.request.insights.HotKeyCollector;
import dev.tepui.storage.pool.request.insights.KeyCounters;
import dev.tepui.storage.pool.request.placement.ForwardedRequests;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.pool.request.placement.ReadThreads;
import dev.tepui.storage.pool.request.placement.RequestFactory;
import dev.tepui.storage.pool.request.placement.RetryLimits;
import dev.tepui.storage.pool.request.placement.Router;
import dev.tepui.storage.pool.request.protection.ProtectedGroups;
import dev.tepui.storage.pool.request.protection.ResourcePressure;
import dev.tepui.storage.pool.request.protection.StorageQuotas;
import dev.tepui.storage.pool.request.protection.TenantSizes;
import dev.tepui.storage.pool.request.protection.VectorWrites;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.ThreadCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;

/**
 * Assembles the components that make this node a pool member: its local groups, the router to all groups, and the
 * pool's catalogue, clock and disk monitoring. {@link #stop} ends the background tasks; {@link #close} releases the
 * threads once no more requests arrive.
 */
public final class PoolMember implements AutoCloseable {
    private static final long CATALOGUE_WAIT_MILLIS = 5_000;

    private static final int READS_WAITING_MAX = 1_024;

    /**
     * The dependencies of a {@link PoolMember}.
     *
     * @param placements the configured placement, until the catalogue provides a newer one
     * @param vectors the vector memory and HNSW files of this process
     * @param volume the volume of the data directory
     * @param cpus the CPUs available to this process
     * @param ready whether this node is serving
     */
    public record Parts(
            NodeDirectory directory,
            Store store,
            Consensus consensus,
            Placements placements,
            Member self,
            Scheduler scheduler,
            LocalVectors.Storage vectors,
            ResourcePressure.Volume volume,
            CpuUsage cpus,
            String region,
            BooleanSupplier ready) {}

    private final Parts parts;
    private final Machine machine;
    private final List<ExecutorService> threadPools = new ArrayList<>();

    private final MessageDispatcher messages = new MessageDispatcher();
    private final LocalGroups locals;
    private final TableAccounts accounts;
    private final Router router;
    private final LocalVectors vectors;
    private final ResourcePressure resourcePressure;
    private final Groups groups;
    private final ReplicaSupervision supervision;
    private final LoadReports loads;
    private final LeadershipBalancer leadership;
    private final Tables tables;
    private final PoolClock clock;
    private final CapacityCoordinatorClient capacityClient;
    private final LocalTokenBuckets tokenBuckets;
    private final HotKeyCollector hotKeys;

    /** Creates the components; {@link #start} starts them. */
    public PoolMember(Parts parts) {
        this.parts = parts;
        machine = parts.scheduler().machine();
        ThreadCounts threads = ThreadCounts.forCpus(machine.processors());
        Consensus consensus = parts.consensus();
        Placements placements = parts.placements();
        locals = new LocalGroups(
                parts.store(),
                consensus,
                placements,
                parts.self(),
                parts.vectors.memory(),
                new Prefetcher(
                        newPool("prefetch", threads.smallReads(), Prefetcher.WAITING_MAX),
                        new PrefetchClock(parts.scheduler())),
                parts.scheduler()::nowNanos);
        accounts = new TableAccounts(locals::catalogue);
        vectors = newVectors();
        router = newRouter(threads);
        resourcePressure = new ResourcePressure(
                placements,
                parts.self(),
                consensus.messenger(),
                parts.scheduler(),
                parts.volume(),
                vectors::areNearlyFull);
        groups = protectedGroups();
        supervision = new ReplicaSupervision(parts, locals, router);
        loads = new LoadReports(
                placements,
                parts.self(),
                consensus::replicas,
                consensus.messenger(),
                parts.scheduler(),
                parts.cpus(),
                locals::readingNanos,
                resourcePressure::disk);
        leadership = new LeadershipBalancer(
                placements,
                parts.self(),
                consensus,
                parts.scheduler(),
                parts.ready(),
                supervision.membership::pollReadiness,
                loads::leader);

        clock = new PoolClock(placements, parts.self(), consensus.messenger(), parts.scheduler(), machine::epochMillis);
        tables = newTables();
        capacityClient = capacityClient();
        tokenBuckets = new LocalTokenBuckets(
                parts.self().address(),
                capacityClient,
                parts.scheduler(),
                () -> locals.catalogue().settings());
        hotKeys = hotKeyCollector();
        registerHandlers();
    }

    private void registerHandlers() {
        new ForwardedRequests(router).registerHandlers(messages);
        supervision.registerHandlers(messages);
        clock.registerHandlers(messages);
        resourcePressure.registerHandlers(messages);
        capacityClient.registerHandlers(messages);
        loads.registerHandlers(messages);
        hotKeys.registerHandlers(messages);
        catalogueSync().registerHandlers(messages);
    }

    private CatalogueSync catalogueSync() {
        return new CatalogueSync(
                tables,
                () -> parts.placements().get().allMembers(),
                parts.self(),
                parts.consensus().messenger());
    }

    private Groups protectedGroups() {
        return new ProtectedGroups(
                router,
                resourcePressure::areDisksTooLowFor,
                new VectorWrites(
                        this::isVectorBackfillPaused,
                        resourcePressure::isMemoryForVectorsLow,
                        resourcePressure::isMemoryForVectorsLowFor,
                        locals::catalogue,
                        router::groupOf),
                new StorageQuotas(
                        locals::catalogue,
                        accounts,
                        new TenantSizes(locals::catalogue, router, parts.scheduler()::nowMillis)));
    }

    private Tables newTables() {
        return new ReplicatedTables(
                        router,
                        () -> router.barrier(Replica.CATALOGUE),
                        new ReplicatedTables.Follower(locals::catalogue, () -> locals.appliedIndex(Replica.CATALOGUE)),
                        parts.scheduler(),
                        new ReplicatedTables.Identity(machine::uuid, clock, this::poolId, parts.region()))
                .withVectorMemoryCheck(new VectorMemoryCheck(router, this::roomForVectors));
    }

    private HotKeyCollector hotKeyCollector() {
        return new HotKeyCollector(
                new KeyCounters(locals::catalogue, () -> clock.timestampMillis()),
                () -> parts.placements().get().allMembers(),
                parts.self(),
                parts.consensus().messenger());
    }

    private LocalVectors newVectors() {
        HnswCache cache = new HnswCache(
                parts.vectors().files(), () -> !resourcePressure().disk().nearlyLow());
        return new LocalVectors(parts.vectors().memory(), cache, locals::catalogue, locals::vectors);
    }

    private ExecutorService newPool(String name, int threads, int waitingMax) {
        threadPools.add(machine.newPool(name, threads, waitingMax));
        return threadPools.getLast();
    }

    private Router newRouter(ThreadCounts threads) {
        return new Router(new Router.Parts(
                parts.placements(),
                parts.self(),
                locals,
                parts.consensus().messenger(),
                parts.scheduler(),
                new Admission(
                        parts.scheduler(), machine.processors(), parts.cpus().load(), accounts),
                new ReadThreads(
                        newPool("read", threads.smallReads(), READS_WAITING_MAX),
                        newPool("scan", threads.largeReads(), READS_WAITING_MAX),
                        newPool("search", threads.cpus(), READS_WAITING_MAX)),
                new RequestFactory(machine.random(), () -> clock.timestampMillis()),
                machine.random(),
                RetryLimits.standard()));
    }

    /** Returns whether the backfill of new vector indexes is paused for lack of memory. */
    public boolean isVectorBackfillPaused() {
        return vectors.haveNoRoomForAnIndex() || resourcePressure.isMemoryForVectorsLow();
    }

    /** Returns an upper bound on the memory for one more index, summed over the members of a zone. */
    private long roomForVectors() {
        LocalVectors.State state = vectors.state();
        int cells = parts.placements().get().cells();
        // This node does not know how much memory the members of other cells have left.
        return cells == 1 ? state.limitBytes() - state.usedBytes() : cells * state.limitBytes();
    }

    private CapacityCoordinatorClient capacityClient() {
        Consensus consensus = parts.consensus();
        return new CapacityCoordinatorClient(
                () -> consensus
                        .replica(Replica.CATALOGUE)
                        .flatMap(Replica::leader)
                        .orElse(null),
                () -> consensus
                        .replica(Replica.CATALOGUE)
                        .filter(Replica::isLeader)
                        .map(replica -> replica.status().term())
                        .orElse(0L),
                consensus.messenger(),
                parts.scheduler(),
                locals::catalogue);
    }

    /** Dispatches the requests of other members. Subsystems outside this class register their own handlers here. */
    public MessageDispatcher messages() {
        return messages;
    }

    /** Starts monitoring the pool's leaders, clocks and disks. {@link Membership#start} joins the pool. */
    public void start() {
        supervision.start();
        leadership.start();
        clock.start();
        resourcePressure.start();
        loads.start();
    }

    /**
     * Completes when this member's catalogue has caught up, or after a few seconds without a quorum. Until then it is
     * that of the last flush, with tables and policies of any age.
     */
    public CompletionStage<Void> awaitCatalogue() {
        return tables().latest()
                .handle((latest, unavailable) -> (Void) null)
                .acceptEither(parts.scheduler().after(CATALOGUE_WAIT_MILLIS), ended -> {});
    }

    /** Completes when the other members that respond have the latest catalogue. Never fails. */
    public CompletionStage<Void> syncCatalogues() {
        return catalogueSync().awaitOthers();
    }

    /** Returns the readiness of this node's replicas, and updates which local groups serve reads. */
    public Readiness readiness() {
        return supervision.readiness();
    }

    /** Whether a forced recovery has excluded this member. */
    public boolean isFenced() {
        return recovery().isFenced();
    }

    /** Why only a restart of the process can help; empty when all is well. */
    public List<String> failures() {
        return supervision.failures();
    }

    /** This member's part in forced recoveries. */
    public ForcedRecovery recovery() {
        return supervision.recovery;
    }

    public PoisonEntries poisonEntries() {
        return supervision.poisonEntries;
    }

    public ReplicaRepairs repairs() {
        return supervision.repairs;
    }

    /** Whether the leader of a group is on this node. */
    public boolean leads(int group) {
        return parts.consensus().replica(group).map(Replica::isLeader).orElse(false);
    }

    /** Like {@link #leads}, but false while the pool's time is unknown. For work that stores or checks deadlines. */
    public boolean leadsWithTime(int group) {
        return leads(group)
                && clock.millis().isPresent()
                && clock.estimateMillis().isPresent();
    }

    /** This node's replicas, by group. */
    public List<Replica.Status> replicas() {
        return supervision.replicas();
    }

    /** Returns access to all groups for client requests. Writes that add data are rejected while space is low. */
    public Groups groups() {
        return groups;
    }

    /** Returns unrestricted access to all groups, for reads and for work that must continue when space is low. */
    public Router router() {
        return router;
    }

    /** The pool's tables. */
    public Tables tables() {
        return tables;
    }

    /** Returns the pool ID. Throws {@link Groups.UnavailableException} until this node has joined a pool. */
    public String poolId() {
        return membership()
                .poolId()
                .orElseThrow(() -> new Groups.UnavailableException("the pool has not bootstrapped yet"));
    }

    /**
     * Returns the service that starts and deletes backups. {@code hasObjectStore} specifies whether an object store is
     * configured.
     */
    public Backups backups(boolean hasObjectStore) {
        return new Backups(
                router,
                this::poolId,
                hasObjectStore,
                parts.placements()::poolVersion,
                clock,
                machine.random()::nextInt);
    }

    /** Which members hold which groups, and the pool's version. */
    public Placements placements() {
        return parts.placements();
    }

    /** This node's replicas as state machines. */
    public LocalGroups locals() {
        return locals;
    }

    /** The vectors that this node has in memory. */
    public LocalVectors vectors() {
        return vectors;
    }

    /** This node's replicas as members of their groups. */
    public Consensus consensus() {
        return parts.consensus();
    }

    public Member self() {
        return parts.self();
    }

    /** Returns the component that joins the pool and maintains this node's membership. */
    public Membership membership() {
        return supervision.membership;
    }

    /** Returns the balancer of group leadership. */
    public LeadershipBalancer leadership() {
        return leadership;
    }

    /** Returns the pool clock, which follows the majority of the members' clocks. */
    public PoolClock clock() {
        return clock;
    }

    /** Returns the load reports of the groups. */
    public LoadReports loads() {
        return loads;
    }

    /** Returns the members' resource pressure. */
    public ResourcePressure resourcePressure() {
        return resourcePressure;
    }

    /** Returns the capacity limiters of the tables. */
    public TableCapacities capacities() {
        return tokenBuckets;
    }

    /** Returns the capacity that tables have consumed, as known on the catalogue leader. */
    public Consumption consumption() {
        return capacityClient;
    }

    /** Returns the traffic per partition key, for Contributor Insights. */
    public HotKeyCollector hotKeys() {
        return hotKeys;
    }

    /** Stops the background tasks. */
    public void stop() {
        clock.close();
        resourcePressure.close();
        tokenBuckets.close();
        loads.close();
        supervision.stop();
        router.close();
    }

    @Override
    public void close() {
        supervision.close();
        threadPools.forEach(ExecutorService::shutdownNow);
    }

    private record PrefetchClock(Scheduler scheduler) implements Prefetcher.Clock {
        @Override
        public long nowNanos() {
            return scheduler.nowNanos();
        }

        @Override
        public long cpuWaitNanos() {
            return scheduler.machine().cpuWaitNanos();
        }
    }
}
