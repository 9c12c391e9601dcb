package dev.tepui.storage.feature.region.link;

import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.pool.control.region.ForwardedRequest;
import dev.tepui.storage.pool.control.region.RegionContact;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Stages;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * The HTTPS implementation of {@link RegionLink}. It polls every peer region for its time once per second, so a region
 * that recovers is detected quickly and with a single connection, however large its backlog is.
 */
public final class RegionClient implements RegionLink, AutoCloseable {
    private static final long POLL_MILLIS = 1_000;
    private static final long HANDSHAKE_MILLIS = 5_000;

    private final Vertx vertx;
    private final Scheduler scheduler;
    private final String here;
    private final Supplier<RegionPeers> peers;
    private final X509ExtendedKeyManager key;
    private final PoolTime poolTime;
    private final Map<String, RegionConnection> connections = new ConcurrentHashMap<>();
    private final Map<String, RegionContact> contacts = new ConcurrentHashMap<>();

    /** The regions with a time request in flight. */
    private final Set<String> pollsInFlight = ConcurrentHashMap.newKeySet();

    private final PeriodicTask task;

    /**
     * Opens no connection before {@link #start} or the first call.
     *
     * @param here the region of this pool
     * @param peers the current peer regions
     * @param key presents this region's current certificate
     */
    public RegionClient(
            Vertx vertx,
            Scheduler scheduler,
            String here,
            Supplier<RegionPeers> peers,
            X509ExtendedKeyManager key,
            PoolTime poolTime) {
        this.vertx = vertx;
        this.scheduler = scheduler;
        this.here = here;
        this.peers = peers;
        this.key = key;
        this.poolTime = poolTime;
        this.task = PeriodicTask.of("region-reachability", POLL_MILLIS, scheduler, this::checkAll);
    }

    /** Starts monitoring which regions are reachable. */
    public void start() {
        task.startNow();
    }

    private void checkAll() {
        List<String> others = others();
        contacts.keySet().retainAll(others);
        connections.keySet().stream()
                .filter(known -> !others.contains(known))
                .forEach(gone -> connections.remove(gone).close());
        others.forEach(this::poll);
    }

    private void poll(String region) {
        if (!pollsInFlight.add(region)) {
            return;
        }
        RegionContact before = contact(region);
        long askedAt = scheduler.nowMillis();
        connection(region)
                .ask(HttpMethod.GET, RegionServer.TIME, null, HANDSHAKE_MILLIS)
                .thenApply(RegionJson::time)
                .whenComplete((theirs, failure) -> {
                    pollsInFlight.remove(region);
                    long travelled = (scheduler.nowMillis() - askedAt) / 2;
                    contacts.put(
                            region,
                            failure == null
                                    ? new RegionContact(
                                            region,
                                            true,
                                            System.currentTimeMillis(),
                                            ahead(theirs, travelled, before.clockAheadMillis()),
                                            null)
                                    : new RegionContact(
                                            region,
                                            false,
                                            before.lastMillis(),
                                            before.clockAheadMillis(),
                                            reason(failure)));
                });
    }

    private Long ahead(OptionalLong theirs, long travelledMillis, Long before) {
        OptionalLong ours = poolTime.millis();
        return theirs.isEmpty() || ours.isEmpty()
                ? before
                : Long.valueOf(theirs.getAsLong() + travelledMillis - ours.getAsLong());
    }

    private static String reason(Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        return cause.getMessage();
    }

    private RegionConnection connection(String region) {
        return connections.computeIfAbsent(region, name -> new RegionConnection(vertx, here, name, peers, key));
    }

    @Override
    public String here() {
        return here;
    }

    @Override
    public List<String> others() {
        return peers.get().regions();
    }

    @Override
    public RegionContact contact(String region) {
        return contacts.getOrDefault(region, RegionContact.unknown(region));
    }

    @Override
    public CompletionStage<ItemBatch.Outcome> send(String region, ItemBatch batch) {
        return read(region, connection(region).send(ItemBatchCodec.encode(batch)), RegionJson::batchOutcome);
    }

    @Override
    public CompletionStage<RegionHandshake> exchangeHandshake(String region, RegionHandshake handshake) {
        return read(
                region,
                connection(region)
                        .ask(HttpMethod.POST, RegionServer.HANDSHAKE, RegionJson.write(handshake), HANDSHAKE_MILLIS),
                RegionJson::handshakeResponse);
    }

    @Override
    public CompletionStage<RegionRequest.Outcome> ask(String region, RegionRequest demand) {
        return read(
                region,
                connection(region).execute(RegionServer.DEMAND, RegionJson.write(demand)),
                RegionJson::requestOutcome);
    }

    @Override
    public CompletionStage<AntiEntropyQuery.Response> compare(String region, AntiEntropyQuery question) {
        return read(
                region,
                connection(region).execute(RegionServer.ANTI_ENTROPY, AntiEntropyCodec.encode(question)),
                body -> AntiEntropyCodec.decodeResponse(body.getBytes()));
    }

    @Override
    public CompletionStage<ForwardedRequest.Response> forward(String region, ForwardedRequest request) {
        return read(
                region,
                connection(region).execute(RegionServer.REQUEST, ForwardedRequestJson.encodeRequest(request)),
                ForwardedRequestJson::decodeResponse);
    }

    private static <T> CompletionStage<T> read(
            String region, CompletionStage<Buffer> response, Function<Buffer, T> reading) {
        return response.thenApply(body -> {
            try {
                return reading.apply(body);
            } catch (IllegalArgumentException garbage) {
                throw new UnreachableException(region + " returned a malformed response: " + garbage.getMessage());
            }
        });
    }

    /** Closes all connections. */
    @Override
    public void close() {
        task.close();
        connections.values().forEach(RegionConnection::close);
    }
}
