package dev.tepui.storage.group.consensus.raft;

import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.task.Pacer;
import java.util.function.Supplier;

/**
 * What the transfers of Raft snapshots may use on this member.
 *
 * @param pacers supplies the pacer of each transfer that this member sends
 */
public record SnapshotLimits(Supplier<Pacer> pacers, CopySpace space) {
    static final SnapshotLimits NONE = new SnapshotLimits(() -> Pacer.NONE, CopySpace.UNLIMITED);
}
