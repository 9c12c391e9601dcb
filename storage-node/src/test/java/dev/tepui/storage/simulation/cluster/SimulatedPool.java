package dev.tepui.storage.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.catalogue.UpgradeGate;
import dev.tepui.storage.simulation.consensus.SimulatedGroups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The members of one region, and what an operator does to them. Methods that change the pool block. */
public final class SimulatedPool {
    private static final List<String> ZONES = List.of("a", "b", "c");

    int latencyMillis;
    private final World world;
    private final String region;
    private final SimulatedGroups groups;
    private final PoolIntegrity integrity;
    private final List<SimulatedMember> members = new ArrayList<>();
    private int supportedVersion = PoolVersion.FIRST;

    SimulatedPool(World world, String region) {
        this.world = world;
        this.region = region;
        groups = new SimulatedGroups(world.links, world.directory.resolve(region));
        integrity = new PoolIntegrity(world, this);
        groups.observeProposals(this::onProposal);
    }

    private void onProposal(byte[] request) {
        Command command = CommandCodec.decodeRequest(request).command();
        if (command instanceof Command.RaiseVersion(int version)) {
            supportedVersion = Math.max(supportedVersion, version);
        }
        if (command instanceof Command.RecordComparison(var state)) {
            integrity.checkProposal(state);
        }
        if (UpgradeGate.rejection(command, supportedVersion) != null) {
            world.loop.fail(new AssertionError("pool version " + supportedVersion + " does not allow " + command));
        }
        world.loop.faultPoints().pass(command.getClass().getSimpleName());
    }

    void form() {
        addCells(world.setup.cells());
        if (world.setup.poolVersion() < PoolVersion.NEWEST) {
            members.forEach(member -> groups.reportVersion(member.address(), world.setup.poolVersion()));
        }
        String form = "{\"poolId\": \"" + world.loop.main().uuid() + "\"}";
        for (SimulatedMember member : members) {
            world.await(
                    "the bootstrap",
                    () -> member.admin("POST", "/v1/form", form).isSuccess());
        }
        place(cells());
        awaitReady();
        awaitVersion(world.setup.poolVersion());
    }

    /** Waits until all members know that the pool has at least this version. */
    public void awaitVersion(int version) {
        for (SimulatedMember member : List.copyOf(members)) {
            world.await(
                    "pool version " + version,
                    () -> !members.contains(member)
                            || member.status().at("/poolVersion/current").asInt() >= version);
        }
    }

    /** Restarts the first cell's members one at a time, after which they report the newest pool version. */
    public void upgrade() {
        for (SimulatedMember member : List.copyOf(members.subList(0, ZONES.size()))) {
            member.stop();
            groups.reportVersion(member.address(), PoolVersion.NEWEST);
            member.start();
            awaitReady(List.of(member));
        }
    }

    /** Adds a cell, to which groups then begin to move. */
    public void grow() {
        addCells(1);
        awaitReady(members.subList(0, ZONES.size()));
        place(cells());
    }

    /** Moves all groups off the last cell, and removes it. */
    public void shrink() {
        int kept = cells() - 1;
        place(kept);
        List<SimulatedMember> leaving = List.copyOf(members.subList(kept * ZONES.size(), members.size()));
        for (SimulatedMember member : leaving) {
            // Only the catalogue remains.
            world.await(
                    member.host() + " to be empty",
                    () -> member.status().path("groups").size() == 1);
        }
        awaitSettled();
        members.removeAll(leaving);
        place(kept);
        leaving.forEach(SimulatedMember::loseVolume);
    }

    private void addCells(int count) {
        int first = cells();
        String prefix = world.pools().getFirst() == this ? "" : region.substring(3, 7) + "-";
        IntStream.range(first, first + count)
                .forEach(cell -> ZONES.forEach(
                        zone -> members.add(new SimulatedMember(world, this, zone, prefix + zone + cell))));
        members.subList(first * ZONES.size(), members.size()).forEach(SimulatedMember::start);
    }

    private void place(int cells) {
        String body = "{\"members\": \"%s\", \"cells\": %d}".formatted(memberList(), cells);
        world.await(
                "the placement " + body,
                () -> change("PUT", "/v1/members", body).isSuccess());
    }

    /** Waits until no group is being moved or split. */
    public void awaitSettled() {
        world.await("the end of all moves", () -> {
            JsonNode placement = world.loop.pick(members).status().path("placement");
            return placement.isObject()
                    && placement.path("left").asInt() == 0
                    && placement.findValue("from") == null
                    && !placement.has("split");
        });
    }

    public void awaitReady() {
        awaitReady(members);
    }

    private void awaitReady(List<SimulatedMember> some) {
        for (SimulatedMember member : List.copyOf(some)) {
            world.await(member.host() + " to be ready", () -> !members.contains(member) || member.isReady());
        }
    }

    /** Calls the admin API of a random member once. */
    public Response admin(String method, String path, String json) {
        return admin(method, path, json, null);
    }

    private Response admin(String method, String path, String json, String fenceOrNull) {
        Response response = world.loop.pick(members).admin(method, path, json, fenceOrNull);
        world.loop.note(() -> method + " " + path + " " + json + " -> " + response);
        return response;
    }

    /** Reads a path of the admin API as soon as a member can serve it. */
    public Response read(String path) {
        return persistently(path, () -> admin("GET", path, ""));
    }

    /** Makes a change through the admin API. Like the operator, it fences each attempt against the earlier ones. */
    public Response change(String method, String path, String json) {
        return persistently(path, () -> {
            Response fence = admin("POST", "/v1/fences", "");
            return fence.isTransient()
                    ? fence
                    : admin(method, path, json, fence.isSuccess() ? fence.text("/token") : null);
        });
    }

    private Response persistently(String path, Supplier<Response> attempt) {
        return world.await("a response from " + path, attempt, response -> !response.isTransient());
    }

    /** Returns a random member that accepts clients, as the pool's Service does. */
    Optional<SimulatedMember> anyListening() {
        List<SimulatedMember> listening = members.stream()
                .filter(member -> member.ports() != null && member.ports().isListening())
                .toList();
        return listening.isEmpty() ? Optional.empty() : Optional.of(world.loop.pick(listening));
    }

    /** Delays each request from this pool to another region by up to this time. */
    public void setLatency(int millis) {
        latencyMillis = millis;
    }

    public Client client() {
        return new Client(world, this);
    }

    String memberList() {
        return members.stream()
                .sorted(Comparator.comparing(SimulatedMember::zone))
                .map(member -> member.zone() + "/" + member.host())
                .collect(Collectors.joining(","));
    }

    private int cells() {
        return members.size() / ZONES.size();
    }

    public List<SimulatedMember> members() {
        return members;
    }

    public SimulatedGroups groups() {
        return groups;
    }

    public PoolIntegrity integrity() {
        return integrity;
    }

    public String region() {
        return region;
    }
}
