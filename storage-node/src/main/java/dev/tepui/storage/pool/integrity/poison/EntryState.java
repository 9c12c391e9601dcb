package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.model.code.CodeTable;

/** A member's relation to one poison entry. */
enum EntryState {
    /** It has not applied the entry, and may still try. It need not have a replica. */
    UNAPPLIED,
    /** Its replica has the entry's effects, so others can copy it. */
    APPLIED,
    /** An earlier process has applied the entry and may have acknowledged it, but a crash has lost its effects. */
    APPLIED_EARLIER,
    /** It has not applied the entry, and does not run the group until the outcome is known. Durable. */
    HELD,
    /** It has erased the entry from its log. Durable. */
    REJECTED,
    /** It is replacing its state with a copy. Durable. */
    REBUILDING,
    /** It is stopped at an earlier entry of the group. */
    STOPPED_EARLIER,
    /** It has applied the entry, but in a pool version that the asking member does not support. */
    NEWER_VERSION,
    /** It has not responded. */
    UNKNOWN;

    static final CodeTable<EntryState> CODES = CodeTable.of(EntryState.class, state -> switch (state) {
        case UNAPPLIED -> 0;
        case APPLIED -> 1;
        case APPLIED_EARLIER -> 2;
        case HELD -> 3;
        case REJECTED -> 4;
        case REBUILDING -> 5;
        case STOPPED_EARLIER -> 6;
        case NEWER_VERSION -> 7;
        case UNKNOWN -> 8;
    });
}
