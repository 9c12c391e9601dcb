package dev.tepui.storage.pool.damage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.pool.membership.NodeDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuarantineTest {

    @TempDir
    Path root;

    private long nowMillis;
    private Damage damage;

    @BeforeEach
    void writeAStore() throws IOException {
        restart();
        Path file =
                Files.writeString(Files.createDirectory(root.resolve("store")).resolve("items"), "data");
        Files.writeString(Files.createDirectory(root.resolve("keys")).resolve("items-1"), "key");
        damage = new Damage(Damage.Extent.STORE, Damage.Finder.SCRUB, file);
    }

    @Test
    void shouldLeaveAStoreWhoseOtherCopiesAreNotVerified() {
        restart().report(damage, "a wrong checksum");

        assertThat(restart().present()).containsExactly(damage);
        assertThat(damage.file()).exists();
    }

    @ParameterizedTest
    @CsvSource({"5000, false", "3600000, true"})
    void shouldDeleteAStoreOnlySoonAfterTheVerification(long restartMillis, boolean isKept) {
        Incidents incidents = restart();
        incidents.report(damage, "a wrong checksum");
        incidents.advance(Incident::isPresent, Incident.Stage.REPLACEABLE);
        nowMillis += restartMillis;

        restart();

        assertThat(root.resolve("store")).isEmptyDirectory();
        assertThat(Files.exists(root.resolve("damaged/1/store/items"))).isEqualTo(isKept);
    }

    @Test
    void shouldKeepAnUnusableStoreWithItsKeys() {
        restart().reportFailedStart(new DamageException(damage, "cannot open the database", null));

        assertThat(restart().in(Incident.Stage.SET_ASIDE)).hasSize(1);
        assertThat(root.resolve("damaged/1/store/items")).hasContent("data");
        assertThat(root.resolve("damaged/1/keys/items-1")).hasContent("key");
    }

    @Test
    void shouldSetEverythingAsideWithoutTheRecordOfTheMember() throws IOException {
        Files.delete(root.resolve("node"));

        assertThat(restart().in(Incident.Stage.SET_ASIDE)).hasSize(1);
        assertThat(root.resolve("store")).doesNotExist();
        assertThat(root.resolve("damaged/1/store/items")).hasContent("data");
    }

    private Incidents restart() {
        Incidents incidents = new Incidents(root, () -> nowMillis, true);
        NodeDirectory.open(root, "pool", "member", incidents).close();
        return incidents;
    }
}
