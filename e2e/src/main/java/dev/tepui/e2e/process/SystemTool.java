package dev.tepui.e2e.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs short-lived operating system commands. */
public final class SystemTool {
    private SystemTool() {}

    /** Like {@link #runWithInput}, but without input. */
    public static void run(String... command) {
        runWithInput("", command);
    }

    /**
     * Runs a command, blocks until it exits, and returns its output.
     *
     * @param input the standard input; it must be small, because it is written before any output is read
     * @param command the binary and its arguments
     * @throws MissingPrerequisiteException if the binary is missing or exits with a non-zero code
     */
    public static String runWithInput(String input, String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new MissingPrerequisiteException(String.join(" ", List.of(command)) + ": " + output.strip());
            }
            return output;
        } catch (IOException e) {
            throw new MissingToolException("cannot run " + command[0] + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + command[0] + " ran", e);
        }
    }
}
