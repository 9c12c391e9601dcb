package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.Placement.PlannedSplit;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the leader of a group under increasing load. */
class HotGroupDetectorTest {
    private static final MemberList ALONE = MemberList.parse("a/a0", 8010);

    private final VirtualTime time = new VirtualTime();
    private final MachineGroups pool = new MachineGroups(1);
    private final Placements placements = new Placements(Placement.initial(ALONE, 1));

    private long itemBytes;

    private PlannedSplit plannedAfter(long applyingMillisOfAMinute, int minutes) {
        pool.apply(Replica.CATALOGUE, new Command.PlacePool(ALONE, 1, 1));
        pool.apply(Replica.CATALOGUE, new Command.RaiseVersion(PoolVersion.NEWEST));
        placements.learn(pool.catalogue());
        FakeGroup group =
                new FakeGroup(0, time, Seed.random(HotGroupDetectorTest.class), new Faults(), command -> command);
        group.members().add("a0");
        group.lead("a0");
        HotGroupDetector busy = new HotGroupDetector(
                pool,
                placements,
                () -> List.of(group.at("a0")),
                of -> List.of(100, 200, 300, 400),
                of -> itemBytes,
                () -> 32L << 30,
                4,
                time);
        busy.start();
        for (int minute = 0; minute < minutes; minute++) {
            time.pass(60_000);
            group.applied(applyingMillisOfAMinute * 1_000_000);
            placements.learn(pool.catalogue());
        }
        busy.close();
        return pool.catalogue().placement().planned();
    }

    @Test
    void shouldSplitAGroupThatIsBusyForMoreThanHalfOfAMinute() {
        assertThat(plannedAfter(40_000, 3)).isEqualTo(new PlannedSplit(0, 300));
    }

    @Test
    void shouldSplitALargeGroupInTheMiddle() {
        itemBytes = (16L << 30) + 1;

        assertThat(plannedAfter(0, 3)).isEqualTo(new PlannedSplit(0, GroupLayout.HASHES / 2));
    }

    @Test
    void shouldNotSplitOtherGroups() {
        itemBytes = 16L << 30;

        assertThat(plannedAfter(20_000, 5)).isNull();
    }
}
