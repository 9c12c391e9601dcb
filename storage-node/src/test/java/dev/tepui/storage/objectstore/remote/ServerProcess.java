package dev.tepui.storage.objectstore.remote;

import dev.tepui.testing.TestEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** The process of an object store that {@code build/install-clients} has installed. */
public final class ServerProcess implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private final Process process;

    /** The directory gets its log, and is its working and home directory. */
    public ServerProcess(List<String> command, Map<String, String> environment, Path directory) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("server.log").toFile());
        builder.environment().put("HOME", directory.toString());
        builder.environment().putAll(environment);
        process = builder.start();
    }

    /** Returns the path of a program in the cache or on the PATH. Fails the test if it is not installed. */
    public static String installed(String folder, String program) {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        Stream<Path> onPath = Stream.of(System.getenv("PATH").split(":")).map(entry -> Path.of(entry, program));
        return Stream.concat(Stream.of(Path.of(cache, "tepui", folder, "bin", program)), onPath)
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElseThrow(() -> TestEnvironment.notInstalled(program));
    }

    /** Retries a request until the server has started. */
    public void awaitSuccess(ThrowingRunnable request) {
        Awaitility.await("the object store has started")
                .atMost(PATIENCE)
                .failFast(() -> !process.isAlive())
                .ignoreExceptions()
                .untilAsserted(request);
    }

    /** Waits for the process to exit, so that it does not write files while JUnit deletes them. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
