package dev.tepui.storage.model.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.MemberList.Member;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreferredLeadersTest {
    private static final int GROUPS = 12;

    private static List<Member> of(Placement placement) {
        return IntStream.range(0, placement.places().size())
                .mapToObj(group -> PreferredLeaders.of(placement, group))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void shouldBeOneMemberOfEachCellInAlternatingZones(int cells) {
        assertThat(of(Placement.initial(ScalingPools.members(cells), GROUPS)))
                .extracting(Member::host)
                .hasSameElementsAs(List.of("a0", "b1", "c2", "a3").subList(0, cells));
    }

    @Test
    void shouldBeInAnotherZoneAfterAMoveThatDoublesThePool() {
        Placement before = Placement.initial(ScalingPools.members(1), GROUPS).first();
        Placement after = ScalingPools.atRest(before.with(ScalingPools.members(2), 2));
        for (int group = 0; group < GROUPS; group++) {
            String zone = PreferredLeaders.of(before, group).zone();
            boolean moves = after.place(group).cell() != 0;
            assertThat(PreferredLeaders.of(after, group).zone().equals(zone)).isEqualTo(!moves);
        }
    }

    @Test
    void shouldHaveTheCataloguesLeaderInTheLastZone() {
        Placement placement = Placement.initial(ScalingPools.members(2), GROUPS);
        assertThat(PreferredLeaders.of(placement, -1).host()).isEqualTo("c0");
    }

    /** The new group has a leader before the catalogue lists it. */
    @Test
    void shouldCoverTheGroupThatASplitIsCreating() {
        Placement placement =
                Placement.initial(ScalingPools.members(2), GROUPS).first().splitting(3, 20_000);
        assertThat(PreferredLeaders.of(placement, GROUPS).cell()).isEqualTo(1);
    }

    /** When scaling out or in, in any arrival order, a leader's zone changes at most once: when its group moves. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void shouldChangeOnceAtMostWhileGroupsMove(long seed) {
        Random random = new Random(seed);
        int from = 1 + random.nextInt(4);
        int to = 1 + random.nextInt(4);
        Placement placement =
                Placement.initial(ScalingPools.members(4), GROUPS).first().with(ScalingPools.members(4), from);
        placement = ScalingPools.atRest(placement);
        List<Member> before = of(placement);
        placement = placement.with(ScalingPools.members(4), to);
        List<Member> after = of(ScalingPools.atRest(placement));
        while (!placement.groupsMoving().isEmpty()
                || RebalancePlanner.next(placement).isPresent()) {
            placement = ScalingPools.step(placement, random);
            List<Member> now = of(placement);
            for (int group = 0; group < GROUPS; group++) {
                boolean isThere =
                        placement.place(group).cell() == after.get(group).cell();
                assertThat(now.get(group))
                        .as("seed %d, from %d to %d cells, group %d", seed, from, to, group)
                        .isEqualTo(isThere ? after.get(group) : before.get(group));
            }
        }
    }
}
