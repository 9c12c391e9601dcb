package dev.tepui.storage.model.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.LeaderOverrides.Shift;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaderOverridesTest {
    /** By default, all groups have their leader in zone a. */
    private static final Placement FOUR_GROUPS =
            Placement.initial(ScalingPools.members(1), 4).first();

    private static GroupLoads loads(double... shares) {
        return new GroupLoads(DoubleStream.of(shares).boxed().toList(), Set.of());
    }

    private static LeaderOverrides settled(LeaderOverrides from, Placement placement, GroupLoads loads) {
        LeaderOverrides shifts = from;
        for (int i = 0; i < 10; i++) {
            shifts = shifts.next(placement, loads, 2);
        }
        assertThat(shifts.next(placement, loads, 2)).isEqualTo(shifts);
        return shifts;
    }

    private static Map<String, Double> led(Placement placement, LeaderOverrides shifts, GroupLoads loads) {
        Map<String, Double> led = new HashMap<>();
        placement.members().members().forEach(member -> led.put(member.host(), 0.0));
        IntStream.range(0, placement.places().size())
                .forEach(group -> led.merge(shifts.leader(placement, group).host(), loads.of(group), Double::sum));
        return led;
    }

    @Test
    void shouldNotHaveOneMemberLeadTheHalvesOfAHotGroup() {
        GroupLoads loads = loads(0.4, 0.01, 0.02, 0.4);

        LeaderOverrides shifts = settled(LeaderOverrides.NONE, FOUR_GROUPS, loads);

        assertThat(led(FOUR_GROUPS, shifts, loads).values()).allMatch(carried -> carried < 0.5);
        assertThat(shifts.shifts()).containsOnlyKeys(0, 1, 2);
    }

    @Test
    void shouldSpreadManySmallGroupsInOneStepOnceTheirCellIsBusy() {
        Placement placement = Placement.initial(ScalingPools.members(1), 30).first();
        GroupLoads loads = loads(DoubleStream.generate(() -> 0.011).limit(30).toArray());

        LeaderOverrides shifts = LeaderOverrides.NONE.next(placement, loads, 2);

        assertThat(led(placement, shifts, loads).values()).allMatch(carried -> carried < 0.14);
    }

    @Test
    void shouldSpreadLeadersThatUseFewOfManyCpus() {
        GroupLoads loads = loads(0.05, 0, 0, 0.05);

        assertThat(LeaderOverrides.NONE.next(FOUR_GROUPS, loads, 4).shifts()).isEmpty();
        assertThat(LeaderOverrides.NONE.next(FOUR_GROUPS, loads, 16).shifts()).hasSize(1);
    }

    @Test
    void shouldKeepDefaultLeadersUnderLowLoad() {
        assertThat(LeaderOverrides.NONE.next(FOUR_GROUPS, loads(0.1, 0, 0, 0.1), 2))
                .isEqualTo(LeaderOverrides.NONE);
        LeaderOverrides shifts = settled(LeaderOverrides.NONE, FOUR_GROUPS, loads(0.4, 0, 0, 0.4));
        assertThat(shifts.next(FOUR_GROUPS, loads(0.1, 0, 0, 0.1), 2))
                .as("not to and fro")
                .isEqualTo(shifts);
        assertThat(shifts.next(FOUR_GROUPS, loads(0.05, 0, 0, 0.05), 2)).isEqualTo(LeaderOverrides.NONE);
    }

    @Test
    void shouldDropTheOverrideOfAGroupThatHasMoved() {
        Placement two = Placement.initial(ScalingPools.members(2), 8).first();
        GroupLoads loads = loads(0.4, 0, 0, 0, 0, 0, 0.4, 0);
        LeaderOverrides shifts = settled(LeaderOverrides.NONE, two, loads);
        assertThat(shifts.shifts()).hasSize(1);
        int shifted = shifts.shifts().firstKey();

        Placement moving = two.moving(shifted, 1);
        assertThat(shifts.next(moving, loads, 2)).as("while groups move").isEqualTo(shifts);
        assertThat(shifts.leader(moving, shifted)).isEqualTo(PreferredLeaders.of(moving, shifted));
        assertThat(shifts.next(moving.arrived(shifted, 1), loads, 2).shifts()).doesNotContainKey(shifted);
    }

    @Test
    void shouldReportWhatHasChanged() {
        LeaderOverrides one = new LeaderOverrides(new TreeMap<>(Map.of(1, new Shift(0, 1), 2, new Shift(0, 2))));
        LeaderOverrides other = new LeaderOverrides(new TreeMap<>(Map.of(2, new Shift(0, 1), 3, new Shift(1, 1))));

        assertThat(one.changedSince(other)).containsExactly(1, 2, 3);
        assertThat(one.changedSince(one)).isEmpty();
    }

    /** The overrides converge, and no member leads clearly more load than under the default assignment. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void shouldConvergeForAnyGroupLoads(long seed) {
        Random random = new Random(seed);
        Placement placement = Placement.initial(ScalingPools.members(2), 14).first();
        GroupLoads loads = loads(random.doubles(14, 0, 0.4).toArray());

        LeaderOverrides shifts = settled(LeaderOverrides.NONE, placement, loads);

        List<Double> before = sorted(led(placement, LeaderOverrides.NONE, loads));
        assertThat(sorted(led(placement, shifts, loads)).getLast())
                .as("seed %d", seed)
                .isLessThanOrEqualTo(before.getLast());
    }

    private static List<Double> sorted(Map<String, Double> led) {
        return led.values().stream().sorted().toList();
    }
}
