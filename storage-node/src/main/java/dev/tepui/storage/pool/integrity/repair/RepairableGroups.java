package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.group.statemachine.StoredGroup;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.model.catalogue.Catalogue;
import java.util.Optional;
import java.util.Set;

/** What a repair needs from the state machines of this member. Thread-safe and non-blocking. */
public interface RepairableGroups {

    /** Sends the eventually consistent reads of exactly these groups to other members. */
    void avoidReads(Set<Integer> groups);

    /** The hashes of a replica; empty unless it is open and has a state. */
    Optional<Shard> owned(int group);

    StoredGroup stored(int group);

    Catalogue catalogue();
}
