package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.storage.simulation.cluster.Client;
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
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Runs the workloads of some features at the same time. Most of them use one table, so that they interact. */
public final class Scenario {
    /** The name of the shared table. */
    static final String TABLE = "items";

    private static final int CLIENTS = 4;

    final World world;
    final EventLoop loop;
    final SimulatedPool pool;
    final Client client;
    final Tables tables;
    final History history = new History();

    private final Set<Feature> features;
    private final List<Workload> workloads = new ArrayList<>();
    private boolean isActive = true;
    private int ids;

    public Scenario(World world, Set<Feature> features) {
        this.world = world;
        this.features = features;
        loop = world.loop();
        pool = world.pools().getFirst();
        client = pool.client();
        tables = new Tables(world, pool);
    }

    /** Creates the tables. */
    public void prepare() {
        tables.create(TABLE);
        IntStream.range(0, CLIENTS).forEach(each -> workloads.add(new ItemClient(this)));
        features.forEach(feature -> workloads.add(feature.workload(this)));
        workloads.forEach(Workload::prepare);
    }

    /** Runs the workloads for as long as {@code faults} runs, and lets them finish. */
    public void runBeside(Runnable faults) {
        List<CompletableFuture<Void>> running = workloads.stream()
                .map(workload -> loop.main().spawn("workload", workload::run))
                .toList();
        faults.run();
        isActive = false;
        running.forEach(CompletableFuture::join);
    }

    /** Checks all promises. Requests with an unknown outcome must have ended. */
    public void check() {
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

    /** Repeats a round after random pauses until the faults have ended. */
    void repeat(int pauseMaxMillis, Runnable round) {
        do {
            loop.pause(loop.random().nextInt(pauseMaxMillis));
            round.run();
        } while (isActive);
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
