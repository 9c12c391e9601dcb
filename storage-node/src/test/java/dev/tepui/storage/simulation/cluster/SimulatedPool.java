package dev.tepui.storage.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.admin.TenantEntry;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.consensus.SimulatedGroups;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The members of one region, and what an operator does to them. Methods that change the pool block. */
public final class SimulatedPool {

    int latencyMillis;
    private final World world;
    private final String region;
    private final SimulatedGroups groups;
    private final PoolIntegrity integrity;
    private final List<SimulatedMember> members = new ArrayList<>();
    private final Set<SimulatedAccount> accounts = EnumSet.of(SimulatedAccount.OWNER);
    /** The members of each zone, by cell. */
    private SortedMap<String, List<SimulatedMember>> zones = new TreeMap<>();

    /** Differs from {@link #zones} during a change. */
    private SortedMap<String, List<SimulatedMember>> nextZones = zones;

    /** The members of removed zones whose volumes were retained, by host. */
    private final Map<String, SimulatedMember> retained = new HashMap<>();

    private int volumes;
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
        if (supportedVersion < RequiredVersion.of(command)) {
            world.loop.fail(new AssertionError("pool version " + supportedVersion + " does not allow " + command));
        }
        world.loop.faultPoints().pass(command.getClass().getSimpleName());
    }

    void form() {
        List.of("a", "b", "c").forEach(zone -> zones.put(zone, new ArrayList<>()));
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
        if (world.setup.poolVersion() >= PoolVersion.PREVIOUS) {
            place(cells());
            awaitReady();
        }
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
        for (SimulatedMember member : cell(0)) {
            member.stop();
            groups.reportVersion(member.address(), PoolVersion.NEWEST);
            member.start();
            awaitReady(List.of(member));
        }
    }

    /** Adds a cell, to which groups then begin to move. */
    public void grow() {
        addCells(1);
        awaitReady(cell(0));
        place(cells());
    }

    /** Moves all groups off the last cell, and removes it. */
    public void shrink() {
        int kept = cells() - 1;
        place(kept);
        List<SimulatedMember> leaving = cell(kept);
        for (SimulatedMember member : leaving) {
            // Only the catalogue remains.
            world.await(
                    member.host() + " to be empty",
                    () -> member.status().path("groups").size() == 1);
        }
        awaitSettled();
        members.removeAll(leaving);
        zones.values().forEach(List::removeLast);
        place(kept);
        leaving.forEach(SimulatedMember::loseVolume);
    }

    private void addCells(int count) {
        int first = members.size();
        IntStream.range(cells(), cells() + count)
                .forEach(cell -> zones.forEach((zone, inZone) -> inZone.add(addMember(zone, zone + cell))));
        members.subList(first, members.size()).forEach(SimulatedMember::start);
    }

    private SimulatedMember addMember(String zone, String name) {
        String prefix = world.pools().getFirst() == this ? "" : region.substring(3, 7) + "-";
        SimulatedMember returning = retained.remove(prefix + name);
        members.add(returning != null ? returning : new SimulatedMember(world, this, zone, prefix + name));
        return members.getLast();
    }

    /** Moves the pool to these zones, and back again if {@code isReverted}, which may block, returns true. */
    public void changeZones(List<String> names, BooleanSupplier isReverted) {
        nextZones = new TreeMap<>(zones);
        nextZones.keySet().retainAll(names);
        for (String name : names) {
            nextZones.computeIfAbsent(
                    name,
                    zone -> IntStream.range(0, cells())
                            .mapToObj(cell -> addMember(zone, zone + cell))
                            .collect(Collectors.toCollection(ArrayList::new)));
        }
        if (tryChangeToNextZones(isReverted)) {
            zones = nextZones;
        }
        endChange();
    }

    /** Gives a member a new volume while a stand-in holds its replicas. */
    public void replace(SimulatedMember member, BooleanSupplier isReverted) {
        List<SimulatedMember> zone = new ArrayList<>(zones.get(member.zone()));
        zone.set(zone.indexOf(member), addMember(member.zone(), "stand-in"));
        nextZones = new TreeMap<>(zones);
        nextZones.put(member.zone(), zone);
        if (tryChangeToNextZones(isReverted)) {
            awaitNoVote(member);
            member.loseVolume();
            member.start();
            beginChange(nextMemberList(), memberList());
            awaitChangeTo(memberList());
        }
        endChange();
    }

    private boolean tryChangeToNextZones(BooleanSupplier isReverted) {
        membersOutsideZones().forEach(SimulatedMember::start);
        beginChange(memberList(), nextMemberList());
        boolean goesBack = isReverted.getAsBoolean();
        if (goesBack) {
            beginChange(nextMemberList(), memberList());
        }
        awaitChangeTo(goesBack ? memberList() : nextMemberList());
        return !goesBack;
    }

    private void beginChange(String from, String to) {
        String body = "{\"members\": \"%s\", \"cells\": %d, \"replaces\": \"%s\"}".formatted(to, cells(), from);
        world.await(
                "the change " + body, () -> change("PUT", "/v1/members", body).isSuccess());
    }

    /** Restarts all members together, after which they report the newest pool version. */
    public void upgradeTogether() {
        members.forEach(SimulatedMember::stop);
        members.forEach(member -> groups.reportVersion(member.address(), PoolVersion.NEWEST));
        members.forEach(SimulatedMember::start);
        awaitReady();
    }

    /** A lagging member may still report the placement from before the change. */
    private void awaitChangeTo(String list) {
        long version = world.await("the placement", this::latestPlacement, JsonNode::isObject)
                .path("version")
                .asLong();
        world.await("the members " + list, () -> {
            JsonNode placement = world.loop.pick(members).status().path("placement");
            return placement.path("version").asLong() >= version
                    && placement.path("members").asText().equals(list)
                    && !placement.has("change");
        });
    }

    private JsonNode latestPlacement() {
        SimulatedMember member = world.loop.pick(members);
        // Listing the tables brings the member's catalogue up to date.
        return member.admin("GET", "/v1/tables", "").isSuccess()
                ? member.status().path("placement")
                : MissingNode.getInstance();
    }

    private void endChange() {
        nextZones = zones;
        for (SimulatedMember member : membersOutsideZones()) {
            awaitNoVote(member);
            members.remove(member);
            if (!zones.containsKey(member.zone()) && world.loop.chance(0.5)) {
                member.crash();
                retained.put(member.host(), member);
            } else {
                member.loseVolume();
            }
        }
    }

    private void awaitNoVote(SimulatedMember member) {
        world.await(member.host() + " to have no vote", () -> !groups.isVoter(member.address()));
    }

    private List<SimulatedMember> membersOutsideZones() {
        return members.stream()
                .filter(member -> !zones.getOrDefault(member.zone(), List.of()).contains(member))
                .toList();
    }

    private List<SimulatedMember> cell(int cell) {
        return zones.values().stream().map(zone -> zone.get(cell)).toList();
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
        return client(SimulatedAccount.OWNER);
    }

    public Client client(SimulatedAccount account) {
        return new Client(world, this, account);
    }

    /** Adds or changes a tenant, and waits until all members know of it. */
    public void register(TenantEntry tenant) {
        change("PUT", "/v1/accounts", new ObjectMapper().valueToTree(tenant).toString())
                .expecting();
        for (SimulatedMember member : List.copyOf(members)) {
            world.await(
                    "the accounts on " + member.host(),
                    () -> !members.contains(member)
                            || member.admin("GET", "/v1/accounts", "").isSuccess());
        }
    }

    /** Returns a client of a new tenant. */
    public Client admit(SimulatedAccount account) {
        register(account.entry());
        accounts.add(account);
        return client(account);
    }

    public Set<SimulatedAccount> accounts() {
        return accounts;
    }

    /** Returns a new number, because a later member can have the host of an earlier one. */
    int newVolume() {
        return ++volumes;
    }

    String memberList() {
        return listOf(zones);
    }

    String nextMemberList() {
        return listOf(nextZones);
    }

    private static String listOf(Map<String, List<SimulatedMember>> zones) {
        return zones.values().stream()
                .flatMap(List::stream)
                .map(member -> member.zone() + "/" + member.host())
                .collect(Collectors.joining(","));
    }

    private int cells() {
        return zones.firstEntry().getValue().size();
    }

    public List<String> zones() {
        return List.copyOf(zones.keySet());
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
