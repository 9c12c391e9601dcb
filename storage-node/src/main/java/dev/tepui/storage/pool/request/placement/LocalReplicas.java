package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.WrittenKeys;
import java.util.Optional;

/** Access to the replicas on this node. Thread-safe; only {@link #read} may block. */
public interface LocalReplicas {
    /** Returns the local replica if it is running and a member of its group. */
    Optional<Replica> replica(int group);

    /** Returns the local applied index; 0 if this node has no replica of the group. */
    long appliedIndex(int group);

    /** Returns whether the local replica may serve eventually consistent reads: it has caught up and has not failed. */
    boolean serves(int group);

    /**
     * Returns whether an eventually consistent read of the local replica may miss an acknowledged write. Very cheap
     * while there is no such write.
     *
     * @param known a log index that some replica of the group has applied
     */
    boolean mayMiss(int group, Read read, long known);

    /** Returns what the local replica has written after an index. */
    default WrittenKeys writtenSince(int group, long index) {
        throw new UnsupportedOperationException("these replicas keep no journal");
    }

    /** Returns whether a table or index has provisioned capacity, which gives its requests priority. */
    default boolean isProvisioned(int table) {
        return false;
    }

    /** Estimates the size of the items that writes to a table currently touch in a group; 0 if it is unknown. */
    default int recentItemBytes(int group, int table) {
        return 0;
    }

    /** Whether applying the writes of a table currently waits for the disk. */
    default boolean readsFromDisk(int table) {
        return false;
    }

    /** Starts to load what a command that this member is about to propose will read. */
    default void prefetch(int group, Command command) {}

    /** Reads the current local state. May block on disk I/O, so never call it on an event loop. */
    ReadReply read(int group, Read read);

    /** Like {@link #read}, but returns null if the read would probably access the disk. */
    ReadReply readFromMemory(int group, Read.GetItem read);

    /** Returns whether the local replica of a group {@linkplain Replica#isWithdrawn is withdrawn}. */
    default boolean isWithdrawn(int group) {
        return replica(group).filter(Replica::isWithdrawn).isPresent();
    }
}
