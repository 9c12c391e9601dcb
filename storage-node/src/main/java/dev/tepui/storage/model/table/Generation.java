package dev.tepui.storage.model.table;

import dev.tepui.storage.model.code.CodeTable;

/**
 * A table's part in a restore in place or a deletion. Each restore makes a new generation of the table: it has the same
 * name and settings, but its own number, identifier and items. See docs/decisions/backup-and-restore.md.
 *
 * @param restore the restore that made this generation; null for the first one, and for one that has been replaced
 * @param replaces the identifier of the preceding generation in this pool; null if {@code restore} is
 * @param switchedAtMillis when it took over the name, epoch milliseconds; 0 if it has not
 */
public record Generation(Phase phase, Restore restore, String replaces, long switchedAtMillis) {

    /** Of a table that has never been restored in place. */
    public static final Generation FIRST = of(Phase.CURRENT);

    /** The life cycle of a generation. The phases of a deletion follow those of a restore. */
    public enum Phase {
        /** Hidden, and being filled beside the current generation. */
        STAGED(1),
        /** Has the name. Requests wait until its predecessor is sealed. */
        OPENING(2),
        /** Serves requests. */
        CURRENT(3),
        /** Hidden, but some groups may still serve it to members with a stale catalogue. */
        SEALING(4),
        /** Hidden and sealed. It remains until its archive, sinks and streams are done with it. */
        REPLACED(5),
        /** Deleted and sealed. It has the name until its sinks have received its last changes. */
        DRAINING(6),
        /** Deleted, hidden and sealed, but whole, so that the deletion can be undone. */
        KEPT(7),
        /** Has the name again after an undone deletion. Requests wait until all groups have opened it. */
        REOPENING(8),
        /** Deleted and hidden. Only its streams remain, until they expire. */
        ENDED(9);

        /** The stored codes. */
        public static final CodeTable<Phase> CODES = CodeTable.of(Phase.class, phase -> phase.code);

        private final int code;

        Phase(int code) {
            this.code = code;
        }
    }

    /**
     * One run of a restore in place; the same in all regions.
     *
     * @param id the identifier of the generation that the requesting region staged
     * @param requestedFor the identifier of the generation that the request named, in the requesting region
     * @param source identifies the source, so that a changed request is detected; empty in other regions
     */
    public record Restore(String id, String requestedFor, String source) {}

    /** A generation of which only the phase matters. */
    public static Generation of(Phase phase) {
        return new Generation(phase, null, null, 0);
    }

    /** The same generation in another phase. */
    public Generation in(Phase next) {
        return new Generation(next, restore, replaces, switchedAtMillis);
    }

    /** Whether clients cannot find it by its name. */
    public boolean isHidden() {
        return phase == Phase.STAGED || isSuperseded() || isDeleted();
    }

    /** Whether it has the name, but requests must wait. */
    public boolean isOpening() {
        return phase == Phase.OPENING || phase == Phase.REOPENING;
    }

    /** Whether it has lost the name by a deletion. */
    public boolean isDeleted() {
        return phase == Phase.KEPT || phase == Phase.ENDED;
    }

    /** Whether it has lost the name to a successor. */
    public boolean isSuperseded() {
        return phase == Phase.SEALING || phase == Phase.REPLACED;
    }

    /** Whether its restore was requested in this region, which then loads the items and decides on the switch. */
    public boolean isRequestedHere() {
        return restore != null && restore.requestedFor().equals(replaces);
    }

    /** Whether the restore with that identifier made it. */
    public boolean isFrom(String restoreId) {
        return restore != null && restore.id().equals(restoreId);
    }
}
