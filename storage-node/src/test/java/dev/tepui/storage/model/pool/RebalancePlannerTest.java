package dev.tepui.storage.model.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RebalancePlannerTest {
    /** Returns the number of groups per cell, ignoring moves in progress. */
    private static List<Long> counts(Placement placement) {
        TreeMap<Integer, Long> counts = new TreeMap<>();
        IntStream.range(0, placement.members().cells()).forEach(cell -> counts.put(cell, 0L));
        placement.places().forEach(place -> counts.merge(place.cell(), 1L, Long::sum));
        return List.copyOf(counts.values());
    }

    @Test
    void shouldMoveAsFewGroupsAsPossible() {
        Placement placement =
                Placement.initial(ScalingPools.members(1), 12).first().with(ScalingPools.members(2), 2);
        int moves = 0;
        for (Optional<RebalancePlanner> next = RebalancePlanner.next(placement);
                next.isPresent();
                next = RebalancePlanner.next(placement)) {
            placement = placement
                    .moving(next.get().group(), next.get().to())
                    .arrived(next.get().group(), next.get().to());
            moves++;
        }
        assertThat(moves).isEqualTo(6);
        assertThat(counts(placement)).containsExactly(6L, 6L);
    }

    @Test
    void shouldRevertAMoveToACellThatIsBeingRemoved() {
        Placement placement =
                Placement.initial(ScalingPools.members(1), 12).first().with(ScalingPools.members(2), 2);
        placement = placement.moving(11, 1).with(ScalingPools.members(2), 1);

        assertThat(RebalancePlanner.next(placement)).contains(new RebalancePlanner(11, 0));
        assertThat(RebalancePlanner.next(placement.moving(11, 0))).isEmpty();
    }

    /** Members of the destination cell may be lost, in which case neither group ever arrives. */
    @Test
    void shouldRevertAMoveEvenAtTheConcurrentMoveLimit() {
        Placement placement =
                Placement.initial(ScalingPools.members(1), 12).first().with(ScalingPools.members(2), 2);
        placement = placement.moving(10, 1).moving(11, 1);
        assertThat(RebalancePlanner.next(placement, GroupLoads.NONE, 2))
                .as("two are in progress")
                .isEmpty();
        assertThat(RebalancePlanner.next(placement, GroupLoads.NONE, 3)).contains(new RebalancePlanner(9, 1));

        placement = placement.with(ScalingPools.members(2), 1);
        assertThat(RebalancePlanner.next(placement, GroupLoads.NONE, 2)).contains(new RebalancePlanner(10, 0));
        placement = placement.moving(10, 0);
        assertThat(RebalancePlanner.next(placement, GroupLoads.NONE, 2)).contains(new RebalancePlanner(11, 0));
        assertThat(RebalancePlanner.next(placement.moving(11, 0), GroupLoads.NONE, 2))
                .isEmpty();
    }

    @Test
    void shouldNotMoveAGroupAndItsChildAtOnce() {
        Placement placement =
                Placement.initial(ScalingPools.members(1), 2).first().with(ScalingPools.members(2), 2);
        placement = placement.moving(1, 1).arrived(1, 1).splitting(1, 49_152);
        placement = placement.split(new GroupLayout.Split(1, 2, 49_152, 10, 0)).with(ScalingPools.members(2), 1);

        assertThat(RebalancePlanner.next(placement.moving(2, 0), GroupLoads.NONE, 2))
                .isEmpty();
        assertThat(RebalancePlanner.next(placement.moving(1, 0), GroupLoads.NONE, 2))
                .isEmpty();
        assertThat(RebalancePlanner.next(placement.moving(2, 0).arrived(2, 0), GroupLoads.NONE, 2))
                .contains(new RebalancePlanner(1, 0));
    }

    /** However and whenever the cell count changes, rebalancing ends evenly and leaves no group behind. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void shouldEndBalancedWhenTheCellCountKeepsChanging(long seed) {
        Random random = new Random(seed);
        int groups = 1 + random.nextInt(24);
        Placement placement = Placement.initial(ScalingPools.members(5), groups).first();
        for (int i = 0; i < 200; i++) {
            if (random.nextInt(8) == 0) {
                placement = placement.with(placement.members(), 1 + random.nextInt(5));
            }
            placement = ScalingPools.step(placement, random);
        }
        for (int i = 0; i < 200; i++) {
            placement = ScalingPools.step(placement, random);
        }
        assertThat(placement.groupsMoving()).as("seed %d", seed).isEmpty();
        List<Long> counts = counts(placement);
        List<Long> used = counts.subList(0, placement.cells());
        assertThat(counts.subList(placement.cells(), 5)).as("seed %d", seed).allMatch(count -> count == 0);
        assertThat(used.stream().max(Long::compare).orElseThrow()
                        - used.stream().min(Long::compare).orElseThrow())
                .as("seed %d", seed)
                .isLessThanOrEqualTo(1);
    }

    @Test
    void shouldMoveANarrowChildAwayFromABusyCell() {
        Placement placement =
                Placement.initial(ScalingPools.members(2), 2).first().with(ScalingPools.members(3), 3);
        placement = placement
                .splitting(0, 21_845)
                .split(new GroupLayout.Split(0, 2, 21_845, 10, 0))
                .moving(2, 2)
                .arrived(2, 2);
        placement = placement.splitting(1, 54_613).split(new GroupLayout.Split(1, 3, 54_613, 10, 0));

        GroupLoads loads = new GroupLoads(List.of(0.8, 0.8), Set.of()).after(0, placement.layout(), group -> 0);

        assertThat(RebalancePlanner.next(placement, loads, 2)).contains(new RebalancePlanner(3, 2));
    }
}
