package dev.tepui.storage.simulation.workload;

import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.kernel.Situation;

/** Splits random groups. */
final class Splits implements Workload {
    private static final int GROUPS_MAX = 6;

    private final Scenario scenario;

    Splits(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        scenario.repeat(40_000, () -> {
            SimulatedPool pool = scenario.loop.pick(scenario.world.pools());
            int groups = pool.groups().numbers().size() - 1;
            if (groups < GROUPS_MAX
                    && pool.admin("POST", "/v1/groups/" + scenario.loop.random().nextInt(groups) + "/split", "")
                            .isSuccess()) {
                scenario.world.await("the split", () -> pool.groups().numbers().size() - 1 > groups);
                scenario.loop.reach(Situation.GROUP_SPLIT);
            }
        });
    }
}
