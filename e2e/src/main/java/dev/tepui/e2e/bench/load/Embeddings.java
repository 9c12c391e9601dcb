package dev.tepui.e2e.bench.load;

import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.lucene.util.VectorUtil;

/**
 * An endless, deterministic sequence of vectors that are distributed like text embeddings. All have length 1 and
 * cluster around a thousand topics; within a topic they differ in few directions. Immutable.
 */
public final class Embeddings {
    /** The dimension count of many text embedding models. */
    public static final int DIMENSIONS = 768;

    /** Numbers have five decimals, so that requests are no longer than those of most applications. */
    private static final float DECIMALS = 100_000;

    private static final int TOPICS = 1_000;

    /** The number of directions in which the vectors of a topic differ. */
    private static final int DIRECTIONS = 24;

    /** A vector's distance from its topic in these directions combined, and in all others. A topic has length 1. */
    private static final double SPREAD = 0.7;

    private static final double NOISE = 0.25;

    /** Spreads the seeds of consecutive numbers; taken from Java's SplittableRandom. */
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    /** The standard deviation of a uniform distribution over an interval of length 1. */
    private static final double EVEN = Math.sqrt(1 / 12.0);

    private final float[][] topics = directions(1, TOPICS);
    private final float[][] directions = directions(2, DIRECTIONS);

    /** Returns random vectors of approximately length 1. */
    private static float[][] directions(long seed, int count) {
        SplittableRandom random = new SplittableRandom(seed);
        float[][] all = new float[count][DIMENSIONS];
        for (float[] each : all) {
            for (int i = 0; i < DIMENSIONS; i++) {
                each[i] = (float) (random.nextGaussian() / Math.sqrt(DIMENSIONS));
            }
        }
        return all;
    }

    /**
     * Returns, for each query vector, the numbers of its nearest neighbours among the candidates. All vectors must have
     * length 1.
     */
    public static List<List<Integer>> nearest(
            List<float[]> wanted, IntStream among, IntFunction<float[]> vectors, int count) {
        List<TreeMap<Float, Integer>> nearest =
                wanted.stream().map(each -> new TreeMap<Float, Integer>()).toList();
        for (int number : among.toArray()) {
            float[] vector = vectors.apply(number);
            for (int i = 0; i < wanted.size(); i++) {
                TreeMap<Float, Integer> byProduct = nearest.get(i);
                byProduct.put(VectorUtil.dotProduct(wanted.get(i), vector), number);
                if (byProduct.size() > count) {
                    byProduct.pollFirstEntry();
                }
            }
        }
        return nearest.stream()
                .map(byProduct -> List.copyOf(byProduct.values()))
                .toList();
    }

    /** Returns the vector with this number. */
    public float[] vector(long number) {
        SplittableRandom random = new SplittableRandom(number * GOLDEN);
        float[] vector = topics[random.nextInt(TOPICS)].clone();
        for (float[] direction : directions) {
            float far = (float) (random.nextGaussian() * SPREAD / Math.sqrt(DIRECTIONS));
            for (int i = 0; i < DIMENSIONS; i++) {
                vector[i] += far * direction[i];
            }
        }
        float noise = (float) (NOISE / EVEN / Math.sqrt(DIMENSIONS));
        double squares = 0;
        for (int i = 0; i < DIMENSIONS; i++) {
            vector[i] += noise * (float) (random.nextDouble() - 0.5);
            squares += vector[i] * vector[i];
        }
        float factor = (float) (DECIMALS / Math.sqrt(squares));
        for (int i = 0; i < DIMENSIONS; i++) {
            vector[i] = Math.round(vector[i] * factor) / DECIMALS;
        }
        return vector;
    }
}
