package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.model.pool.GroupLoads;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.Placement.PlannedSplit;
import dev.tepui.storage.model.pool.RebalancePlanner;
import dev.tepui.storage.pool.request.protection.Disk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitPolicyTest {
    private static final int CELLS_MAX = 10;
    private static final int HALF = GroupLayout.HASHES / 2;

    private static Placement pool(int cells, int groups) {
        List<String> members = new ArrayList<>();
        for (String zone : List.of("a", "b", "c")) {
            IntStream.range(0, cells).forEach(cell -> members.add(zone + "/" + zone + cell));
        }
        return Placement.initial(MemberList.parse(String.join(",", members), 8010), groups)
                .first();
    }

    private static Placement split(Placement placement, PlannedSplit wanted) {
        int child = placement.layout().count();
        return placement
                .splitting(wanted.group(), wanted.firstHash())
                .split(new Split(wanted.group(), child, wanted.firstHash(), 7, 7));
    }

    private static Optional<PlannedSplit> forCells(Placement placement) {
        return SplitPolicy.forCells(placement, GroupLoads.NONE);
    }

    /** Follows all splits and moves after a change of the number of cells. */
    private static Placement scale(Placement before, int cells) {
        Placement placement = before.with(pool(CELLS_MAX, 1).members(), cells);
        for (int step = 0; step < 1_000; step++) {
            Optional<PlannedSplit> split = forCells(placement);
            RebalancePlanner move =
                    RebalancePlanner.next(placement, GroupLoads.NONE, 1).orElse(null);
            if (split.isPresent()) {
                assertThat(SplitPolicy.remainingForCells(placement)).isPositive();
                placement = split(placement, split.get());
            } else if (move != null) {
                placement = placement.moving(move.group(), move.to()).arrived(move.group(), move.to());
            } else {
                assertThat(SplitPolicy.remainingForCells(placement)).isZero();
                return placement;
            }
        }
        throw new AssertionError("the rebalancing does not end: " + placement);
    }

    private static void assertEven(Placement placement) {
        double[] shares = new double[placement.cells()];
        for (int hash = 0; hash < GroupLayout.HASHES; hash++) {
            shares[placement.place(placement.layout().groupOf(hash)).cell()] +=
                    (double) shares.length / GroupLayout.HASHES;
        }
        assertThat(Arrays.stream(shares)).as("%s", placement).allMatch(share -> share > 0.49 && share < 1.26);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "1, 2, 2", "1, 3, 3", "2, 3, 4", "1, 4, 4", "3, 3, 3", "1, 6, 6", "3, 2, 4", "3, 4, 9"})
    void shouldSplitOffTheSharesThatMustMove(int initial, int cells, int expected) {
        Placement placement = scale(pool(initial, initial), cells);

        assertThat(placement.layout().count()).isEqualTo(expected);
        assertEven(placement);
    }

    @Test
    void shouldNeedFewGroupsWhenItGrowsCellByCell() {
        List<Placement> steps = Stream.iterate(pool(1, 1), before -> scale(before, before.cells() + 1))
                .limit(CELLS_MAX)
                .toList();

        assertThat(steps)
                .allSatisfy(SplitPolicyTest::assertEven)
                .map(step -> step.layout().count())
                .containsExactly(1, 2, 4, 6, 6, 8, 8, 12, 12, 12);
    }

    @Test
    void shouldEndEvenOrAtTheLimitAfterAnyScaling() {
        Random random = new Random(1);
        for (int run = 0; run < 20; run++) {
            Placement placement = pool(1, 1 + random.nextInt(3));
            for (int change = 0; change < 8; change++) {
                placement = scale(placement, 1 + random.nextInt(CELLS_MAX));
                if (placement.layout().count() < 3 * placement.cells()) {
                    assertEven(placement);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"10, 10", "640, 10", "1024, 16", "2560, 40", "16384, 40"})
    void shouldAllowLargerGroupsOnLargerVolumes(long volumeGibibytes, long groupGibibytes) {
        long reserve = Disk.reserveBytes(volumeGibibytes << 30, Disk.AUTOMATIC_RESERVE);

        assertThat(SplitPolicy.groupBytesMax(reserve)).isEqualTo(groupGibibytes << 30);
    }

    @ParameterizedTest
    @CsvSource({"0, 10", "30, 15", "500, 40"})
    void shouldFitAGroupIntoAConfiguredReserve(long reserveGibibytes, long groupGibibytes) {
        assertThat(SplitPolicy.groupBytesMax(reserveGibibytes << 30)).isEqualTo(groupGibibytes << 30);
    }

    @Test
    void shouldNotSplitAPoolThatHasThreeGroupsPerCell() {
        Placement placement = pool(3, 3);
        for (int group : List.of(0, 1, 2, 0, 1, 2)) {
            placement = split(
                    placement,
                    SplitPolicy.inTheMiddle(placement.layout(), group).orElseThrow());
        }

        assertThat(forCells(placement)).isEmpty();
    }

    @Test
    void shouldNotSplitWhenThereAreEnoughGroups() {
        assertThat(forCells(pool(1, 3))).isEmpty();
        assertThat(forCells(pool(4, 12))).isEmpty();
        assertThat(forCells(pool(1, 1))).as("who wants one group").isEmpty();
        assertThat(forCells(pool(2, 1))).contains(new PlannedSplit(0, HALF));
    }

    @Test
    void shouldNotSplitDuringAnotherSplitOrMove() {
        Placement placement = pool(2, 3);
        assertThat(forCells(placement)).isPresent();
        assertThat(forCells(placement.moving(0, 1))).isEmpty();
        assertThat(forCells(placement.splitting(1, 30_000))).isEmpty();
        MemberList members = placement.members();
        assertThat(forCells(Placement.initial(members, 3)))
                .as("the placement of the groups is not recorded")
                .isEmpty();
    }

    @Test
    void shouldSplitABusyGroupWhereItsWritesAreHalved() {
        List<Integer> hashes = new ArrayList<>(Collections.nCopies(40, 100));
        hashes.addAll(Collections.nCopies(30, 200));
        hashes.addAll(Collections.nCopies(30, 300));
        Placement placement = pool(1, 1);

        assertThat(SplitPolicy.forLoad(placement, 0, new GroupLoad(0.6, hashes), 4))
                .contains(new PlannedSplit(0, 200));
        assertThat(SplitPolicy.forLoad(placement, 0, new GroupLoad(0.4, hashes), 4))
                .as("has time")
                .isEmpty();
        assertThat(SplitPolicy.forLoad(placement, 0, new GroupLoad(0.6, hashes), 1))
                .as("no CPU for another group")
                .isEmpty();
        assertThat(SplitPolicy.forLoad(placement, 0, GroupLoad.NONE, 4)).isEmpty();
    }

    @Test
    void shouldNotSplitWhenOnePartitionKeyHasMostWrites() {
        List<Integer> hashes = new ArrayList<>(Collections.nCopies(60, 100));
        IntStream.range(0, 40).forEach(i -> hashes.add(200 + i));

        assertThat(SplitPolicy.forLoad(pool(1, 1), 0, new GroupLoad(0.9, hashes), 4))
                .isEmpty();
        assertThat(SplitPolicy.forLoad(pool(1, 1), 0, new GroupLoad(0.9, Collections.nCopies(9, 0)), 4))
                .isEmpty();
    }

    /** A new group cannot start at its parent's first hash. */
    @Test
    void shouldSplitAfterTheFirstHashWhenItHasHalfOfTheWrites() {
        List<Integer> hashes = new ArrayList<>(Collections.nCopies(50, 0));
        hashes.addAll(Collections.nCopies(50, 9));

        assertThat(SplitPolicy.forLoad(pool(1, 1), 0, new GroupLoad(0.9, hashes), 4))
                .contains(new PlannedSplit(0, 9));
    }
}
