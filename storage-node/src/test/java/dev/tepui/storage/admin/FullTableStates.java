package dev.tepui.storage.admin;

import dev.tepui.storage.feature.backup.RestoreStates;
import dev.tepui.storage.feature.backup.TableBackups;
import dev.tepui.storage.feature.migration.MigrationStates;
import dev.tepui.storage.feature.region.ReplicaStates;
import dev.tepui.storage.feature.scaling.ScalingFeature;
import dev.tepui.storage.feature.sink.SinkStates;
import java.util.function.Supplier;

/** Creates table states with the sections of all features. */
public final class FullTableStates {
    private FullTableStates() {}

    /** {@code obstacle} supplies the reason why no backup is possible now, or null. */
    public static TableStates of(Supplier<String> obstacle, TableStates.Parts parts) {
        TableStates states = new TableStates(parts);
        states.add(SinkStates.section(parts.groups()));
        states.add(ReplicaStates.section(parts.groups()));
        states.add(MigrationStates.section(parts.groups()));
        states.add(ScalingFeature::describe);
        states.add(TableBackups.section(parts.groups(), obstacle));
        states.add(RestoreStates.section(parts.region()));
        return states;
    }
}
