package dev.tepui.storage.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.node.Configuration;
import dev.tepui.storage.node.Node;
import dev.tepui.storage.node.NodeExtension;
import dev.tepui.storage.node.NodeOpener;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import dev.tepui.storage.simulation.kernel.Situation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A pod with its volume and its clock. It runs the same {@link Node} as production. */
public final class SimulatedMember {

    private static final int CLOCK_ERROR_MAX_MILLIS = 20;

    /** The default termination grace period of Kubernetes. */
    private static final long GRACE_MILLIS = 30_000;

    /** Kubernetes starts an exited container again after at most this time, unless it keeps exiting. */
    private static final int RESTART_MAX_MILLIS = 10_000;

    private final World world;
    private final SimulatedPool pool;
    private final String zone;
    private final String host;

    private long clockAheadMillis;
    private SimulatedVolume volume;
    private SimulatedProcess process;
    private SimulatedAdapters adapters;
    private Node node;

    SimulatedMember(World world, SimulatedPool pool, String zone, String host) {
        this.world = world;
        this.pool = pool;
        this.zone = zone;
        this.host = host;
        volume = newVolume();
        clockAheadMillis = world.loop.random().nextInt(-CLOCK_ERROR_MAX_MILLIS, CLOCK_ERROR_MAX_MILLIS);
    }

    /** Starts a process, unless one is running or the member has left its pool. */
    public void start() {
        if (isAlive() || !pool.members().contains(this)) {
            return;
        }
        if (pool.members().stream().anyMatch(member -> Math.abs(member.clockAheadMillis) > CLOCK_ERROR_MAX_MILLIS)) {
            world.loop.reach(Situation.STARTED_BESIDE_WRONG_CLOCK);
        }
        Map<String, String> variables = new HashMap<>(Map.of(
                "TEPUI_REGION",
                pool.region(),
                "TEPUI_NODE",
                host,
                "TEPUI_ZONE",
                zone,
                "TEPUI_HOST",
                host,
                "TEPUI_MEMBERS",
                pool.memberList(),
                "TEPUI_NEXT_MEMBERS",
                pool.nextMemberList(),
                "TEPUI_FORM",
                "operator",
                "TEPUI_GROUPS",
                Integer.toString(world.setup.groups()),
                "TEPUI_CREDENTIALS_FILE",
                world.receiver.credentials.toString(),
                "TEPUI_DATA_DIR",
                directory().toString()));
        if (world.setup.isShared()) {
            variables.put("TEPUI_ACCESS_FILE", world.accessFile().toString());
        }
        // The default is a share of the volume, and a nearly full one has only kilobytes.
        variables.put("TEPUI_ARCHIVE_BACKLOG_BYTES", Long.toString(Ballast.LIMIT_BYTES));
        variables.putAll(world.setup.variables());
        Configuration configuration = Configuration.from(variables);
        process = new SimulatedProcess(world.loop, host, () -> clockAheadMillis);
        adapters = new SimulatedAdapters(world, this, process);
        node = null;
        process.spawn("main", () -> {
            world.loop.note("starts");
            node = NodeOpener.open(configuration, NodeExtension.NONE, () -> adapters);
            SimulatedProcess own = process;
            node.restartRequired().thenAccept(reason -> world.loop.main().spawn("kubelet", () -> restart(own, reason)));
            node.start();
            node.serving().toCompletableFuture().join();
            startFunction();
        });
    }

    private SimulatedVolume newVolume() {
        return new SimulatedVolume(pool.newVolume(), () -> pool.integrity().volumeBytes());
    }

    private void restart(SimulatedProcess exiting, String reason) {
        if (process == exiting && isAlive()) {
            world.loop.note(host + " exits: " + reason);
            stop();
            world.loop.pause(world.loop.random().nextInt(RESTART_MAX_MILLIS));
            start();
        }
    }

    /** Connects instances of the function to this member, if it is deployed. */
    void startFunction() {
        if (world.receiver.functionSecret != null && ports() != null) {
            world.receiver.startInstances(
                    process, ports().endpoints().features().functions());
        }
    }

    /** Ends the process as a power failure does, which loses what the store has not flushed. */
    public void crash() {
        if (isAlive()) {
            adapters.kill();
            volume.current().content = store().crashed();
        }
    }

    /** Stops the process as Kubernetes does, which kills it after a grace period. Blocks. */
    public void stop() {
        SimulatedProcess stopping = process;
        if (isAlive() && node != null) {
            CompletableFuture<Void> closed = stopping.spawn("stop", node::close);
            node = null;
            closed.acceptEither(world.loop.main().after(GRACE_MILLIS), ended -> {})
                    .thenCompose(ended -> world.loop.main().after(0))
                    .join();
        }
        if (process == stopping) {
            crash();
        }
    }

    /** Crashes the member and gives it an empty volume. */
    public void loseVolume() {
        crash();
        pool.groups().eraseDisk(address());
        volume = newVolume();
    }

    public void shiftClock(long millis) {
        clockAheadMillis += millis;
    }

    public void fillVolume(boolean isFull) {
        volume.fill(isFull);
    }

    /** Calls the admin API from the test's process. Blocks. */
    public Response admin(String method, String path, String json) {
        return admin(method, path, json, null);
    }

    Response admin(String method, String path, String json, String fenceOrNull) {
        SimulatedListeners ports = ports();
        return world.links
                .call(
                        world.loop.main(),
                        ports == null ? null : process,
                        Client.TIMEOUT_MILLIS,
                        () -> ports.admin(method, path, json, fenceOrNull))
                .handle((response, failure) -> failure != null
                        ? Response.of(failure)
                        : response.contentType().contains("json")
                                ? Response.of(response.status(), response.body())
                                : new Response(
                                        response.status(),
                                        TextNode.valueOf(new String(response.body(), StandardCharsets.UTF_8)),
                                        false))
                .join();
    }

    /** Returns the member's status; without fields if it does not respond. Blocks. */
    public JsonNode status() {
        return admin("GET", "/v1/status", "").body();
    }

    /** The admin routes that exist for tenants. */
    public List<String> accountRoutes() {
        return ports().endpoints().admin().routes().accountPatterns();
    }

    public boolean isReady() {
        return status().path("ready").asBoolean();
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Returns null unless the admin port is open. */
    SimulatedListeners ports() {
        return isAlive() ? adapters.ports() : null;
    }

    SimulatedVolume volume() {
        return volume;
    }

    Path directory() {
        return world.directory.resolve(host + "-" + volume.number);
    }

    public String address() {
        return host + ":8010";
    }

    String zone() {
        return zone;
    }

    public SimulatedPool pool() {
        return pool;
    }

    public SimulatedProcess process() {
        return process;
    }

    public MemoryStore store() {
        return volume.current().content;
    }

    public String host() {
        return host;
    }
}
