package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.model.item.Bytes;
import java.util.List;

/** The result of a read transaction. */
public sealed interface ReadOutcome {
    /** A consistent snapshot of the items, in key order; null for a missing item. */
    record Items(List<Bytes> items) implements ReadOutcome {}

    /** For each item, whether it changed during the read or was about to. */
    record Conflicts(List<Boolean> conflicts) implements ReadOutcome {}

    /** A table has been dropped. */
    record NoSuchTable() implements ReadOutcome {}
}
