package dev.tepui.e2e.bench.system;

import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The baseline performance of Raft replication alone: 1 KiB entries in the logs of three members, with as many groups
 * as a new pool, no API and no state machine. It is a lower bound for the cost of a write on three members.
 *
 * @param cpuMicros the CPU time per entry, summed over all members
 */
public record RaftBaseline(double perSecond, double cpuMicros, double p99Millis) {
    public static final String NAME = "raw JRaft, three members";

    private static final String MAIN = "dev.tepui.storage.group.consensus.raft.RaftGroupsBenchmark";
    private static final String GROUPS = "3";
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern RESULT = Pattern.compile("floor ([0-9.]+) ([0-9.]+) ([0-9.]+)");

    /** Runs the baseline in three processes, each with the given JVM options. They have exited when this returns. */
    static RaftBaseline measure(
            ProjectFiles project, Path work, Duration warmUp, Duration measured, List<String> jvmOptions)
            throws IOException {
        Path log = work.resolve("raft-floor.log");
        String classpath = project.storageNodeTestClassPath();
        List<String> arguments = new ArrayList<>(List.of("-cp", classpath, MAIN, "floor", GROUPS));
        arguments.add(seconds(warmUp));
        arguments.add(seconds(measured));
        ChildProcess process =
                ChildProcess.startJava(arguments, Map.of("JDK_JAVA_OPTIONS", String.join(" ", jvmOptions)), work, log);
        if (!process.awaitExit(PATIENCE)) {
            process.kill();
        }
        String output = Files.readString(log);
        MatchResult result = RESULT.matcher(output)
                .results()
                .findFirst()
                .orElseThrow(() -> new IOException(NAME + " reported no result. Its output:\n" + output));
        return new RaftBaseline(number(result, 1), number(result, 2), number(result, 3));
    }

    private static String seconds(Duration duration) {
        return Long.toString(Math.max(1, duration.toSeconds()));
    }

    private static double number(MatchResult result, int group) {
        return Double.parseDouble(result.group(group));
    }
}
