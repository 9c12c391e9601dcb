package dev.tepui.e2e.chaos;

import java.util.SplittableRandom;

/** Seeded random choices. Consecutive seeds give unrelated sequences. Not thread-safe. */
final class Choices {
    private final SplittableRandom random;

    Choices(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Returns one of the options. An option that is listed twice is twice as likely. */
    @SafeVarargs
    final <T> T oneOf(T... options) {
        return options[random.nextInt(options.length)];
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    /** Returns the limit in two of three cases, and otherwise a positive number of any smaller magnitude. */
    int upTo(int limit) {
        return oneIn(3) ? (int) Math.pow(limit, random.nextDouble()) : limit;
    }
}
