package dev.tepui.e2e.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.SearchPath;
import dev.tepui.testing.TestEnvironment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An installed command-line tool that a test runs as a user would.
 *
 * @param name the name of the binary on the PATH
 * @param environment variables added to those of this process
 * @param directory the working directory
 */
public record ExternalCommand(String name, Map<String, String> environment, Path directory) {

    /** The exit code of a command and its combined standard output and error. */
    public record Output(int code, String text) {
        /** Asserts that the command succeeded. */
        public Output ok() {
            assertThat(code).as(text).isZero();
            return this;
        }

        /** Asserts that the command failed. */
        public Output failed() {
            assertThat(code).as(text).isNotZero();
            return this;
        }

        /** Asserts that the output contains all these texts. */
        public Output shows(String... texts) {
            assertThat(text).contains(texts);
            return this;
        }
    }

    /** Whether the binary is on the PATH. */
    public static boolean isInstalled(String name) {
        return SearchPath.find(name).isPresent();
    }

    /** Fails the test if a tool is not installed. */
    public static void require(String what, boolean isThere) {
        Prerequisites.requireSystemRun();
        TestEnvironment.requireInstalled(what, isThere);
    }

    /** The command, not started yet. */
    public ProcessBuilder command(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(name));
        command.addAll(arguments);
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        return builder;
    }

    /** Runs the command and waits until it exits. */
    public Output run(List<String> arguments) {
        try {
            Process process = command(arguments).start();
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Output(process.waitFor(), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + name + " ran", e);
        }
    }
}
