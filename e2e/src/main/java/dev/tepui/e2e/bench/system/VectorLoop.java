package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.bench.load.Embeddings;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The baseline cost of a vector search: a plain loop over all vectors, in one thread of a separate process.
 *
 * @param cpuMicros the CPU time per search, by number of vectors
 */
public record VectorLoop(Map<Long, Double> cpuMicros) {
    private static final String MAIN = "dev.tepui.e2e.bench.system.FloatLoop";
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Pattern RESULT = Pattern.compile("loop ([0-9]+) ([0-9.]+)");

    /** Heap in addition to the vectors. */
    private static final long HEAP_BYTES = 256L << 20;

    /** Measures each vector count for the given duration. The process has exited when this returns. */
    static VectorLoop measure(ProjectFiles project, Path work, List<Long> vectors, Duration measured)
            throws IOException {
        Path log = work.resolve("vector-loop.log");
        long heap = vectors.getLast() * Embeddings.DIMENSIONS * Float.BYTES + HEAP_BYTES;
        List<String> arguments = new ArrayList<>(List.of(
                "--add-modules=jdk.incubator.vector",
                "-XX:+UseSerialGC",
                "-Xmn64m",
                "-Xmx" + heap,
                "-cp",
                project.root().resolve("e2e/target/classes").toString(),
                MAIN,
                Long.toString(measured.toMillis())));
        vectors.forEach(count -> arguments.add(count.toString()));
        ChildProcess process = ChildProcess.startJava(arguments, Map.of(), work, log);
        if (!process.awaitExit(PATIENCE)) {
            process.kill();
        }
        Map<Long, Double> results = RESULT.matcher(Files.readString(log))
                .results()
                .collect(Collectors.toMap(
                        result -> Long.valueOf(result.group(1)), result -> Double.valueOf(result.group(2))));
        if (results.size() < vectors.size()) {
            throw new IOException("the baseline loop over the vectors failed; see " + log);
        }
        return new VectorLoop(results);
    }
}
