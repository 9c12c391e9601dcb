package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.SortedMap;

/** Splits random groups. */
final class Splits implements Workload {
    private static final int GROUPS_MAX = 5;

    private final Scenario scenario;
    private final int initialGroups;

    Splits(Scenario scenario) {
        this.scenario = scenario;
        initialGroups = scenario.pool.groups().numbers().size();
    }

    @Override
    public void run() {
        scenario.repeat(() -> {
            SimulatedPool pool = scenario.loop.pick(scenario.world.pools());
            int groups = pool.groups().numbers().size() - 1;
            if (groups < GROUPS_MAX
                    && pool.admin("POST", "/v1/groups/" + scenario.loop.random().nextInt(groups) + "/split", "")
                            .isSuccess()) {
                pool.awaitSettled();
            }
        });
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        if (scenario.pool.groups().numbers().size() > initialGroups) {
            scenario.loop.reach(Situation.GROUP_SPLIT);
        }
    }
}
