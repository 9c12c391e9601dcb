package dev.tepui.storage.pool.integrity.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.MemberList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PoolHealthTest {

    private static final List<MemberList.Member> MEMBERS =
            MemberList.parse("a/a,b/b,c/c", 8010).members();
    private static final Replica.Status REPLICA = new Replica.Status(
            0,
            "LEADER",
            null,
            1,
            1,
            1,
            MEMBERS.stream().map(MemberList.Member::address).toList());
    private static final MemberHealth INTACT = new MemberHealth(Set.of(0, 1), Set.of(0, 1), false);
    private static final MemberHealth DAMAGED_ELSEWHERE = new MemberHealth(Set.of(0, 1), Set.of(0), true);

    @Test
    void shouldKeepAReplicaThatTheQuorumNeeds() {
        assertThat(seenByB(INTACT, INTACT).canSpare(REPLICA)).isTrue();
        assertThat(seenByB(INTACT, MemberHealth.UNAVAILABLE).canSpare(REPLICA)).isFalse();
    }

    @Test
    void shouldLetDamagedMembersTakeTurns() {
        assertThat(seenByB(DAMAGED_ELSEWHERE, INTACT).canSpare(REPLICA)).isFalse();
        assertThat(seenByB(INTACT, DAMAGED_ELSEWHERE).canSpare(REPLICA)).isTrue();
    }

    @Test
    void shouldPassOnlyDamagedGroupsToAnotherDamagedMember() {
        PoolHealth health = seenByB(DAMAGED_ELSEWHERE, MemberHealth.UNAVAILABLE);

        assertThat(health.betterLeaders(REPLICA, true)).containsExactly(MEMBERS.getFirst());
        assertThat(health.betterLeaders(REPLICA, false)).isEmpty();
    }

    private static PoolHealth seenByB(MemberHealth a, MemberHealth c) {
        return new PoolHealth(MEMBERS.get(1), Map.of(MEMBERS.get(0), a, MEMBERS.get(2), c));
    }
}
