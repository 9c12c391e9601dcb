package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.bench.load.Embeddings;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Locale;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * A baseline that only loops over vectors, using SIMD instructions. {@link VectorLoop} runs it as a process. For each
 * vector count it prints the CPU microseconds of one round: {@code loop 10000 2480.3}. The arguments are the measuring
 * time per count in milliseconds, followed by the counts in ascending order.
 */
final class FloatLoop {
    private static final VectorSpecies<Float> SPECIES = FloatVector.SPECIES_PREFERRED;
    private static final int LANES = SPECIES.length();

    /** The number of independent accumulators. */
    private static final int SUMS = 4;

    /** All vectors, stored contiguously. */
    private final float[] all;

    private int count;

    private FloatLoop(int most) {
        all = new float[most * Embeddings.DIMENSIONS];
    }

    /** Runs the measurements. */
    public static void main(String[] arguments) {
        Duration measured = Duration.ofMillis(Long.parseLong(arguments[0]));
        FloatLoop loop = new FloatLoop(Integer.parseInt(arguments[arguments.length - 1]));
        Embeddings embeddings = new Embeddings();
        for (int i = 1; i < arguments.length; i++) {
            int vectors = Integer.parseInt(arguments[i]);
            loop.fill(embeddings, vectors);
            double micros = loop.microsPerRound(embeddings.vector(-1), measured);
            System.out.printf(Locale.ROOT, "loop %d %.1f%n", vectors, micros);
        }
    }

    private void fill(Embeddings embeddings, int vectors) {
        for (; count < vectors; count++) {
            System.arraycopy(embeddings.vector(count), 0, all, count * Embeddings.DIMENSIONS, Embeddings.DIMENSIONS);
        }
    }

    /**
     * Reports the fastest round: the others suffer from interference, and the first ones run before JIT compilation.
     */
    private double microsPerRound(float[] wanted, Duration measured) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long started = System.nanoTime();
        long fastest = Long.MAX_VALUE;
        do {
            long before = threads.getCurrentThreadCpuTime();
            if (Float.isNaN(largestProduct(wanted))) {
                throw new IllegalStateException("not a number");
            }
            fastest = Math.min(fastest, threads.getCurrentThreadCpuTime() - before);
        } while (System.nanoTime() - started < measured.toNanos());
        return fastest / 1e3;
    }

    private float largestProduct(float[] wanted) {
        float largest = Float.NEGATIVE_INFINITY;
        for (int i = 0; i < count; i++) {
            largest = Math.max(largest, product(wanted, i * Embeddings.DIMENSIONS));
        }
        return largest;
    }

    private float product(float[] wanted, int from) {
        FloatVector first = FloatVector.zero(SPECIES);
        FloatVector second = first;
        FloatVector third = first;
        FloatVector fourth = first;
        for (int i = 0; i < wanted.length; i += SUMS * LANES) {
            first = add(first, wanted, i, from + i);
            second = add(second, wanted, i + LANES, from + i + LANES);
            third = add(third, wanted, i + 2 * LANES, from + i + 2 * LANES);
            fourth = add(fourth, wanted, i + 3 * LANES, from + i + 3 * LANES);
        }
        return first.add(second).add(third.add(fourth)).reduceLanes(VectorOperators.ADD);
    }

    private FloatVector add(FloatVector sum, float[] wanted, int i, int j) {
        return FloatVector.fromArray(SPECIES, wanted, i).fma(FloatVector.fromArray(SPECIES, all, j), sum);
    }
}
