package dev.tepui.storage.feature.undo;

import dev.tepui.storage.feature.backup.file.NetChange;

/** What an undo does to an item that has changed in its period. */
enum Outcome {
    /** The item was overwritten, and gets its earlier attributes. */
    REVERTED("Reverted"),
    /** The item was deleted, and is put back. */
    RESTORED("Restored"),
    /** The item was inserted, and is deleted. */
    DELETED("Deleted"),
    /** The item has been written since the period, and stays as it is. */
    SKIPPED("Skipped"),
    /** The table does not accept the earlier version, because its item collection is full. */
    REJECTED("Rejected");

    /** The member of the API's response that has the count. */
    final String member;

    Outcome(String member) {
        this.member = member;
    }

    /** The outcome for an item that is not written again. */
    static Outcome of(NetChange change) {
        if (change.isSuperseded()) {
            return SKIPPED;
        }
        return change.before() == null ? DELETED : change.after() == null ? RESTORED : REVERTED;
    }
}
