package dev.tepui.crd.chart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.TestEnvironment;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Runs Prometheus' promtool, which checks rules and runs their unit tests. */
final class Promtool {
    private Promtool() {}

    /** Asserts that promtool succeeds. */
    static void run(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList();
        Process process;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException notInstalled) {
            throw TestEnvironment.notInstalled("promtool");
        }
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor())
                .as(String.join(" ", command) + "\n" + output)
                .isZero();
    }
}
