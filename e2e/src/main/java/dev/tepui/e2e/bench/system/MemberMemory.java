package dev.tepui.e2e.bench.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The memory budget of each member of a pool that stores many vectors.
 *
 * @param bytes the total per member
 */
public record MemberMemory(long bytes) {
    private static final long GIB = 1L << 30;

    /**
     * A vector takes 4,700 bytes in an HNSW index. Vectors may use 60 percent of the memory, and HNSW indexes are built
     * within four fifths of that.
     */
    private static final long BYTES_PER_VECTOR = 9_000;

    /** The maximum share that an administrator can assign to vectors. */
    private static final String VECTOR_PERCENT = "60";

    /** Returns a pod's memory plus enough for the given number of 768-dimensional vectors. */
    public static MemberMemory of(long vectors) {
        return new MemberMemory(GIB + vectors * BYTES_PER_VECTOR);
    }

    /** Whether the machine has enough memory for the given number of members. */
    public boolean fits(int members) {
        return members * bytes <= available();
    }

    /** Describes the required and the available memory. */
    public String comparedWithMachine(int members) {
        return "%d GiB needed, %d free".formatted(Math.ceilDiv(members * bytes, GIB), available() / GIB);
    }

    /** Returns the memory that Linux has available for new processes. */
    private static long available() {
        try {
            return Files.readAllLines(Path.of("/proc/meminfo")).stream()
                    .filter(line -> line.startsWith("MemAvailable:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) << 10)
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A quarter is for the heap, as in a pod. */
    List<String> jvmOptions() {
        return List.of("-Xmx" + bytes / 4);
    }

    Map<String, String> environment() {
        return Map.of("TEPUI_MEMORY_BYTES", Long.toString(bytes), "TEPUI_VECTOR_MEMORY_PERCENT", VECTOR_PERCENT);
    }
}
