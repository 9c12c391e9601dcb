package dev.tepui.storage.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.InPlaceRestoreState;
import dev.tepui.admin.MigrationState;
import dev.tepui.admin.TableState;
import java.util.List;

/**
 * The components of a {@link TableState} that features report. Each field is set by one {@link TableStates.Section}
 * before its stage completes, and is read after all stages have completed.
 */
public final class FeatureStates {
    public List<TableState.Sink> sinks = List.of();
    public ObjectNode autoscaling;
    public List<TableState.ScaledUnits> scaledUnits;
    public TableState.ContinuousBackups continuousBackups;
    public TableState.Restore restore;
    public InPlaceRestoreState restoreInPlace;
    public MigrationState migration;
    public List<TableState.Replica> replicas = List.of();
}
