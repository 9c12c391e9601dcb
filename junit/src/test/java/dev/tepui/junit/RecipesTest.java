package dev.tepui.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import dev.tepui.testing.TestEnvironment;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs copies of the projects in examples/testing. */
@SystemTest
class RecipesTest {
    private static final Path EXAMPLES = Path.of("../examples/testing");
    private static final String VERSION = System.getProperty("tepui.version");

    private record Outcome(int code, String output) {}

    @TempDir
    Path work;

    private Path project;

    @BeforeEach
    void installTepui() throws IOException {
        Settings settings = new Settings(name -> Optional.ofNullable(System.getProperty(name)), System.getenv());
        String command = ServerCommand.tepui(settings).stream()
                .map(argument -> "'" + argument.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
        Path script = Files.createDirectory(work.resolve("bin")).resolve("tepui");
        Files.writeString(script, "#!/bin/sh\nexec " + command + " \"$@\"\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        project = Files.createDirectory(work.resolve("project"));
    }

    @Test
    void shouldPassTheVitestExample() throws Exception {
        Path installed = Path.of("target/vitest").toAbsolutePath();
        Path lock = installed.resolve("package-lock.json");
        TestEnvironment.requireInstalled(
                "The current version of Vitest",
                Files.exists(lock) && Files.mismatch(lock, EXAMPLES.resolve("vitest/package-lock.json")) < 0);
        copyExample("vitest");
        Files.createSymbolicLink(project.resolve("node_modules"), installed.resolve("node_modules"));

        assertPasses(run("npm", "test"), "2 passed (2)");
    }

    @Test
    void shouldPassThePytestExample() throws Exception {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        Optional<String> python = Optional.empty();
        for (String candidate : List.of("python3", cache + "/tepui/python/bin/python3")) {
            if (run("env", candidate, "-c", "import boto3, pytest").code() == 0) {
                python = Optional.of(candidate);
            }
        }
        TestEnvironment.requireInstalled("Python with boto3 and pytest", python.isPresent());
        copyExample("pytest");

        assertPasses(run(python.orElseThrow(), "-m", "pytest"), "2 passed");
    }

    /** The example has older versions of Netty, Jackson, the AWS SDK and JUnit, and asserts that it sees only those. */
    @Slow
    @Test
    void shouldPassTheMavenExampleWithItsOwnLibraries() throws Exception {
        copyExample("junit");
        Path repository = publish();

        Outcome outcome = run(
                Path.of("../build/mvn").toAbsolutePath().toString(),
                "test",
                "-Dmaven.repo.local=" + localRepositoryWithoutTepui(),
                "-Dtepui.version=" + VERSION,
                "-Dtepui.repository=" + repository.toUri(),
                "-Dtepui.cache.dir=" + work.resolve("cache"));

        assertPasses(outcome, "Tests run: 11, Failures: 0, Errors: 0, Skipped: 0");
    }

    /** Maven packages this module only after its tests, so this method builds the jar. */
    private Path publish() throws IOException {
        Path repository = work.resolve("published");
        Path parent = Files.createDirectories(repository.resolve("dev/tepui/tepui/" + VERSION));
        Files.copy(Path.of("../pom.xml"), parent.resolve("tepui-" + VERSION + ".pom"));
        Path artifact = Files.createDirectories(repository.resolve("dev/tepui/tepui-junit/" + VERSION))
                .resolve("tepui-junit-" + VERSION);
        Files.copy(Path.of("pom.xml"), Path.of(artifact + ".pom"));
        ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
        assertThat(jar.run(System.out, System.err, "-c0f", artifact + ".jar", "-C", "target/classes", "."))
                .isZero();
        return repository;
    }

    /** Reuses the developer's downloads, but neither reads nor writes Tepui's artifacts there. */
    private Path localRepositoryWithoutTepui() throws IOException {
        Path local = Files.createDirectory(work.resolve("local"));
        for (String group : List.of("com", "io", "org", "software")) {
            Path downloads = Path.of(System.getProperty("user.home"), ".m2/repository", group);
            if (Files.isDirectory(downloads)) {
                Files.createSymbolicLink(local.resolve(group), downloads);
            }
        }
        return local;
    }

    private void copyExample(String name) throws IOException {
        Path example = EXAMPLES.resolve(name);
        Set<String> generated = Set.of("", "node_modules", "target", ".venv");
        try (Stream<Path> files = Files.walk(example)) {
            for (Path file : files.map(example::relativize).toList()) {
                if (!generated.contains(file.getName(0).toString())) {
                    Files.copy(example.resolve(file), project.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    private Outcome run(String... command) throws IOException, InterruptedException {
        Path log = work.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("PATH", work.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        builder.environment().put("NO_COLOR", "1");
        Process process = builder.start();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        return new Outcome(process.waitFor(), Files.readString(log));
    }

    private static void assertPasses(Outcome outcome, String summary) {
        assertThat(outcome.code()).as(outcome.output()).isZero();
        assertThat(outcome.output()).contains(summary);
    }
}
