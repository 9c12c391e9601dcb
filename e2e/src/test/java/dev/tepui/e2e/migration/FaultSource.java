package dev.tepui.e2e.migration;

import java.util.EnumMap;
import java.util.Map;
import java.util.Random;

/** Draws faults from a seed and counts those that occurred. Thread-safe. */
final class FaultSource {
    private final Random random;
    private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);

    FaultSource(long seed) {
        random = new Random(seed);
    }

    Random random() {
        return random;
    }

    /** Whether a fault occurs now, with a chance of one in {@code odds}. */
    boolean draw(Fault fault, int odds) {
        boolean occurs = random.nextInt(odds) == 0;
        if (occurs) {
            count(fault);
        }
        return occurs;
    }

    synchronized void count(Fault fault) {
        counts.merge(fault, 1, Integer::sum);
    }

    synchronized Map<Fault, Integer> counts() {
        return new EnumMap<>(counts);
    }
}
