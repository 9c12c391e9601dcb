package dev.tepui.storage.feature.undo;

import dev.tepui.storage.model.changelog.Change;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Divides a period into at most {@value #STEPS_MAX} steps of a round length, and counts each kind of change in them.
 * Pure.
 */
record Histogram(long fromMillis, long toMillis) {

    private static final int STEPS_MAX = 30;
    private static final long[] STEP_SECONDS = {1, 2, 5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 10_800, 21_600, 86_400
    };

    long stepMillis() {
        long shortest = Math.ceilDiv(toMillis - fromMillis, STEPS_MAX - 1);
        return LongStream.of(STEP_SECONDS)
                .map(seconds -> 1_000 * seconds)
                .filter(millis -> millis >= shortest)
                .findFirst()
                .orElse(2_000 * STEP_SECONDS[STEP_SECONDS.length - 1]);
    }

    int steps() {
        return Math.toIntExact((toMillis - 1) / stepMillis() - fromMillis / stepMillis() + 1);
    }

    /** The start of a step. The first step may be shorter than the others. */
    long startOf(int step) {
        return Math.max(fromMillis, (fromMillis / stepMillis() + step) * stepMillis());
    }

    /** Counts the changes that a source passes to its argument. The result has the steps of each kind, by its name. */
    Map<String, long[]> count(Consumer<Consumer<Change>> source) {
        long[] inserts = new long[steps()];
        long[] updates = new long[steps()];
        long[] deletions = new long[steps()];
        long step = stepMillis();
        source.accept(change -> {
            long[] counts = switch (change.kind()) {
                case INSERT -> inserts;
                case MODIFY -> updates;
                case REMOVE -> deletions;
            };
            counts[(int) (change.afterMillis() / step - fromMillis / step)]++;
        });
        return Map.of("Inserts", inserts, "Updates", updates, "Deletions", deletions);
    }
}
