package dev.tepui.admin;

import java.util.List;

/**
 * The restores in place of a table, as its pool reports them.
 *
 * @param staged the restore that has not reached its switch yet; null if there is none
 * @param last the restore that made the table's current generation; null if there is none
 */
public record InPlaceRestoreState(Staged staged, Last last) {

    /** Of a table that has had none. */
    public static final InPlaceRestoreState NONE = new InPlaceRestoreState();

    /** Creates the state that is omitted from the JSON of a table. */
    public InPlaceRestoreState() {
        this(null, null);
    }

    /**
     * A restore before its switch.
     *
     * @param requestedFor the table ID of the request, which may be that of another region
     * @param restore the progress of loading and indexing; null when that is done, or happens in another region
     * @param indexing whether secondary indexes are still being built
     * @param awaitedRegions the regions that have not exchanged all restored items with this one yet
     */
    public record Staged(
            String requestedFor, TableState.Restore restore, boolean indexing, List<String> awaitedRegions) {}

    /**
     * A restore after its switch.
     *
     * @param replaces the ID that the table had before in this region
     * @param serving false while requests wait for the switch to complete
     * @param archiving whether the backup of the replaced items is still being written
     * @param replacedBackupArn that backup; null if it does not exist
     * @param switchedAt epoch seconds
     */
    public record Last(
            String requestedFor,
            String replaces,
            boolean serving,
            boolean archiving,
            String replacedBackupArn,
            double switchedAt) {}
}
