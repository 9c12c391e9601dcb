package dev.tepui.e2e.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What each member of a pool may take that has many vectors.
 *
 * @param bytes in all
 */
record MemberMemory(long bytes) {
    private static final long GIB = 1L << 30;

    /** One takes 4,700 in a graph. Vectors can have 60 percent, and get graphs within four fifths of that. */
    private static final long BYTES_PER_VECTOR = 9_000;

    /** The most that an administrator can give to vectors. */
    private static final String VECTOR_PERCENT = "60";

    /** What a pod has, and enough for so many vectors of 768 dimensions. */
    static MemberMemory of(long vectors) {
        return new MemberMemory(GIB + vectors * BYTES_PER_VECTOR);
    }

    /** Whether the machine has as much for so many members. */
    boolean fits(int members) {
        return members * bytes <= available();
    }

    /** The same in words. */
    String comparedWithMachine(int members) {
        return "%d GiB needed, %d free".formatted(Math.ceilDiv(members * bytes, GIB), available() / GIB);
    }

    /** What Linux would give to new processes. */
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
