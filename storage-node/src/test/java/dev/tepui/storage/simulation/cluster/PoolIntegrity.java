package dev.tepui.storage.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.admin.IntegrityState;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.comparison.ComparisonState;
import dev.tepui.storage.model.comparison.Difference;
import dev.tepui.storage.model.comparison.StateKey;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.simulation.kernel.Situation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Corrupts the data of a pool's members, requests verifications, and fails the run at a false alarm. */
public final class PoolIntegrity {
    /** The families in which a single file can be replaced. A repeated one is damaged more often. */
    private static final List<Family> FAMILIES =
            List.of(Family.ITEMS, Family.ITEMS, Family.ITEMS, Family.CHANGES, Family.EXPIRY);

    /** Exceeds the error of a correct clock. */
    private static final long CLOCK_ERROR_MILLIS = 50;

    private static final double NEARLY_FULL_SHARE = 0.85;

    /** The manifest of a Raft snapshot, and what a replica keeps of a group that it has discarded. */
    private static final long OVERHEAD_BYTES = 4_096;

    private final World world;
    private final SimulatedPool pool;
    private final Set<StateKey> diverged = new HashSet<>();
    private long volumeBytes;

    PoolIntegrity(World world, SimulatedPool pool) {
        this.world = world;
        this.pool = pool;
    }

    void checkProposal(ComparisonState state) {
        boolean isExplained = state.differences().stream().map(Difference::key).allMatch(diverged::contains);
        if (!isExplained || diverged.isEmpty() && state.result() != ComparisonState.Result.EQUAL) {
            world.loop.fail(new AssertionError("replicas differ without an injected fault: " + state));
        }
        if (state.result() == ComparisonState.Result.DIVERGED) {
            world.loop.reach(Situation.DIVERGENCE_FOUND);
        }
    }

    /** Returns the stored keys of a member's items that contain a text, in order. */
    public static List<byte[]> itemKeys(SimulatedMember member, String text) {
        return keys(member, Family.ITEMS).stream()
                .filter(key -> new String(key, StandardCharsets.ISO_8859_1).contains(text))
                .toList();
    }

    private static List<byte[]> keys(SimulatedMember member, Family family) {
        List<byte[]> keys = new ArrayList<>();
        try (Cursor cursor = member.store().scan(family, new byte[0], new byte[] {-1}, true)) {
            while (cursor.next()) {
                keys.add(cursor.key());
            }
        }
        return keys;
    }

    /** Changes the last byte of an item on one member, without any trace. */
    public void alter(SimulatedMember member, byte[] key) {
        byte[] item = member.store().get(Family.ITEMS, key);
        item[item.length - 1] ^= 1;
        diverge(member, key, batch -> batch.put(Family.ITEMS, key, item));
    }

    /** Deletes an item on one member, without any trace. */
    public void lose(SimulatedMember member, byte[] key) {
        diverge(member, key, batch -> batch.delete(Family.ITEMS, key));
    }

    private void diverge(SimulatedMember member, byte[] key, Consumer<WriteBatch> change) {
        WriteBatch batch = new WriteBatch();
        change.accept(batch);
        member.store().write(batch);
        member.store().flush();
        diverged.add(new StateKey(Family.ITEMS.diskName(), new Bytes(key)));
    }

    /** Makes a random range unreadable, in a file that spans a wider one. Does nothing if it picks an empty family. */
    public void damage(SimulatedMember member) {
        damage(member, world.loop.pick(FAMILIES), Damage.Cause.CORRUPTION);
    }

    /** The same for a range of items. */
    public void damageItems(SimulatedMember member) {
        damage(member, Family.ITEMS, Damage.Cause.CORRUPTION);
    }

    /** Makes reads of a random range or of the whole store fail, until {@link #endReadErrors}. */
    public void beginReadErrors(SimulatedMember member, boolean isWholeStore) {
        world.loop.reach(Situation.READS_FAILED);
        if (isWholeStore) {
            badFile(member)
                    .set(new Damage(Damage.Extent.STORE, Damage.Finder.REQUEST, newFile(member))
                            .withCause(Damage.Cause.READ_ERROR));
        } else {
            damage(member, world.loop.pick(FAMILIES), Damage.Cause.READ_ERROR);
        }
    }

    public void endReadErrors(SimulatedMember member) {
        member.volume().endReadErrors();
    }

