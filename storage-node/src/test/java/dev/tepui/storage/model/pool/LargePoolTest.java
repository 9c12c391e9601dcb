package dev.tepui.storage.model.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.PlacementCodec;
import dev.tepui.storage.model.pool.MemberList.Member;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Grows a pool from one cell to a hundred and to a thousand members: groups are split until each cell has three, and
 * move as {@link RebalancePlanner} plans. The last lines of its output are in docs/sizing.md.
 */
class LargePoolTest {
    private static final int GROUPS_PER_CELL = 3;
    private static final int MOVES_AT_ONCE = 2;

    /** The timeout is far above the actual run time and far below that of a quadratic algorithm. */
    @ParameterizedTest
    @CsvSource({"33", "333"})
    @Timeout(value = 30, unit = TimeUnit.SECONDS)
    void shouldBeSpreadEvenlyAfterItHasGrown(int cells) {
        long start = cpuNanos();
        Placement placement =
                Placement.initial(members(1), GROUPS_PER_CELL).first().with(members(cells), cells);
        int moves = 0;
        while (placement.places().size() < GROUPS_PER_CELL * cells) {
            placement = split(placement);
        }
        for (Optional<RebalancePlanner> next = RebalancePlanner.next(placement, GroupLoads.NONE, MOVES_AT_ONCE);
                next.isPresent();
                next = RebalancePlanner.next(placement, GroupLoads.NONE, MOVES_AT_ONCE)) {

            placement = placement
                    .moving(next.get().group(), next.get().to())
                    .arrived(next.get().group(), next.get().to());
            moves++;
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(cpuNanos() - start);

        Map<Member, Integer> led = new HashMap<>();
        for (int group = 0; group < placement.places().size(); group++) {
            led.merge(PreferredLeaders.of(placement, group), 1, Integer::sum);
        }
        assertThat(led)
                .hasSize(cells)
                .allSatisfy((member, groups) -> assertThat(groups).isEqualTo(GROUPS_PER_CELL));
        assertThat(moves).as("no group moves twice").isEqualTo(GROUPS_PER_CELL * (cells - 1));
        BinaryWriter written = new BinaryWriter(1 << 10);
        PlacementCodec.put(written, placement);
        PlacementCodec.putHistory(written, placement);
        System.out.printf(
                "%d members: %d groups, %d divisions, %d moves, version %d, %,d bytes, %d ms of CPU%n",
                3 * cells,
                placement.places().size(),
                placement.layout().splits().size(),
                moves,
                placement.version(),
                written.toByteArray().length,
                millis);
    }

    /** Returns members with host names as long as those in a real cluster. */
    private static MemberList members(int cells) {
        return MemberList.parse(
                Stream.of("a", "b", "c")
                        .flatMap(zone -> IntStream.range(0, cells)
                                .mapToObj(cell -> zone + "/default-" + zone + "-" + cell + ".default-members.shop.svc"))
                        .collect(Collectors.joining(",")),
                8010);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /** Returns the placement with its widest group split in the middle. */
    private static Placement split(Placement placement) {
        GroupLayout layout = placement.layout();
        int widest = 0;
        for (int group = 1; group < layout.count(); group++) {
            widest = width(layout, group) > width(layout, widest) ? group : widest;
        }
        int middle = layout.firstHash(widest) + width(layout, widest) / 2;
        return placement
                .splitting(widest, middle)
                .split(new GroupLayout.Split(widest, layout.count(), middle, 1_000_000, 1_800_000_000_000L));
    }

    private static int width(GroupLayout layout, int group) {
        return layout.lastHash(group) - layout.firstHash(group) + 1;
    }
}
