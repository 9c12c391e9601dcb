package dev.tepui.storage.model.pool;

import dev.tepui.storage.model.pool.MemberList.Member;
import java.util.List;

/**
 * Computes the preferred leader of each group when all voters are healthy. One member leads all groups of its cell, so
 * that they share its syncs and messages, until {@link LeaderOverrides} spreads them. The cells take turns through the
 * zones. Pure.
 */
public final class PreferredLeaders {
    private PreferredLeaders() {}

    /**
     * Returns the member that should lead a group: one of its voters or, if the group is moving, of its future voters.
     */
    public static Member of(Placement placement, int group) {
        List<Member> voters = placement.voters(group);
        return group == Placement.CATALOGUE
                ? voters.getLast()
                : voters.get(placement.place(group).cell() % voters.size());
    }
}
