package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.archiving.ResolvedTimestampTracker.ResolvedTimestamp;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.ReadReply.TimeIs;
import dev.tepui.storage.property.Seed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class ResolvedTimestampTrackerTest {
    private static final UUID ONE = new UUID(0, 1);
    private static final UUID TWO = new UUID(0, 2);

    private final ResolvedTimestampTracker horizon = new ResolvedTimestampTracker(3);

    @Test
    void shouldTakeTheGroupsTimeWhileNoTransactionIsPrepared() {
        assertThat(horizon.poll(new TimeIs(7, 5_000, List.of()))).isEqualTo(cut(5_000, 7));
        assertThat(horizon.poll(new TimeIs(9, 6_000, List.of()))).isEqualTo(cut(6_000, 9));
    }

    @Test
    void shouldWaitForTransactionsThatMayBelongBeforeTheMark() {
        assertThat(horizon.poll(new TimeIs(7, 5_000, List.of(ONE)))).isNull();
        assertThat(horizon.poll(new TimeIs(8, 6_000, List.of(ONE, TWO)))).isNull();
        // A transaction prepared after the mark does not delay it, and the first one's changes are up to this position.
        assertThat(horizon.poll(new TimeIs(9, 7_000, List.of(TWO)))).isEqualTo(cut(5_000, 9));
        assertThat(horizon.poll(new TimeIs(12, 8_000, List.of()))).isEqualTo(cut(8_000, 12));
    }

    @Test
    void shouldIgnoreAStateOlderThanOneAlreadySeen() {
        assertThat(horizon.poll(new TimeIs(7, 5_000, List.of(ONE)))).isNull();
        assertThat(horizon.poll(new TimeIs(6, 4_000, List.of()))).isNull();
    }

    @Test
    void shouldResolveNothingWhileTheTransactionListIsIncomplete() {
        assertThat(horizon.poll(new TimeIs(7, 5_000, List.of(ONE, TWO, new UUID(0, 3)))))
                .isNull();
        assertThat(horizon.poll(new TimeIs(8, 5_000, List.of()))).isEqualTo(cut(5_000, 8));
    }

    @Test
    void shouldResolveNothingBeforeTheFirstTimeMark() {
        assertThat(horizon.poll(new TimeIs(7, 0, List.of()))).isNull();
    }

    /** Simulates groups with independent clocks, and multi-group transactions that finish late or never commit. */
    @Test
    void shouldNeverMissAChangeBeforeTheResolvedTimestamp() {
        long seed = Seed.of(ResolvedTimestampTrackerTest.class);
        int cuts = 0;
        for (int run = 0; run < 200; run++) {
            World world = new World(new SplittableRandom(seed + run));
            for (int step = 0; step < 400; step++) {
                world.step();
            }
            cuts += world.check();
        }
        assertThat(cuts).isGreaterThan(3_000);
    }

    private static ResolvedTimestamp cut(long millis, long index) {
        return new ResolvedTimestamp(millis, Position.endOf(index));
    }

    /** A minimal model of how transactions propagate time between groups. */
    private static final class World {
        private static final class Group {
            final ResolvedTimestampTracker horizon = new ResolvedTimestampTracker(100);
            final List<Long> changes = new ArrayList<>();
            final Map<UUID, Long> prepared = new LinkedHashMap<>();
            final List<ResolvedTimestamp> cuts = new ArrayList<>();
            long time;
        }

        private final RandomGenerator random;
        private final List<Group> groups = List.of(new Group(), new Group(), new Group());
        /** The decided transactions with their commit times; 0 for an abort. */
        private final Map<UUID, Long> decided = new LinkedHashMap<>();

        World(RandomGenerator random) {
            this.random = random;
        }

        void step() {
            Group group = groups.get(random.nextInt(groups.size()));
            switch (random.nextInt(6)) {
                case 0 -> group.time += 1_000L * random.nextInt(4);
                case 1 -> group.changes.add(group.time);
                case 2 -> prepare();
                case 3, 4 -> finish(group);
                default -> {
                    ResolvedTimestamp cut = group.horizon.poll(new TimeIs(
                            group.changes.size(),
                            group.time,
                            group.prepared.keySet().stream().toList()));
                    if (cut != null) {
                        group.cuts.add(cut);
                    }
                }
            }
        }

        /** The first group is the coordinator; the other two may learn the decision much later. */
        private void prepare() {
            UUID transaction = new UUID(random.nextLong(), random.nextLong());
            Group coordinator = groups.getFirst();
            long time = coordinator.time;
            for (Group participant : groups.subList(1, 3)) {
                participant.prepared.put(transaction, participant.time);
                time = Math.max(time, participant.time);
            }
            if (random.nextInt(5) > 0) {
                coordinator.time = time;
                coordinator.changes.add(time);
                decided.put(transaction, time);
            } else {
                decided.put(transaction, 0L);
            }
        }

        private void finish(Group group) {
            if (!group.prepared.isEmpty()) {
                UUID transaction = List.copyOf(group.prepared.keySet()).get(random.nextInt(group.prepared.size()));
                group.prepared.remove(transaction);
                long time = decided.get(transaction);
                if (time > 0) {
                    group.time = Math.max(group.time, time);
                    group.changes.add(time);
                }
            }
        }

        int check() {
            int cuts = 0;
            for (Group group : groups) {
                for (ResolvedTimestamp cut : group.cuts) {
                    List<Long> later = group.changes.subList((int) cut.through().index(), group.changes.size());
                    assertThat(later).allMatch(change -> change >= cut.millis());
                    cuts++;
                }
            }
            return cuts;
        }
    }
}
