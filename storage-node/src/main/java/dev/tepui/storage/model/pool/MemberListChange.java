package dev.tepui.storage.model.pool;

import dev.tepui.storage.model.pool.MemberList.Member;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The progress of a change of a pool's zones, or of the replacement of a member. In each cell, one group at a time
 * moves to the new members. A member needs the catalogue while it holds any group, so the catalogue gains the new
 * members first and loses the former ones last. Immutable.
 *
 * @param since the version of the placement in which the change began or was reversed
 * @param waiting the groups that are still entirely on the former members
 * @param moving the groups that may have replicas on the members of both lists
 */
public record MemberListChange(long since, MemberList former, Set<Integer> waiting, Set<Integer> moving) {
    /** Copies the sets. */
    public MemberListChange {
        waiting = Collections.unmodifiableSortedSet(new TreeSet<>(waiting));
        moving = Collections.unmodifiableSortedSet(new TreeSet<>(moving));
    }

    /**
     * Begins a change, or reverses the one in progress.
     *
     * @throws IllegalArgumentException if that is not possible now
     */
    static MemberListChange begin(Placement present, MemberList next) {
        MemberListChange running = present.change();
        MemberList former = present.members();
        if (running != null && !running.former().equals(next)) {
            throw new IllegalArgumentException("another change of members is in progress");
        }
        if (present.planned() != null || !present.groupsMoving().isEmpty()) {
            throw new IllegalArgumentException("a group is being split or moved to another cell");
        }
        if (next.cells() != former.cells()) {
            throw new IllegalArgumentException("the new members must form " + former.cells() + " cells");
        }
        for (Member member : next.members()) {
            if (!former.byHost(member.host()).orElse(member).equals(member)) {
                throw new IllegalArgumentException(member.host() + " cannot change its zone or cell");
            }
        }
        Set<Integer> waiting = new TreeSet<>();
        for (int group = 0; group < present.places().size(); group++) {
            int cell = present.place(group).cell();
            if (!next.cell(cell).equals(former.cell(cell)) && (running == null || running.hasFinished(group))) {
                waiting.add(group);
            }
        }
        return new MemberListChange(present.version() + 1, former, waiting, running == null ? Set.of() : running.moving)
                .after(Placement.CATALOGUE, present);
    }

    /** Ends the move of a group, and starts the next one in each cell that has none. */
    MemberListChange after(int arrived, Placement placement) {
        Map<Integer, Integer> movingByCell = new HashMap<>();
        Stream.concat(moving.stream().filter(group -> group != arrived), waiting.stream())
                .forEach(
                        group -> movingByCell.putIfAbsent(placement.place(group).cell(), group));
        Set<Integer> later = new HashSet<>(waiting);
        later.removeAll(movingByCell.values());
        return new MemberListChange(since, former, later, Set.copyOf(movingByCell.values()));
    }

    private boolean hasFinished(int group) {
        return !waiting.contains(group) && !moving.contains(group);
    }

    /** Whether a group, which may be the catalogue, can have replicas on the members of both lists. */
    public boolean moves(int group) {
        return group == Placement.CATALOGUE || moving.contains(group);
    }

    /** The number of data groups that have not reached the new members. */
    public int groupsLeft() {
        return waiting.size() + moving.size();
    }
}
