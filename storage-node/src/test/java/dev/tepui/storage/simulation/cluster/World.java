package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Links;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.storage.task.DirectoryTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Everything that exists in one simulation. */
public final class World {
    private static final int POLLS_MAX = 400;
    private static final int POLL_MAX_MILLIS = 1_000;

    final EventLoop loop;
    final Path directory;
    final Setup setup;
    final List<String> regions;
    final Links links;
    final SimulatedBuckets buckets;
    final SinkReceiver receiver;
    final SimulatedSource source;

    private final List<SimulatedPool> pools = new ArrayList<>();

    private World(EventLoop loop, Path directory, Setup setup) {
        this.setup = setup;
        regions = setup.regionNames();
        this.loop = loop;
        this.directory = directory;
        links = new Links(loop);
        buckets = new SimulatedBuckets(loop);
        receiver = new SinkReceiver(loop, directory.resolve("credentials.json"));
        source = new SimulatedSource(loop);
    }

    /**
     * Starts the pools, and runs a test on a simulated thread once they are ready. Returns its failure. The members
     * keep their small files, such as the node record, in a new directory below {@code parent}.
     */
    public static Optional<Throwable> run(EventLoop loop, Path parent, Setup setup, Consumer<World> test)
            throws IOException {
        World world = new World(loop, Files.createTempDirectory(parent, "simulation"), setup);
        Files.writeString(world.accessFile(), SimulatedAccount.accessFile());
        try {
            return loop.run(() -> {
                world.regions.forEach(region -> world.pools.add(new SimulatedPool(world, region)));
                world.pools.forEach(SimulatedPool::form);
                test.accept(world);
            });
        } finally {
            world.close();
        }
    }

    Path accessFile() {
        return directory.resolve("access.json");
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

    /** Loses all messages in some directions between members. Returns what ends that. */
    public Runnable partition(BiPredicate<SimulatedMember, SimulatedMember> isBlocked) {
        List<Links.Link> blocked = members().stream()
                .flatMap(from -> members().stream()
                        .filter(to -> to != from && isBlocked.test(from, to))
                        .map(to -> new Links.Link(from.host(), to.host())))
                .toList();
        blocked.forEach(links::block);
        return () -> blocked.forEach(links::unblock);
    }

    public Runnable partitionRegions() {
        return partition((from, to) -> from.pool() != to.pool());
    }

    /** Returns whether members have crashed twice since this call, after which a job may rightly have failed. */
    public BooleanSupplier watchCrashes() {
        int before = crashes();
        return () -> crashes() > before + 1;
    }

    private int crashes() {
        return loop.situations().getOrDefault(Situation.MEMBER_CRASHED, 0);
    }

    /** Starts instances of the function on all members, also on those that start later. */
    public void startFunction(SimulatedAccount account) {
        receiver.functionSecret = new Account(account.id).qualify(SinkReceiver.FUNCTION);
        members().forEach(SimulatedMember::startFunction);
    }

    private void close() throws IOException {
        members().forEach(SimulatedMember::crash);
        DirectoryTrees.delete(directory);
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
