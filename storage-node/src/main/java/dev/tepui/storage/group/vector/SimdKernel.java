package dev.tepui.storage.group.vector;

import jdk.incubator.vector.ByteVector;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.ShortVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorShape;
import jdk.incubator.vector.VectorSpecies;

/**
 * The {@link Kernel} that uses the CPU's SIMD instructions through the Vector API. It requires the module
 * {@code jdk.incubator.vector}, which {@link Kernel#fastest} loads first.
 */
final class SimdKernel implements Kernel {
    private static final VectorSpecies<Float> SPECIES = FloatVector.SPECIES_PREFERRED;
    private static final int LANES = SPECIES.length();

    /** Each step fills four independent accumulators. */
    private static final int STEP = 4 * LANES;

    private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;
    private static final VectorSpecies<Short> SHORTS = ShortVector.SPECIES_PREFERRED;
    private static final int SHORT_LANES = SHORTS.length();

    /** A byte species with as many lanes as the short species. */
    private static final VectorSpecies<Byte> BYTES =
            VectorSpecies.of(byte.class, VectorShape.forBitSize(SHORTS.vectorBitSize() / 2));

    @Override
    public void products(float[] wanted, float[] vectors, int count, float[] sums) {
        for (int i = 0; i < count; i++) {
            sums[i] = product(wanted, vectors, i * wanted.length);
        }
    }

    private static float product(float[] wanted, float[] vectors, int from) {
        FloatVector first = FloatVector.zero(SPECIES);
        FloatVector second = first;
        FloatVector third = first;
        FloatVector fourth = first;
        int i = 0;
        for (; i <= wanted.length - STEP; i += STEP) {
            first = first.add(product(wanted, i, vectors, from + i));
            second = second.add(product(wanted, i + LANES, vectors, from + i + LANES));
            third = third.add(product(wanted, i + 2 * LANES, vectors, from + i + 2 * LANES));
            fourth = fourth.add(product(wanted, i + 3 * LANES, vectors, from + i + 3 * LANES));
        }
        for (; i <= wanted.length - LANES; i += LANES) {
            first = first.add(product(wanted, i, vectors, from + i));
        }
        float sum = sum(first, second, third, fourth);
        for (; i < wanted.length; i++) {
            sum += wanted[i] * vectors[from + i];
        }
        return sum;
    }

    private static FloatVector product(float[] wanted, int i, float[] vectors, int j) {
        return FloatVector.fromArray(SPECIES, wanted, i).mul(FloatVector.fromArray(SPECIES, vectors, j));
    }

    private static float sum(FloatVector first, FloatVector second, FloatVector third, FloatVector fourth) {
        return first.add(second).add(third.add(fourth)).reduceLanes(VectorOperators.ADD);
    }

    @Override
    public void squares(float[] wanted, float[] vectors, int count, float[] sums) {
        for (int i = 0; i < count; i++) {
            sums[i] = square(wanted, vectors, i * wanted.length);
        }
    }

    private static float square(float[] wanted, float[] vectors, int from) {
        FloatVector first = FloatVector.zero(SPECIES);
        FloatVector second = first;
        FloatVector third = first;
        FloatVector fourth = first;
        int i = 0;
        for (; i <= wanted.length - STEP; i += STEP) {
            first = first.add(square(wanted, i, vectors, from + i));
            second = second.add(square(wanted, i + LANES, vectors, from + i + LANES));
            third = third.add(square(wanted, i + 2 * LANES, vectors, from + i + 2 * LANES));
            fourth = fourth.add(square(wanted, i + 3 * LANES, vectors, from + i + 3 * LANES));
        }
        for (; i <= wanted.length - LANES; i += LANES) {
            first = first.add(square(wanted, i, vectors, from + i));
        }
        float sum = sum(first, second, third, fourth);
        for (; i < wanted.length; i++) {
            float difference = wanted[i] - vectors[from + i];
            sum += difference * difference;
        }
        return sum;
    }

    private static FloatVector square(float[] wanted, int i, float[] vectors, int j) {
        FloatVector difference =
                FloatVector.fromArray(SPECIES, wanted, i).sub(FloatVector.fromArray(SPECIES, vectors, j));
        return difference.mul(difference);
    }

    @Override
    public void products(short[] wanted, byte[] vectors, int count, int[] sums) {
        for (int i = 0; i < count; i++) {
            sums[i] = product(wanted, vectors, i * wanted.length);
        }
    }

    /** Two products fit into a short together, since 2 · 127 · 127 is less than 2¹⁵; their sums need an int. */
    private static int product(short[] wanted, byte[] vectors, int from) {
        IntVector even = IntVector.zero(INTS);
        IntVector odd = even;
        int i = 0;
        for (; i <= wanted.length - 2 * SHORT_LANES; i += 2 * SHORT_LANES) {
            IntVector pairs = product(wanted, i, vectors, from + i)
                    .add(product(wanted, i + SHORT_LANES, vectors, from + i + SHORT_LANES))
                    .reinterpretAsInts();
            odd = odd.add(pairs.lanewise(VectorOperators.ASHR, Short.SIZE));
            even = even.add(
                    pairs.lanewise(VectorOperators.LSHL, Short.SIZE).lanewise(VectorOperators.ASHR, Short.SIZE));
        }
        int sum = even.add(odd).reduceLanes(VectorOperators.ADD);
        for (; i < wanted.length; i++) {
            sum += wanted[i] * vectors[from + i];
        }
        return sum;
    }

    private static ShortVector product(short[] wanted, int i, byte[] vectors, int j) {
        ShortVector numbers =
                (ShortVector) ByteVector.fromArray(BYTES, vectors, j).convertShape(VectorOperators.B2S, SHORTS, 0);
        return numbers.mul(ShortVector.fromArray(SHORTS, wanted, i));
    }

    /**
     * Counts the difference (twice, as a factor) and the square; the additions within a lane; two additions of partial
     * sums; the reduction of the lanes, in any order; and the remainder, which is shorter than the lane count.
     */
    @Override
    public int roundings(int dimensions) {
        return 3 + dimensions / STEP + 3 + 2 + LANES + LANES;
    }
}
