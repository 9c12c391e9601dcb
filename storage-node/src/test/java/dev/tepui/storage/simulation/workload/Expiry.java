package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Writes items that expire, and extends the life of some shortly before they would. */
final class Expiry implements Workload {
    private static final int LIFE_MAX_SECONDS = 20;
    private static final int DAYS_SECONDS = 300_000;

    private final Scenario scenario;
    private final SortedSet<String> expiring = new TreeSet<>();
    private final SortedSet<String> kept = new TreeSet<>();
    private boolean isEnabled;

    Expiry(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        scenario.repeat(3_000, () -> {
            if (!isEnabled && scenario.loop.chance(0.2)) {
                enable();
            }
            putItem();
        });
        if (!isEnabled) {
            enable();
        }
        scenario.loop.pause(1_000L * LIFE_MAX_SECONDS);
    }

    private void enable() {
        scenario.world.await("the time to live", () -> {
            scenario.client.persistently(
                    "UpdateTimeToLive",
                    "{'TableName': '%s', 'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'expires'}}",
                    Scenario.TABLE);
            return scenario.client
                    .persistently("DescribeTimeToLive", "{'TableName': '%s'}", Scenario.TABLE)
                    .text("/TimeToLiveDescription/TimeToLiveStatus")
                    .equals("ENABLED");
        });
        isEnabled = true;
    }

    private void putItem() {
        String key = scenario.newId("expiring-");
        int life = scenario.loop.random().nextInt(LIFE_MAX_SECONDS);
        if (!put(key, life).isSuccess() || scenario.loop.chance(0.6)) {
            expiring.add(key);
            return;
        }
        scenario.loop.pause(Math.min(3_000, 1_000L * life));
        if (put(key, DAYS_SECONDS).isSuccess()) {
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
    public void check(SortedMap<String, JsonNode> items) {
        assertThat(items.keySet()).as("the items whose life was extended").containsAll(kept);
        assertThat(expiring).as("the expired items").noneMatch(items::containsKey);
        expiring.forEach(key -> scenario.loop.reach(Situation.ITEM_EXPIRED));
    }
}
