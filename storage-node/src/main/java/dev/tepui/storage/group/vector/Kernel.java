package dev.tepui.storage.group.vector;

/**
 * Compares one query vector with a batch of vectors. Floats are summed in a machine-dependent order, which is fast but
 * has the rounding error that {@link #roundings} bounds. Pure.
 */
interface Kernel {
    /**
     * Computes the dot product with each vector.
     *
     * @param vectors contiguous vectors, each as long as {@code wanted}
     * @param count the number of vectors
     * @param sums receives one result per vector
     */
    void products(float[] wanted, float[] vectors, int count, float[] sums);

    /** Computes the sum of squared differences from each vector. The parameters are those of {@code products}. */
    void squares(float[] wanted, float[] vectors, int count, float[] sums);

    /**
     * Computes the exact dot product with each vector of integers from −127 to 127.
     *
     * @param vectors contiguous vectors, each as long as {@code wanted}, which has at most 4,096 elements
     * @param count the number of vectors
     * @param sums receives one result per vector
     */
    void products(short[] wanted, byte[] vectors, int count, int[] sums);

    /** The maximum number of roundings that one dimension's contribution to a sum undergoes. */
    int roundings(int dimensions);

    /** Returns the fastest kernel for this CPU and JVM. */
    static Kernel fastest() {
        return VectorCapabilities.ofThisJvm().hasFastVectors() && VectorModule.tryLoad()
                ? new SimdKernel()
                : new ScalarKernel();
    }
}
