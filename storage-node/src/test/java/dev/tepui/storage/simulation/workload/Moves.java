package dev.tepui.storage.simulation.workload;

import dev.tepui.storage.simulation.kernel.Situation;

/** Adds a cell to the pool and removes it again, sometimes while groups are still moving there. */
final class Moves implements Workload {
    private final Scenario scenario;
    private boolean isGrown;

    Moves(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        scenario.repeat(() -> {
            scenario.changeMembers(isGrown ? scenario.pool::shrink : scenario.pool::grow);
            scenario.loop.reach(isGrown ? Situation.POOL_SHRUNK : Situation.POOL_GROWN);
            isGrown = !isGrown;
        });
    }
}
