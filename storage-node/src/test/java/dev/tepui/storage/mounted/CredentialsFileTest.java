package dev.tepui.storage.mounted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.node.Configuration;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@IntegrationTest
class CredentialsFileTest {
    /** The operator's tests compare their output with this file. */
    private static final Path GOLDEN = Path.of("src/test/resources/golden/access/credentials.json");

    private static final long POLL_MILLIS = 1_000;

    @TempDir
    Path directory;

    private final VirtualTime time = new VirtualTime();

    @Test
    void shouldReadWhatTheOperatorWritesNextToTheAccessFile() {
        Configuration configuration = Configuration.from(
                Map.of("TEPUI_ACCESS_FILE", GOLDEN.resolveSibling("access.json").toString()));

        ExternalCredentials credentials = CredentialsFile.watch(configuration.credentialsFile(), time);

        assertThat(credentials.find("hook")).isEqualTo(Map.of("token", "t0k3n\n"));
        assertThat(credentials.find("dead-letters")).isEqualTo(Map.of("header.X-Key", "ключ"));
        assertThat(credentials.find("other")).isNull();
    }

    @Test
    void shouldFollowCreationRotationAndDeletionButNotAnInvalidFile() throws IOException {
        Path file = directory.resolve("credentials.json");
        ExternalCredentials credentials = CredentialsFile.watch(file, time);
        assertThat(credentials.find("hook")).isNull();

        for (String token : List.of("first", "second")) {
            Files.writeString(file, "{\"secrets\": {\"hook\": {\"token\": \"" + token + "\"}}}");
            time.pass(POLL_MILLIS);
            assertThat(credentials.find("hook")).isEqualTo(Map.of("token", token));
        }

        Files.writeString(file, "{\"secrets\": ");
        time.pass(2 * POLL_MILLIS);
        assertThat(credentials.find("hook")).isEqualTo(Map.of("token", "second"));

        Files.delete(file);
        time.pass(POLL_MILLIS);
        assertThat(credentials.find("hook")).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "hunter2",
                "[\"hunter2\"]",
                "{\"hook\": {\"token\": \"hunter2\"}}",
                "{\"secrets\": {\"hook\": \"hunter2\"}}",
                "{\"secrets\": {\"hook\": {\"token\": null}}}",
                "{\"secrets\": {\"hook\": {\"token\": [\"hunter2\"]}}}"
            })
    void shouldRejectAnInvalidFileWithoutQuotingIt(String content) throws IOException {
        Path file = Files.writeString(directory.resolve("credentials.json"), content);

        assertThatThrownBy(() -> CredentialsFile.watch(file, time))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("must have the form")
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }
}
