package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Issuer;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.AccessSettings.StaticKey;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@IntegrationTest
class AccessFileTest {
    /** The operator's tests write this file. */
    private static final Path GOLDEN = Path.of("src/test/resources/golden/access/access.json");

    private static final long POLL_MILLIS = 1_000;

    @TempDir
    Path directory;

    private final VirtualTime time = new VirtualTime();
    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(directory.resolve("access.json"), Files.readString(GOLDEN));
    }

    @Test
    void shouldReadWhatTheOperatorWrites() {
        AccessSettings settings = new AccessFile(file).get();

        assertThat(settings.mode()).isEqualTo(Mode.REQUIRED);
        assertThat(settings.keys())
                .containsExactly(
                        new StaticKey("AKIA1", "s1", "shop", "orders"),
                        new StaticKey("AKIA2", "s2", null, null),
                        new StaticKey(new Account("111111111111"), "AKIA3", "s3", null, null));
        assertThat(settings.sessionKeys())
                .extracting(AccessSettings.SessionKey::number)
                .containsExactly(2, 1);
        assertThat(settings.sessionKeys().getFirst().key()).hasSize(32).containsOnly(2);
        assertThat(settings.issuers())
                .containsExactly(
                        new Issuer("https://kubernetes", "tepui.dev/default.shop", "{\"keys\":[]}"),
                        new Issuer("https://kubernetes", "tepui.dev", "{\"keys\":[]}"));
    }

    @Test
    void shouldDisableAccessControlWithoutAFile() {
        AccessFile none = new AccessFile(null);
        none.watch(time);

        assertThat(none.get()).isEqualTo(AccessSettings.OPEN);
    }

    /** A mounted Secret changes while the node runs, and is briefly absent. */
    @Test
    void shouldReloadTheFileAndKeepTheLastValidSettings() throws IOException {
        AccessFile settings = new AccessFile(file);
        settings.watch(time);

        Files.writeString(file, "{\"authentication\": \"Observe\"}");
        time.pass(POLL_MILLIS);
        assertThat(settings.get().mode()).isEqualTo(Mode.OBSERVE);

        Files.writeString(file, "{\"authentication\": \"Obsrve\"}");
        time.pass(POLL_MILLIS);
        assertThat(settings.get().mode()).isEqualTo(Mode.OBSERVE);

        Files.delete(file);
        time.pass(POLL_MILLIS);
        assertThat(settings.get().mode()).isEqualTo(Mode.OBSERVE);

        write();
        time.pass(POLL_MILLIS);
        assertThat(settings.get().mode()).isEqualTo(Mode.REQUIRED);
    }

    /** A typo must not leave the pool open. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "s3cret",
                "{}",
                "{\"authentication\": \"s3cret\"}",
                "{\"authentication\": \"None\", \"keys\": [null]}",
                "{\"authentication\": \"None\", \"keys\": [\"s3cret\"]}",
                "{\"authentication\": \"None\", \"keys\": [{\"secret\": \"s3cret\"}]}",
                "{\"authentication\": \"None\", \"keys\": [{\"id\": \"a\", \"secret\": \"b\", \"namespace\": \"c\"}]}",
                "{\"authentication\": \"None\", \"sessionKeys\": [{\"number\": 1}]}",
                "{\"authentication\": \"None\", \"sessionKeys\": [{\"number\": 1, \"key\": \"s3cret \"}]}",
                "{\"authentication\": \"None\", \"issuers\": [{\"issuer\": \"a\", \"audience\": \"b\"}]}"
            })
    void shouldNotStartWithInvalidSettings(String text) throws IOException {
        Files.writeString(file, text);

        assertThatThrownBy(() -> new AccessFile(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("TEPUI_ACCESS_FILE: " + directory)
                .hasNoCause()
                .message()
                .doesNotContain("s3cret");
    }

    @Test
    void shouldNotStartWithoutItsFile() {
        assertThatThrownBy(() -> new AccessFile(directory.resolve("none")))
                .hasMessageStartingWith("TEPUI_ACCESS_FILE: " + directory)
                .hasMessageEndingWith("the file none is missing");
    }
}
