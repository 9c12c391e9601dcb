package dev.tepui.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code make up} and {@code make down}: a ready table, an environment file to source, and no leftover process.
 */
@Timeout(1200)
class UpAndDownTest {

    private static final ProjectFiles PROJECT = ProjectFiles.find();

    @TempDir
    private Path home;

    @AfterEach
    void leaveNothing() throws Exception {
        run("down");
        family().forEach(ProcessHandle::destroyForcibly);
    }

    @SystemTest
    @Test
    void shouldEndWithAReadyTableAndLeaveNoProcessBehind() throws Exception {
        Result up = run("up");
        assertThat(up.exitCode()).as(up.output()).isZero();
        assertThat(up.output()).contains("DynamoDB endpoint: http://127.", "kubectl get", "put-item", "get-item");
        assertThat(Files.readString(home.resolve("env")))
                .contains("KUBECONFIG=", "AWS_ENDPOINT_URL_DYNAMODB=", "AWS_REGION=", "AWS_ACCESS_KEY_ID='AKIA");
        assertThat(family()).hasSizeGreaterThan(4);

        Result again = run("up");
        assertThat(again.exitCode()).as(again.output()).isZero();
        assertThat(again.output()).contains("already running");

        Result down = run("down");
        assertThat(down.exitCode()).as(down.output()).isZero();
        assertThat(family()).isEmpty();
    }

    @SystemTest
    @Slow
    @Test
    void shouldReplicateWritesToTheOtherRegion() throws Exception {
        ExternalCommand.require("the AWS CLI", ExternalCommand.isInstalled("aws"));
        Result up = run("up-regions");
        assertThat(up.exitCode()).as(up.output()).isZero();

        String reported = up.output().replaceAll("(?s).*later:\n(.*)\nmake down.*", "$1");
        ExternalCommand shell = new ExternalCommand("bash", Map.of(), home);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> shell.run(List.of("-c", reported)).ok().shows("writtenIn", "us-east-1"));
        String environment =
                home.resolve(RegionsCommand.OTHER_REGION).resolve("env").toString();
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> shell.run(List.of(
                                "-c",
                                "source " + environment
                                        + " && aws dynamodb create-backup --table-name carts"
                                        + " --backup-name second-region"))
                        .ok()
                        .shows("BackupArn"));

        assertThat(run("down").exitCode()).isZero();
        assertThat(family()).isEmpty();
    }

    @SystemTest
    @Test
    void shouldLeaveNoProcessBehindWhenInterruptedWhileStarting() throws Exception {
        Path output = home.resolve("output");
        Process up = start("up", output);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> Files.readString(output).contains("Starting controllers"));

        new ProcessBuilder("sh", "-c", "kill -INT " + up.pid()).start().waitFor();

        assertThat(up.waitFor(2, TimeUnit.MINUTES)).isTrue();
        assertThat(up.exitValue()).isNotZero();
        await().atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(family()).isEmpty());
    }

    @Test
    void shouldReportThatNoClusterIsRunning() throws Exception {
        Result down = run("down");
        assertThat(down.exitCode()).isZero();
        assertThat(down.output()).contains("No local cluster is running");
    }

    /** Exit code and everything printed. */
    private record Result(int exitCode, String output) {}

    private Result run(String command) throws IOException, InterruptedException {
        Path output = home.resolve("output");
        Process process = start(command, output);
        if (!process.waitFor(8, TimeUnit.MINUTES)) {
            process.destroyForcibly();
        }
        return new Result(process.waitFor(), Files.readString(output));
    }

    private Process start(String command, Path output) throws IOException {
        // Tests that were started in the background may ignore the signal of Ctrl-C, and children inherit that.
        List<String> line = new ArrayList<>(List.of("env", "--default-signal=INT"));
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        line.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        line.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName(), command));
        ProcessBuilder builder = new ProcessBuilder(line)
                .directory(PROJECT.root().toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("TEPUI_LOCAL_DIR", home.toString());
        return builder.start();
    }

    /** Finds this cluster's processes: the background process by its environment, the others by their arguments. */
    private List<ProcessHandle> family() {
        return ProcessHandle.allProcesses()
                .filter(process -> contains(process, "cmdline") || contains(process, "environ"))
                .toList();
    }

    private boolean contains(ProcessHandle process, String file) {
        try {
            return process.isAlive()
                    && Files.readString(
                                    Path.of("/proc", Long.toString(process.pid()), file), StandardCharsets.ISO_8859_1)
                            .contains(home.toString());
        } catch (IOException e) {
            return false;
        }
    }
}
