package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member is killed twice during the same part of an import, as it would be by a file that exhausts its memory. */
@SystemTest
@IntegrationTest
class JobCrashProcessTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    /** Rows per file. The import takes far longer than the test needs to notice that it runs. */
    private static final int ROWS = 500_000;

    @TempDir
    Path root;

    @Test
    void shouldFailTheJobInsteadOfRunningItAgain() throws Exception {
        Path objects = root.resolve("objects");
        // Files are assigned to parts by the hash of their name. Ten consecutive names reach every part.
        for (int file = 0; file < 10; file++) {
            writeRows(Files.createDirectories(objects.resolve("files")).resolve("rows-" + file));
        }
        try (NodeProcess node = new NodeProcess(root, "a-0", new LoopbackNetwork().address(1))
                .with("TEPUI_OBJECT_STORE", "file://" + objects)
                .start()) {
            node.awaitNewestVersion();
            JsonObject ask = JsonObject.of(
                    "ImportArn",
                    node.api(
                                    "ImportTable",
                                    JsonObject.of(
                                            "InputFormat", "CSV",
                                            "S3BucketSource", JsonObject.of("S3Bucket", "files"),
                                            "TableCreationParameters", NodeProcessTest.table("rows")))
                            .getJsonObject("ImportTableDescription")
                            .getString("ImportArn"));

            Set<String> earlier = new HashSet<>();
            for (int crash = 0; crash < 2; crash++) {
                await().atMost(PATIENCE)
                        .until(() -> attempts(node).stream()
                                .anyMatch(name -> name.contains("_0_") && !earlier.contains(name)));
                node.kill();
                earlier.addAll(attempts(node));
                node.start();
                await().atMost(PATIENCE).until(node::isReady);
            }

            JsonObject ended = await().atMost(PATIENCE)
                    .until(
                            () -> node.api("DescribeImport", ask).getJsonObject("ImportTableDescription"),
                            description ->
                                    !description.getString("ImportStatus").equals("IN_PROGRESS"));
            assertThat(ended.getString("ImportStatus")).isEqualTo("FAILED");
            assertThat(ended.getString("FailureCode")).isEqualTo("MemberCrashed");
        }
    }

    private static List<String> attempts(NodeProcess node) {
        return List.of(Objects.requireNonNullElse(
                node.data().resolve("attempts").toFile().list(), new String[0]));
    }

    private static void writeRows(Path file) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("id\n");
            for (int row = 0; row < ROWS; row++) {
                out.write(row + "\n");
            }
        }
    }
}
