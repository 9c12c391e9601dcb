package dev.tepui.storage.group.vector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.tepui.storage.model.index.Distance;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.property.Seed;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class FloatPassTest {
    private static final int COUNT = 40;
    private static final Kernel[] KERNELS = {new SimdKernel(), new ScalarKernel()};

    private final RandomGenerator random = Seed.random(FloatPassTest.class);

    @Test
    void shouldNeverSkipAVectorWithinTheLimit() {
        int[] dimensions = {1, 2, 3, 7, 8, 15, 31, 33, 64, 100, 767, 4_096};
        for (int run = 0; run < 250; run++) {
            int length = dimensions[run % dimensions.length];
            NastyVectors vectors = new NastyVectors(random, length);
            float[] wanted = vectors.next();
            float[][] others = new float[COUNT][];
            float[] all = new float[COUNT * length];
            for (int i = 0; i < COUNT; i++) {
                others[i] = vectors.next();
                System.arraycopy(others[i], 0, all, i * length, length);
            }
            for (DistanceFunction function : DistanceFunction.values()) {
                Distance distance = new Distance(function, wanted);
                float limit = distance.score(others[random.nextInt(COUNT)]);
                for (Kernel kernel : KERNELS) {
                    FloatPass pass = new FloatPass(kernel, function, wanted);
                    pass.limit(limit);
                    float[] sums = new float[COUNT];
                    pass.compare(all, COUNT, sums);
                    checkPassedOver(distance, limit, others, i -> pass.mayQualify(sums[i], Distance.length(others[i])));
                }
            }
        }
    }

    private static void checkPassedOver(Distance distance, float limit, float[][] vectors, IntPredicate mayCount) {
        for (int i = 0; i < COUNT; i++) {
            float score = distance.score(vectors[i]);
            if (!mayCount.test(i) && !distance.isNearer(limit, score)) {
                fail("%s passed over in %d dimensions, limit %s", score, vectors[i].length, limit);
            }
        }
    }

    @Test
    void shouldSkipNearlyAllOthers() {
        for (DistanceFunction function : DistanceFunction.values()) {
            for (Kernel kernel : KERNELS) {
                float[] wanted = ordinary();
                Distance distance = new Distance(function, wanted);
                FloatPass pass = new FloatPass(kernel, function, wanted);
                pass.limit(distance.score(wanted));
                int needless = 0;
                for (int i = 0; i < 1_000; i++) {
                    float[] other = ordinary();
                    float[] sum = new float[1];
                    pass.compare(other, 1, sum);
                    needless += pass.mayQualify(sum[0], Distance.length(other)) ? 1 : 0;
                }
                assertThat(needless).as("%s", function).isLessThan(2);
            }
        }
    }

    private float[] ordinary() {
        float[] vector = new float[768];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = (float) random.nextGaussian();
        }
        return vector;
    }
}
