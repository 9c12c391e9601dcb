package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.store.Damage;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** What the membership needs from the repair of damaged replicas. Non-blocking. */
public interface StateSources {

    /** Whether the remains of a replica may be deleted, so that it can rejoin. */
    boolean mayRejoin(int group);

    /**
     * Copies a group's state from an intact replica, if there is one, without needing a quorum.
     *
     * @param importer is called with the directory of the export, and may block
     */
    CompletionStage<Void> copyState(int group, Consumer<Path> importer);

    /** Reports why a replica cannot start. Returns whether the repair deals with it. May block on the disk. */
    boolean tryHandle(RuntimeException failure);

    /** Reports that an only copy cannot replay a log entry, which may have been acknowledged. May block on the disk. */
    void reportLostWrite(Damage cause, byte[] request);
}
