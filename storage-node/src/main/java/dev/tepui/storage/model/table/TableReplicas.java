package dev.tepui.storage.model.table;

import dev.tepui.storage.model.region.SettingVersions;
import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.region.VersioningSettings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;

/**
 * The state of a global table's replication with other regions. The table's definition lists the desired regions.
 * Immutable; pure.
 *
 * @param versioning the settings for assigning version timestamps to items; null while none are assigned
 * @param isEnding whether version timestamps are about to be removed, because no other region is left
 * @param hasFirstItems whether the table had items before it was joined with any other table; null while unknown
 * @param isProtected whether clients are prevented from removing this region from the global table
 * @param isFilled whether the table has the items that other regions had at its creation; clients cannot use it until
 *     then
 * @param isSettled whether all groups know the versioning settings and the regions for which to capture changes
 * @param settings the settings that all regions should have; null while there are no version timestamps
 * @param all the replica regions in the order in which they were added, including those that are leaving
 * @param watermark the results of anti-entropy with those regions
 */
@RecordBuilder
public record TableReplicas(
        VersioningSettings versioning,
        boolean isEnding,
        Boolean hasFirstItems,
        boolean isProtected,
        boolean isFilled,
        boolean isSettled,
        Settings settings,
        List<TableReplica> all,
        TombstoneWatermark watermark)
        implements TableReplicasBuilder.With {
    /** The state of a table without replica regions. */
    public static final TableReplicas NONE =
            new TableReplicas(null, false, null, true, true, true, null, List.of(), TombstoneWatermark.NONE);

    /** The state of a new table that may have to receive its items from other regions. */
    static final TableReplicas AWAITED = NONE.withIsFilled(false);

    /**
     * The settings that must be equal in all regions.
     *
     * @param stamp the version timestamp of their last change in any region; the last writer wins
     * @param wanted the desired settings, which the table may not have yet
     * @param versions the version of each setting; null until the first merge, and until then only {@code stamp} counts
     * @param rejection the reason why the table cannot apply them; null if it can, or if {@code versions} is null
     */
    public record Settings(VersionTimestamp stamp, SharedSettings wanted, SettingVersions versions, String rejection) {
        /** Settings with one version for all of them. */
        public Settings(VersionTimestamp stamp, SharedSettings wanted) {
            this(stamp, wanted, null, null);
        }

        /** Returns a copy with a version for each setting. */
        public Settings versioned() {
            return versions == null ? new Settings(stamp, wanted, SettingVersions.all(stamp), null) : this;
        }

        /** Returns a copy of these versioned settings with another rejection, or none. */
        public Settings withRejection(String reasonOrNull) {
            return new Settings(stamp, wanted, versions, reasonOrNull);
        }
    }

    /** Returns the versioning settings that groups must apply to new writes, or null if none. */
    public VersioningSettings desiredVersioning() {
        return isEnding ? null : versioning;
    }

    /** Returns the joined regions whose tables accept changes now. */
    public List<TableReplica> receiving() {
        return joined().stream()
                .filter(replica -> replica.status() != TableReplica.Status.ARCHIVED)
                .toList();
    }

    /** Returns the regions for which changes are captured. */
    public List<TableReplica> joined() {
        return all.stream().filter(TableReplica::isJoined).toList();
    }

    /** Returns the state of a region, or null if there is none. */
    public TableReplica find(String region) {
        return all.stream()
                .filter(replica -> replica.region().equals(region))
                .findFirst()
                .orElse(null);
    }

    /** Whether groups must be informed when this state replaces {@code before}. */
    boolean needPropagationAfter(TableReplicas before) {
        return !Objects.equals(desiredVersioning(), before.desiredVersioning())
                || !captured().equals(before.captured());
    }

    private List<List<String>> captured() {
        return joined().stream()
                .map(replica -> List.of(replica.region(), replica.tableId()))
                .toList();
    }

    TableReplicas settled(boolean areThey) {
        return withIsSettled(areThey);
    }

    /** Returns the state of a table that keeps version timestamps from now on, under a dedicated table number. */
    public TableReplicas withVersioning(VersioningSettings by, TableDefinition definition) {
        return new TableReplicas(
                by,
                false,
                null,
                isProtected,
                isFilled,
                false,
                new Settings(VersionTimestamp.FIRST, SharedSettings.of(definition)),
                all,
                watermark.ended());
    }

    /** Returns the state after the last replica region has left. */
    public TableReplicas ended() {
        return NONE.with(watermark.ended());
    }

    /**
     * Returns the state after a change of the table's definition. A change that only adopts settings from other regions
     * is not a local change and keeps their version timestamp.
     */
    TableReplicas changed(TableDefinition before, TableDefinition after, long nowMillis) {
        if (settings != null && settings.versions() != null) {
            VersionTimestamp stamp = settings.stamp().next(nowMillis, versioning.region());
            return with(SettingsMerge.changed(settings, SharedSettings.of(before), SharedSettings.of(after), stamp));
        }
        SharedSettings wanted = settings == null
                ? null
                : settings.wanted().changed(SharedSettings.of(before), SharedSettings.of(after));
        if (wanted == null || wanted.equals(settings.wanted())) {
            return this;
        }
        Settings own = new Settings(settings.stamp().next(nowMillis, versioning.region()), wanted);
        return with(own);
    }

    /** Returns a copy that prevents or allows the removal of this region by clients. */
    public TableReplicas withProtection(boolean wanted) {
        return withIsProtected(wanted);
    }

    /** Returns a copy without a region that has left. */
    public TableReplicas without(String region) {
        List<TableReplica> others =
                all.stream().filter(replica -> !replica.region().equals(region)).toList();
        return withAll(others).with(watermark.withJoinedTables(tableIds(all), tableIds(others)));
    }

    /** Returns the IDs of the remote tables to which changes are replicated. */
    public static List<String> tableIds(List<TableReplica> replicas) {
        return replicas.stream()
                .filter(TableReplica::isJoined)
                .map(TableReplica::tableId)
                .toList();
    }

    /** Returns a copy with new anti-entropy results. */
    public TableReplicas with(TombstoneWatermark latest) {
        return withWatermark(latest);
    }

    /** Returns a copy with other shared settings. */
    public TableReplicas with(Settings latest) {
        return withSettings(latest);
    }
}
