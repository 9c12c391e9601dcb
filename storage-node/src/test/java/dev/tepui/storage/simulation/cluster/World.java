package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Links;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Everything that exists in one simulation. */
public final class World {
    private static final int POLLS_MAX = 900;
    private static final int POLL_MAX_MILLIS = 1_000;

    final EventLoop loop;
    final Path directory;
    final List<String> regions;
    final Links links;
    final SimulatedBuckets buckets;
    final SinkReceiver receiver;
    final SimulatedSource source;

    private final List<SimulatedPool> pools = new ArrayList<>();

    /** The members keep their small files, such as the node record, below {@code directory}. */
    public World(EventLoop loop, Path directory, List<String> regions) {
        this.regions = regions;
        this.loop = loop;
        this.directory = directory;
        links = new Links(loop);
        buckets = new SimulatedBuckets(loop);
        receiver = new SinkReceiver(loop);
        source = new SimulatedSource(loop);
    }

    /** Starts a pool of one cell in each region, and blocks until they serve all features. */
    public void formPools(int groups) {
        regions.forEach(region -> pools.add(new SimulatedPool(this, region, groups)));
        pools.forEach(SimulatedPool::form);
    }

    /** Returns the members of all pools, whether they run or not. */
    public List<SimulatedMember> members() {
        return pools.stream().flatMap(pool -> pool.members().stream()).toList();
    }

    /** Blocks until a condition holds. Fails if that takes many minutes, not counting leaps. */
    public void await(String goal, BooleanSupplier isReached) {
        await(goal, isReached::getAsBoolean, reached -> reached);
    }

    /** Like {@link #await(String, BooleanSupplier)}. Returns the first result of {@code poll} that is wanted. */
    public <T> T await(String goal, Supplier<T> poll, Predicate<T> isWanted) {
        for (int polls = 1; polls <= POLLS_MAX; polls++) {
            T result = poll.get();
            if (isWanted.test(result)) {
                return result;
            }
            loop.pause(Math.min(50L * polls, POLL_MAX_MILLIS));
        }
        throw new AssertionError("timed out waiting for " + goal);
    }

    /** Releases the locks on the members' directories. */
    public void close() {
        members().forEach(SimulatedMember::crash);
    }

    public EventLoop loop() {
        return loop;
    }

    public List<SimulatedPool> pools() {
        return pools;
    }

    public Links links() {
        return links;
    }

    public SimulatedBuckets buckets() {
        return buckets;
    }

    public SinkReceiver receiver() {
        return receiver;
    }

    public SimulatedSource source() {
        return source;
    }
}
