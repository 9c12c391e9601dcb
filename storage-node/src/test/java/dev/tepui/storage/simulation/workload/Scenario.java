package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.SimulatedAccount;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.history.History;
import dev.tepui.storage.simulation.history.Version;
import dev.tepui.storage.simulation.kernel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Runs the workloads of some features at the same time. Most of them use one table, so that they interact. */
public final class Scenario {
    /** The name of the shared table. */
    static final String TABLE = "items";

    private static final int CLIENTS = 3;
    private static final int STEP_WAIT_MILLIS = 2_000;

    final World world;
    final EventLoop loop;
    final SimulatedPool pool;
    final Client client;
    final Tables tables;
    final Recovery recovery;
    final History history = new History();

    /** The tables that have point-in-time recovery, unless they are being deleted or created. */
    final SortedSet<String> recoverable = new TreeSet<>();

    private final Set<Feature> features;
    private final int millis;
    private final List<Workload> workloads = new ArrayList<>();
    private final Lock definition = new ReentrantLock();
    private final Lock members = new ReentrantLock();
    private long endMillis;
    private long writesEndMillis;
    private int ids;

    /** The workloads begin new rounds for {@code millis}. */
    public Scenario(World world, Set<Feature> features, int millis) {
        this.world = world;
        this.features = features;
        this.millis = millis;
        loop = world.loop();
        pool = world.pools().getFirst();
        boolean isTenant = has(Feature.ACCOUNTS) && !has(Feature.REGIONS) && !has(Feature.UPGRADE);
        client = isTenant ? pool.admit(SimulatedAccount.RED) : pool.client();
        tables = new Tables(world, client);
        recovery = new Recovery(world, client);
    }

    /** Creates the tables. */
    public void prepare() {
        tables.create(TABLE);
        IntStream.range(0, CLIENTS).forEach(each -> workloads.add(new ItemClient(this)));
        features.forEach(feature -> workloads.add(feature.workload(this)));
        startAll(Workload::prepare).join();
    }

    /** Starts the workloads. Often the clients stop early, because later writes hide work that has been forgotten. */
    public CompletableFuture<Void> start() {
        endMillis = loop.main().nowMillis() + millis;
        writesEndMillis = endMillis - (loop.chance(0.5) ? 0 : loop.random().nextInt(millis));
        return startAll(Workload::run);
    }

    private CompletableFuture<Void> startAll(Consumer<Workload> step) {
        return CompletableFuture.allOf(workloads.stream()
                .map(workload -> loop.main().spawn("workload", () -> step.accept(workload)))
                .toArray(CompletableFuture[]::new));
    }

    /** Checks all promises. Requests with an unknown outcome must have ended. */
    public void check() {
        workloads.forEach(Workload::settle);
        long begin = loop.nowMicros();
        SortedMap<String, JsonNode> items = tables.scan(TABLE);
        addReads("the final scan", begin, items);
        workloads.forEach(workload -> workload.check(items));
        history.check();
    }

    /** Records a copy of the shared table whose items have been read between a time and now. */
    void addReads(String source, long beginMicros, Map<String, JsonNode> items) {
        for (String key : ItemClient.KEYS) {
            history.addRead(source, beginMicros, loop.nowMicros(), key, version(items, key));
        }
    }

    static Version version(Map<String, JsonNode> items, String key) {
        return Version.of(items.getOrDefault(key, MissingNode.getInstance()));
    }

    /** Repeats a round of requests after random pauses, until the clients stop. */
    void repeatRequests(int pauseMaxMillis, Runnable round) {
        repeat(pauseMaxMillis, writesEndMillis, round);
    }

    /** Runs an operation at least once, and often or rarely after that. It may begin at a rare step of another one. */
    void repeat(Runnable operation) {
        repeat(millis / loop.pick(List.of(1, 2, 6)), endMillis, () -> {
            loop.faultPoints().observe(loop.chance(0.3) ? STEP_WAIT_MILLIS : 0);
            operation.run();
        });
    }

    private void repeat(int pauseMaxMillis, long untilMillis, Runnable round) {
        long pause = loop.random().nextInt(pauseMaxMillis);
        do {
            loop.pause(pause);
            round.run();
            pause = loop.random().nextInt(pauseMaxMillis);
        } while (loop.main().nowMillis() + pause < untilMillis);
    }

    /** Pauses until a random time of the run. */
    void pauseRandomly() {
        loop.pause(loop.random().nextInt(millis));
    }

    /** Changes the definition of the shared table. A declaration would revert concurrent changes. */
    void changeDefinition(Runnable change) {
        runWith(definition, change);
    }

    /** Changes the cells, zones or members. Like the operator, it makes one such change at a time. */
    void changeMembers(Runnable change) {
        runWith(members, change);
    }

    private static void runWith(Lock lock, Runnable change) {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }

    /** Creates a table for one workload, with most of the stream, index and recovery that this seed uses. */
    void createTable(NewTable table) {
        if (mayUse(Feature.INDEXES)) {
            table.indexedBy("g");
        }
        if (mayUse(Feature.STREAMS)) {
            table.with(StreamReplay.SPECIFICATION);
        }
        tables.create(table);
        if (mayUse(Feature.RECOVERY_POINTS) || has(Feature.EXPORTS)) {
            enableRecovery(table.name);
        }
    }

    void enableRecovery(String table) {
        recovery.enable(table);
        recoverable.add(table);
    }

    private boolean mayUse(Feature feature) {
        return has(feature) && loop.chance(0.7);
    }

    /** Waits for the upgrade, if the run has one and a workload needs it. */
    void requireVersion(int poolVersion) {
        if (has(Feature.UPGRADE)) {
            world.pools().forEach(each -> each.awaitVersion(poolVersion));
        }
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** Returns a name that is unique in this run. */
    String newId(String prefix) {
        return prefix + ++ids;
    }

    long epochSeconds() {
        return loop.main().epochMillis() / 1_000;
    }
}
