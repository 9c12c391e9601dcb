package dev.tepui.storage.admin;

import dev.tepui.storage.feature.backup.RestoreStates;
import dev.tepui.storage.feature.backup.TableBackups;
import dev.tepui.storage.feature.migration.MigrationStates;
import dev.tepui.storage.feature.region.ReplicaStates;
import dev.tepui.storage.feature.scaling.ScalingFeature;
import dev.tepui.storage.feature.sink.SinkStates;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.simulation.RealTime;
import java.util.function.Supplier;

/** Creates table states with the sections of all features. */
public final class FullTableStates {
    private static final String REGION = "us-east-1";

    private FullTableStates() {}

    /** {@code obstacle} supplies the reason why no backup is possible now, or null. */
    public static TableStates of(
            Supplier<String> obstacle, Groups groups, PoolTime poolTime, Supplier<Catalogue> catalogue) {
        TableStates states = new TableStates(groups, REGION, poolTime, catalogue, () -> false, new RealTime());
        states.add(SinkStates.section(groups));
        states.add(ReplicaStates.section(groups));
        states.add(MigrationStates.section(groups));
        states.add(ScalingFeature::describe);
        states.add(TableBackups.section(groups, obstacle));
        states.add(RestoreStates.section(groups, REGION));
        return states;
    }
}
