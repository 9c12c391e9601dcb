package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Writes items that expire, and extends the life of some shortly before they would. */
final class Expiry implements Workload {
    private static final int LIFE_MAX_SECONDS = 10;
    private static final int YEAR_SECONDS = 365 * 86_400;

    private final Scenario scenario;
    private final SortedSet<String> expiring = new TreeSet<>();
    private final SortedSet<String> kept = new TreeSet<>();

    Expiry(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        CompletableFuture<Void> enabled = scenario.loop.main().spawn("ttl", () -> {
            scenario.pauseRandomly();
            scenario.changeDefinition(() -> scenario.tables.enableExpiry(Scenario.TABLE));
        });
        scenario.repeatRequests(1_500, this::putItem);
        enabled.join();
    }

    private void putItem() {
        String key = scenario.newId("expiring-");
        int life = scenario.loop.random().nextInt(LIFE_MAX_SECONDS);
        if (!put(key, life).isSuccess() || scenario.loop.chance(0.6)) {
            expiring.add(key);
            return;
        }
        scenario.loop.pause(Math.min(3_000, 1_000L * life));
        if (put(key, YEAR_SECONDS).isSuccess()) {
            kept.add(key);
        }
    }

    private Response put(String key, int lifeSeconds) {
        return scenario.client.call(
                "PutItem",
                "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}, 'v': {'S': '%s'}, 'g': {'S': 'g0'}, "
                        + "'expires': {'N': '%d'}}}",
                Scenario.TABLE,
                key,
                scenario.newId("w"),
                scenario.epochSeconds() + lifeSeconds);
    }

    @Override
    public void settle() {
        long soon = scenario.epochSeconds() + LIFE_MAX_SECONDS;
        scenario.world.await(
                "the deletion of all expired items",
                () -> scenario.tables.scan(Scenario.TABLE).values().stream()
                        .allMatch(item -> item.at("/expires/N").asLong(Long.MAX_VALUE) > soon));
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        assertThat(items.keySet()).as("the items whose life was extended").containsAll(kept);
        assertThat(expiring).as("the expired items").noneMatch(items::containsKey);
        expiring.forEach(key -> scenario.loop.reach(Situation.ITEM_EXPIRED));
    }
}
