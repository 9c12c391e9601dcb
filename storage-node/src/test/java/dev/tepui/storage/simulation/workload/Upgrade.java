package dev.tepui.storage.simulation.workload;

import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.kernel.Situation;

/** Restarts all members in turn, after which the pool raises its version beside the other workloads. */
final class Upgrade implements Workload {
    private final Scenario scenario;

    Upgrade(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        scenario.pauseRandomly();
        scenario.world.pools().forEach(SimulatedPool::upgrade);
        scenario.requireVersion(PoolVersion.NEWEST);
        scenario.loop.reach(Situation.POOL_UPGRADED);
    }
}