    /** Whether the volumes have been made nearly full. */
    public boolean hasSmallVolumes() {
        return volumeBytes() > 0;
    }

    /** From now on, the volumes are only so large that the pool's data fills 85 % of them. */
    public void shrinkVolumes() {
        volumeBytes = Math.max(volumeBytes, OVERHEAD_BYTES);
    }

    /** The size of each volume, which grows with the data; 0 before {@link #shrinkVolumes}. */
    long volumeBytes() {
        if (volumeBytes > 0) {
            Map<String, Long> byZone = new HashMap<>();
            pool.members()
                    .forEach(
                            member -> byZone.merge(member.zone(), member.store().exportedBytes(), Long::sum));
            volumeBytes = Math.max(
                    volumeBytes, (long) ((Collections.max(byZone.values()) + OVERHEAD_BYTES) / NEARLY_FULL_SHARE));
        }
        return volumeBytes;
    }

    private static AtomicReference<Damage> badFile(SimulatedMember member) {
        return member.volume().current().badFile;
    }

    private Path newFile(SimulatedMember member) {
        return member.directory().toAbsolutePath().resolve("store/db/" + world.loop.nowMicros() + ".sst");
    }

    private void damage(SimulatedMember member, Family family, Damage.Cause cause) {
        List<byte[]> keys = keys(member, family);
        if (keys.isEmpty()) {
            return;
        }
        List<byte[]> bounds = world.loop
                .random()
                .ints(4, 0, keys.size())
                .sorted()
                .mapToObj(keys::get)
                .toList();
        badFile(member)
                .set(new Damage(
                        Damage.Extent.TABLE_FILE,
                        Damage.Finder.REQUEST,
                        newFile(member),
                        range(family, bounds.get(0), bounds.get(3)),
                        range(family, bounds.get(1), bounds.get(2)),
                        cause));
        world.loop.note("a file of " + family + " is damaged: "
                + bounds.stream().map(Bytes::new).toList());
        world.loop.reach(Situation.FILE_DAMAGED);
    }

    private static Store.Range range(Family family, byte[] first, byte[] last) {
        return new Store.Range(family, first, Arrays.copyOf(last, last.length + 1));
    }

    /** Asks every member once for a new pass, and does not wait for the responses. */
    public void requestPass() {
        request(world.loop.main().epochMillis() - CLOCK_ERROR_MILLIS);
    }

    private void request(long sinceMillis) {
        for (SimulatedMember member : pool.members()) {
            world.loop
                    .main()
                    .spawn(
                            "verify",
                            () -> member.admin("POST", "/v1/verify", "{\"sinceMillis\": " + sinceMillis + "}"));
        }
    }

    /** Blocks until no member has damage, and a pass that began after this call has found all replicas equal. */
    public void awaitVerified() {
        long sinceMillis = world.loop.main().epochMillis() + CLOCK_ERROR_MILLIS;
        world.await("the verification of " + pool.region(), () -> {
            request(sinceMillis);
            List<JsonNode> states = states();
            return isRepaired(states)
                    && pool.groups().numbers().stream()
                            .allMatch(group -> comparison(states, group)
                                            .path("verifiedAtMillis")
                                            .asLong()
                                    >= sinceMillis);
        });
    }

    /** Blocks until every member is ready and has no damage. */
    public void awaitRepaired() {
        world.await(
                "the repair of " + pool.region(),
                () -> isRepaired(states())
                        && List.copyOf(pool.members()).stream().allMatch(SimulatedMember::isReady));
    }

    private boolean isRepaired(List<JsonNode> states) {
        return pool.members().stream().allMatch(member -> badFile(member).get() == null)
                && states.stream()
                        .flatMap(state -> state.findValuesAsText("state").stream())
                        .allMatch(IntegrityState.Damage.REPAIRED::equals);
    }

    /** Returns what a group's leader reports; a missing node if there is no leader. Blocks. */
    public JsonNode comparison(int group) {
        return comparison(states(), group);
    }

    private static JsonNode comparison(List<JsonNode> states, int group) {
        return states.stream()
                .flatMap(state -> state.path("comparisons").findParents("group").stream())
                .filter(comparison -> comparison.get("group").asInt() == group)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private List<JsonNode> states() {
        return List.copyOf(pool.members()).stream()
                .map(member -> member.status().path("integrity"))
                .toList();
    }
}
