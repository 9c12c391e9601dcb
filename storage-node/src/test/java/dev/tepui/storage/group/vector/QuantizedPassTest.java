package dev.tepui.storage.group.vector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.index.Distance;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.property.Seed;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class QuantizedPassTest {
    private static final Kernel[] KERNELS = {new SimdKernel(), new ScalarKernel()};
    private static final int[] DIMENSIONS = {1, 2, 3, 31, 32, 33, 64, 100, 767, 4_096};

    private final RandomGenerator random = Seed.random(QuantizedPassTest.class);

    private static Row row(float[] vector) {
        QuantizedVector rounded = QuantizedVector.of(vector);
        Bytes place = new Bytes(new byte[0]);
        IndexedVector entry = new IndexedVector(place, vector, Distance.length(vector), rounded, null, null);
        return new Row(place, entry, 0, FilterValues.TOO_LARGE, null);
    }

    /** Returns whether a vector passes the prefilter with the given score limit. */
    private static boolean counts(DistanceFunction function, float[] wanted, float[] vector, float limit) {
        QuantizedPass pass = new QuantizedPass(KERNELS[0], function, wanted);
        pass.limit(limit);
        pass.scan(new Row[] {row(vector)}, QuantizedVector.of(vector).numbers(), 1);
        return pass.next() != null;
    }

    private static void checkCounts(float[] wanted, float[] vector) {
        for (DistanceFunction function : DistanceFunction.values()) {
            float score = new Distance(function, wanted).score(vector);
            assertThat(counts(function, wanted, vector, score))
                    .as("%s, %s dimensions, score %s", function, wanted.length, score)
                    .isTrue();
        }
    }

    @Test
    void shouldNeverSkipAVectorWithinTheLimit() {
        for (int run = 0; run < 500; run++) {
            NastyVectors vectors = new NastyVectors(random, DIMENSIONS[run % DIMENSIONS.length]);
            float[] wanted = vectors.next();
            for (int i = 0; i < 20; i++) {
                checkCounts(wanted, vectors.next());
            }
        }
    }

    /** Random errors cancel out. Here all errors are maximal and have the same direction. */
    @Test
    void shouldAllowForTheWorstCaseQuantizationError() {
        for (int dimensions : DIMENSIONS) {
            float[] signs = new float[dimensions];
            float[] rounded = new float[dimensions];
            for (int i = 0; i < dimensions; i++) {
                signs[i] = random.nextBoolean() ? 1 : -1;
                rounded[i] = i == 0 ? 127 * signs[i] : random.nextInt(-126, 127) + 0.499f * signs[i];
            }
            checkCounts(signs, rounded);
            checkCounts(rounded, signs);
        }
    }

    @Test
    void shouldSkipNearlyAllOthersAndStartWithTheMostPromising() {
        int count = 1_000;
        float[] wanted = ordinary();
        Row[] rows = new Row[count];
        byte[] numbers = new byte[count * wanted.length];
        for (int i = 0; i < count; i++) {
            float[] vector = ordinary();
            if (i == 700) {
                vector = wanted.clone();
                vector[5] += 1;
            }
            rows[i] = row(vector);
            System.arraycopy(QuantizedVector.of(vector).numbers(), 0, numbers, i * wanted.length, wanted.length);
        }
        for (DistanceFunction function : DistanceFunction.values()) {
            QuantizedPass pass = new QuantizedPass(KERNELS[0], function, wanted);
            pass.scan(rows, numbers, count);

            assertThat(pass.next()).isSameAs(rows[700]);
            pass.limit(new Distance(function, wanted).score(wanted));
            assertThat(pass.next()).as("%s", function).isNull();
        }
    }

    @Test
    void shouldReportWhenQuantizationHidesMostDifferences() {
        float[] wanted = ordinary();
        float[] other = ordinary();
        Distance distance = new Distance(DistanceFunction.COSINE, wanted);
        for (float limit : new float[] {distance.score(wanted), distance.score(other)}) {
            QuantizedPass pass = new QuantizedPass(KERNELS[0], DistanceFunction.COSINE, wanted);
            pass.limit(limit);
            for (int i = 0; i < 1_000; i++) {
                pass.scan(new Row[] {row(other)}, QuantizedVector.of(other).numbers(), 1);
                if (pass.next() != null) {
                    pass.recordFalsePositive();
                }
            }
            assertThat(pass.isIneffective()).isEqualTo(limit == distance.score(other));
        }
    }

    private float[] ordinary() {
        float[] vector = new float[768];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = (float) random.nextGaussian();
        }
        return vector;
    }

    @Test
    void shouldSumProductsOfWholeNumbersExactly() {
        for (int dimensions : DIMENSIONS) {
            for (int most : new int[] {127, 0}) {
                short[] wanted = new short[dimensions];
                byte[] vectors = new byte[3 * dimensions];
                int[] expected = new int[3];
                for (int i = 0; i < vectors.length; i++) {
                    int j = i % dimensions;
                    wanted[j] = i >= dimensions ? wanted[j] : (short) (most > 0 ? most : random.nextInt(-127, 128));
                    // One vector with equal signs, one with opposite signs, and random ones.
                    int sign = i < dimensions ? 1 : -1;
                    vectors[i] = (byte) (most > 0 && i < 2 * dimensions ? sign * most : random.nextInt(-127, 128));
                    expected[i / dimensions] += wanted[j] * vectors[i];
                }
                for (Kernel kernel : KERNELS) {
                    int[] sums = new int[3];
                    kernel.products(wanted, vectors, 3, sums);
                    assertThat(sums).isEqualTo(expected);
                }
            }
        }
    }
}
