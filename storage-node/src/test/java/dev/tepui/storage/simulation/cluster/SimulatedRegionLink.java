package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.feature.region.replication.RegionWork;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.pool.control.region.RegionContact;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** The link from one member to the other regions. Like the real one, it polls their time every second. */
final class SimulatedRegionLink implements RegionLink {
    private static final long POLL_MILLIS = 1_000;
    private static final long TIMEOUT_MILLIS = 10_000;

    private final World world;
    private final SimulatedPool pool;
    private final String here;
    private final SimulatedProcess process;
    private final Supplier<OptionalLong> poolMillis;
    private final Map<String, RegionContact> contacts = new TreeMap<>();

    SimulatedRegionLink(World world, SimulatedMember member, Scheduler scheduler, Supplier<OptionalLong> poolMillis) {
        this.world = world;
        this.pool = member.pool();
        this.here = member.pool().region();
        this.process = member.process();
        this.poolMillis = poolMillis;
        for (String region : others()) {
            new PeriodicTask("region-reachability", POLL_MILLIS, scheduler, () -> poll(region)).startAfter(0);
        }
    }

    private CompletionStage<Void> poll(String region) {
        return call(region, endpoints -> CompletableFuture.completedFuture(true))
                .handle((reached, failure) -> {
                    RegionContact before = contact(region);
                    // The majority of the clocks is right in every region.
                    Long ahead = poolMillis.get().isPresent() ? Long.valueOf(0) : before.clockAheadMillis();
                    contacts.put(
                            region,
                            failure == null
                                    ? new RegionContact(region, true, process.epochMillis(), ahead, null)
                                    : new RegionContact(
                                            region,
                                            false,
                                            before.lastMillis(),
                                            before.clockAheadMillis(),
                                            "no response"));
                    return null;
                });
    }

    private <T> CompletionStage<T> call(String region, Function<RegionWork, CompletionStage<T>> request) {
        return process.after(process.random().nextInt(pool.latencyMillis + 1))
                .thenCompose(arrived -> callNow(region, request));
    }

    private <T> CompletionStage<T> callNow(String region, Function<RegionWork, CompletionStage<T>> request) {
        SimulatedMember peer =
                world.pools().get(world.regions.indexOf(region)).anyListening().orElse(null);
        SimulatedListeners ports = peer == null ? null : peer.ports();
        return world.links
                .call(
                        process,
                        peer == null ? null : peer.process(),
                        TIMEOUT_MILLIS,
                        () -> CompletableFuture.completedFuture(
                                        ports.endpoints().features().regions())
                                .thenCompose(request))
                .exceptionallyCompose(
                        failure -> CompletableFuture.failedFuture(new UnreachableException(failure.getMessage())));
    }

    @Override
    public String here() {
        return here;
    }

    @Override
    public List<String> others() {
        return world.regions.stream().filter(region -> !region.equals(here)).toList();
    }

    @Override
    public RegionContact contact(String region) {
        return contacts.getOrDefault(region, RegionContact.unknown(region));
    }

    @Override
    public CompletionStage<ItemBatch.Outcome> send(String region, ItemBatch batch) {
        return call(region, work -> work.take(here, batch));
    }

    @Override
    public CompletionStage<RegionHandshake> exchangeHandshake(String region, RegionHandshake handshake) {
        return call(region, work -> work.host().handleHandshake(handshake));
    }

    @Override
    public CompletionStage<RegionRequest.Outcome> ask(String region, RegionRequest demand) {
        world.loop.faultPoints().pass("ask " + demand.getClass().getSimpleName());
        return call(region, work -> work.host().handleRequest(here, demand));
    }

    @Override
    public CompletionStage<AntiEntropyQuery.Response> compare(String region, AntiEntropyQuery question) {
        return call(region, work -> work.host().handleAntiEntropyQuery(here, question));
    }
}
