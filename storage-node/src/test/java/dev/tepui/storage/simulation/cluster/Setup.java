package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.model.pool.PoolVersion;
import java.util.List;
import java.util.Map;

/**
 * What exists at the start of a simulation. Each region has a pool.
 *
 * @param poolVersion the newest version that the members report until they are upgraded
 * @param variables the environment variables that differ from their defaults
 * @param isShared whether clients must sign their requests as a {@link SimulatedAccount}
 */
public record Setup(
        int regions, int cells, int groups, int poolVersion, Map<String, String> variables, boolean isShared) {
    private static final List<String> NAMES = List.of("us-east-1", "eu-west-1");

    /** One pool with one cell and the newest version. */
    public Setup(int groups, Map<String, String> variables) {
        this(1, 1, groups, PoolVersion.NEWEST, variables);
    }

    public Setup(int regions, int cells, int groups, int poolVersion, Map<String, String> variables) {
        this(regions, cells, groups, poolVersion, variables, false);
    }

    public Setup shared() {
        return new Setup(regions, cells, groups, poolVersion, variables, true);
    }

    List<String> regionNames() {
        return NAMES.subList(0, regions);
    }
}
