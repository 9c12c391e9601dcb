package dev.tepui.storage.group.consensus.raft.snapshot;

import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.task.Pacer;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What the transfers of Raft snapshots may use on this member.
 *
 * @param pacers supplies the pacer of each transfer that this member sends
 * @param received is given each file of a download when it has arrived; may block
 */
public record SnapshotLimits(Supplier<Pacer> pacers, CopySpace space, Consumer<Path> received) {
    public static final SnapshotLimits NONE = new SnapshotLimits(() -> Pacer.NONE, CopySpace.UNLIMITED, file -> {});
}
