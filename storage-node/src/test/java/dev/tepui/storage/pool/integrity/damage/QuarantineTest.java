package dev.tepui.storage.pool.integrity.damage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@IntegrationTest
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
        incidents.advance(Incident::isPresent, RepairTransition.STORE_COPIES_VERIFIED);
        nowMillis += restartMillis;

        restart();

        assertThat(root.resolve("store")).isEmptyDirectory();
        assertThat(Files.exists(root.resolve("damaged/unreadable/store/items"))).isEqualTo(isKept);
        assertThat(Files.exists(root.resolve("damaged"))).isEqualTo(isKept);
    }

    @Test
    void shouldKeepAnUnusableStoreWithItsKeys() {
        assertThat(failToStart(damage).in(Incident.Stage.SET_ASIDE)).hasSize(1);

        assertThat(root.resolve("damaged/1/store/items")).hasContent("data");
        assertThat(root.resolve("damaged/1/keys/items-1")).hasContent("key");
        assertThat(restart().in(Incident.Stage.SET_ASIDE)).hasSize(1);
    }

    @Test
    void shouldNotForgetFilesThatWereSetAsideWithTheIncidents() throws IOException {
        failToStart(damage);
        Files.delete(root.resolve("damage"));

        assertThat(restart().in(Incident.Stage.SET_ASIDE)).hasSize(1);
    }

    @Test
    void shouldRetryABriefReadErrorWithoutRecordingIt() {
        Incidents incidents = restart();
        FailedStarts starts = new FailedStarts(incidents);

        for (nowMillis = 0; nowMillis < Incident.PERSISTENT_MILLIS; nowMillis += 1_000) {
            assertThat(starts.tryRecover(failure(unreadable()), nowMillis)).isTrue();
            attempt(incidents);
        }

        assertThat(incidents.all()).isEmpty();
        assertThat(root.resolve("damaged")).doesNotExist();
    }

    @Test
    void shouldBringAnUnreadableStoreBackWithItsKeys() throws IOException {
        Quarantine quarantine = new Quarantine(failToStart(unreadable()));
        assertThat(root.resolve("store")).isEmptyDirectory();
        assertThat(quarantine.isReadableAgain()).isTrue();
        Files.writeString(root.resolve("store/interim"), "data");
        Files.delete(root.resolve("keys/items-1"));

        Incidents incidents = restart();

        assertThat(root.resolve("store").toFile().list()).containsExactly("items");
        assertThat(root.resolve("keys/items-1")).hasContent("key");
        assertThat(root.resolve("damaged")).doesNotExist();
        assertThat(incidents.in(Incident.Stage.CONFIRMED))
                .as("until the recheck")
                .hasSize(1);
    }

    @Test
    void shouldBringAnUnreadableStoreBackWithoutTheIncidents() throws IOException {
        failToStart(unreadable());
        Files.delete(root.resolve("damage"));

        restart();

        assertThat(damage.file()).hasContent("data");
    }

    @Test
    void shouldKeepTheFirstStoreWhenTheInterimOneIsUnreadableToo() {
        Incidents incidents = restart();
        FailedStarts starts = new FailedStarts(incidents);

        for (nowMillis = 0; nowMillis < 10 * Incident.PERSISTENT_MILLIS; nowMillis += 2_000) {
            assertThat(starts.tryRecover(failure(unreadable()), nowMillis)).isTrue();
            attempt(incidents);
        }

        restart();
        assertThat(damage.file()).hasContent("data");
        assertThat(root.resolve("damaged")).doesNotExist();
    }

    @Test
    void shouldBringAStoreBackInTheSameProcessIfThatHasNotStartedWithoutIt() {
        Incidents incidents = failToStart(unreadable());

        attempt(incidents);

        assertThat(damage.file()).hasContent("data");
    }

    /** A process of an earlier release, or one that was killed, leaves this verdict behind. */
    @Test
    void shouldTryAStoreThatAnotherProcessHasFoundUnusable() {
        restart().reportUnusable(damage, "cannot open the database");

        restart();

        assertThat(damage.file()).hasContent("data");
    }

    @Test
    void shouldNeverSetAnOnlyCopyAside() {
        Incidents incidents = new Incidents(root, () -> nowMillis, false);
        FailedStarts starts = new FailedStarts(incidents);

        for (nowMillis = 0; nowMillis < 10 * Incident.PERSISTENT_MILLIS; nowMillis += 2_000) {
            attempt(incidents);
            assertThat(starts.tryRecover(failure(unreadable()), nowMillis)).isTrue();
        }

        assertThat(starts.tryRecover(failure(damage), nowMillis)).isFalse();
        assertThat(damage.file()).hasContent("data");
    }

    @Test
    void shouldSetEverythingAsideWithoutTheRecordOfTheMember() throws IOException {
        Files.delete(root.resolve("node"));

        assertThat(restart().in(Incident.Stage.SET_ASIDE)).hasSize(1);
        assertThat(root.resolve("store")).doesNotExist();
        assertThat(root.resolve("damaged/1/store/items")).hasContent("data");
    }

    private Damage unreadable() {
        return damage.withCause(Damage.Cause.READ_ERROR);
    }

    private static DamageException failure(Damage found) {
        return new DamageException(found, "cannot open the database", null);
    }

    /** Starts a process whose attempts fail until the store is gone. */
    private Incidents failToStart(Damage found) {
        Incidents incidents = restart();
        FailedStarts starts = new FailedStarts(incidents);
        while (Files.exists(found.file())) {
            assertThat(starts.tryRecover(failure(found), nowMillis)).isTrue();
            nowMillis += 2_000;
            attempt(incidents);
        }
        return incidents;
    }

    private Incidents restart() {
        return attempt(new Incidents(root, () -> nowMillis, true));
    }

    private Incidents attempt(Incidents incidents) {
        NodeDirectory.open(root, "pool", "member", incidents).close();
        return incidents;
    }
}
