package dev.tepui.e2e.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Runs shell commands in the project directory, as a user would type them.
 *
 * @param profile a file that the shell sources first, for example to locate kubectl and select the cluster
 */
public record Terminal(Path profile) {
    /** Longer than any single command waits. */
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    /** Runs a command and returns its output. If the command fails, fails the test with that output. */
    public String run(String command) {
        return run(command, "");
    }

    /** Runs a command with the given standard input. */
    public String run(String command, String input) {
        try {
            Path output = Files.createTempFile("terminal", ".log");
            ProcessBuilder builder = new ProcessBuilder("bash", "-e", "-o", "pipefail", "-c", command)
                    .directory(ProjectFiles.find().root().toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().put("BASH_ENV", profile.toString());
            Process process = builder.start();
            process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().close();
            boolean ended = process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            process.destroyForcibly();
            String reported = Files.readString(output);
            Files.delete(output);
            assertThat(ended).as("ended in time: %s%n%s", command, reported).isTrue();
            assertThat(process.exitValue()).as("%s%n%s", command, reported).isZero();
            return reported;
        } catch (IOException e) {
            throw new UncheckedIOException(command, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while this ran: " + command, e);
        }
    }
}
