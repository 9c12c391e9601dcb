package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.Placement.PlannedSplit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitPolicyTest {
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

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "1, 2, 2", "1, 3, 8", "2, 3, 8", "1, 4, 4", "3, 3, 3", "1, 6, 16", "3, 2, 6", "3, 4, 12"})
    void shouldSplitUntilTheCellsGetEqualShares(int initial, int cells, int expected) {
        Placement placement = pool(cells, initial);
        for (Optional<PlannedSplit> next = SplitPolicy.forCells(placement);
                next.isPresent();
                next = SplitPolicy.forCells(placement)) {
            assertThat(SplitPolicy.remainingForCells(placement))
                    .isEqualTo(expected - placement.layout().count());
            placement = split(placement, next.get());
        }
        assertThat(SplitPolicy.remainingForCells(placement)).isZero();
        GroupLayout layout = placement.layout();
        assertThat(layout.count()).isEqualTo(expected);
        assertThat(IntStream.range(0, expected).map(group -> layout.lastHash(group) - layout.firstHash(group) + 1))
                .as("the widest is always the next")
                .allMatch(width -> Math.abs(width - GroupLayout.HASHES / expected) <= 1);
    }

    @Test
    void shouldNotSplitAPoolThatHasThreeGroupsPerCell() {
        Placement placement = pool(3, 3);
        for (int group : List.of(0, 1, 2, 0, 1, 2)) {
            placement = split(
                    placement,
                    SplitPolicy.inTheMiddle(placement.layout(), group).orElseThrow());
        }

        assertThat(SplitPolicy.forCells(placement)).isEmpty();
    }

    @Test
    void shouldNotSplitWhenThereAreEnoughGroups() {
        assertThat(SplitPolicy.forCells(pool(1, 3))).isEmpty();
        assertThat(SplitPolicy.forCells(pool(4, 12))).isEmpty();
        assertThat(SplitPolicy.forCells(pool(1, 1))).as("who wants one group").isEmpty();
        assertThat(SplitPolicy.forCells(pool(2, 1))).contains(new PlannedSplit(0, HALF));
    }

    @Test
    void shouldNotSplitDuringAnotherSplitOrMove() {
        Placement placement = pool(2, 3);
        assertThat(SplitPolicy.forCells(placement)).isPresent();
        assertThat(SplitPolicy.forCells(placement.moving(0, 1))).isEmpty();
        assertThat(SplitPolicy.forCells(placement.splitting(1, 30_000))).isEmpty();
        MemberList members = placement.members();
        assertThat(SplitPolicy.forCells(Placement.initial(members, 3)))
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
