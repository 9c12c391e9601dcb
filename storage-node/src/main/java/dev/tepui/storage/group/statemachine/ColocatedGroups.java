package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.state.AppliedPosition;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that a replica's state does not overlap another group in the same store. Invariant: no two replicas in a store
 * own the same hashes. Groups related by a split did own the same hashes at different times, so one's state must not be
 * imported while the other's replica is still from such a time. Both would write the same items.
 */
final class ColocatedGroups {
    private ColocatedGroups() {}

    /**
     * Rejects a state that would overlap another group's items.
     *
     * @param state the ownership in the replica's new state, as of log entry {@code index}
     * @throws IllegalStateException if another replica has to advance first, or this one needs a newer state
     */
    static void checkDisjoint(ReadView store, HashOwnership state, long index) {
        String conflict = conflict(store, state, index);
        if (conflict != null) {
            throw new IllegalStateException(conflict);
        }
    }

    /** Whether a replica without state may apply its log from the start. False while the store cannot be read. */
    static boolean allowReplay(ReadView store, HashOwnership state) {
        try {
            return conflict(store, state, 0) == null;
        } catch (StoreException unreadable) {
            // The store has reported the error.
            return false;
        }
    }

    /** Returns why a state must not be imported, or null if it may; see {@link #checkDisjoint}. */
    private static String conflict(ReadView store, HashOwnership state, long index) {
        int group = state.shard().group();
        for (Split split : state.origins()) {
            long applied = AppliedPosition.of(store, split.parent()).index();
            if (applied > 0 && applied < split.index()) {
                return "group " + group + " was split from group " + split.parent()
                        + ", whose replica on this member has not applied the split yet: it is at index " + applied
                        + " of " + split.index();
            }
        }
        for (int other : storedGroups(store)) {
            if (other != group && AppliedPosition.of(store, other).index() > 0) {
                String conflict = conflict(HashOwnership.of(store, new Shard(other, 0, -1)), group, index);
                if (conflict != null) {
                    return conflict;
                }
            }
        }
        return null;
    }

    /** Returns the groups with a replica in the store. Group 0 is left out, because no split creates it. */
    private static Set<Integer> storedGroups(ReadView store) {
        Set<Integer> groups = new TreeSet<>();
        try (Cursor cursor =
                store.scan(Family.META, StoreLayout.applied(1), StoreLayout.applied(GroupLayout.GROUPS_MAX), true)) {
            while (cursor.next()) {
                groups.add(StoreLayout.groupOfReplicaKey(cursor.key()));
            }
        }
        return groups;
    }

    private static String conflict(HashOwnership other, int group, long index) {
        for (Split split : other.origins()) {
            if (split.parent() == group && index < split.index()) {
                return "group " + group + " needs a snapshot newer than index " + index + ": it was split at index "
                        + split.index() + ", and group " + other.shard().group() + " is on this member";
            }
        }
        return null;
    }
}
