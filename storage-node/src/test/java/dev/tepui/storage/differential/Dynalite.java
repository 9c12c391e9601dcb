package dev.tepui.storage.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.TestEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** An in-memory dynalite server, an open-source implementation of DynamoDB's API, in a Node.js process. */
final class Dynalite implements AutoCloseable {
    private static final Path SOURCE = Path.of("src/test/dynalite");
    private static final Path INSTALLED = Path.of("target/dynalite");
    private static final String LOCK_FILE = "package-lock.json";

    /** Prints the port, and exits when the JVM closes the pipe or dies. */
    private static final String SCRIPT = """
            const server = require('dynalite')({ createTableMs: 0 });
            server.keepAliveTimeout = 0;
            server.listen(0, '127.0.0.1', () => console.log(String(server.address().port)));
            process.stdin.on('end', () => process.exit()).resume();
            """;

    private final Process process;
    private final int port;

    private Dynalite(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Starts a server. */
    static Dynalite start() throws IOException {
        TestEnvironment.requireInstalled("dynalite", isInstalled());
        Path log = INSTALLED.resolve("errors.log");
        Process process = new ProcessBuilder("node", "--eval", SCRIPT)
                .directory(INSTALLED.toFile())
                .redirectError(log.toFile())
                .start();
        String port = process.inputReader().readLine();
        assertThat(port).as("the port of dynalite; see %s", log).isNotNull();
        return new Dynalite(process, Integer.parseInt(port));
    }

    private static boolean isInstalled() throws IOException {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "node")))
                && Files.isDirectory(INSTALLED.resolve("node_modules"))
                && Files.mismatch(SOURCE.resolve(LOCK_FILE), INSTALLED.resolve(LOCK_FILE)) < 0;
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
