package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a sink, and the table's other sinks, while its receiver is unavailable or rejects events. */
@IntegrationTest
class SinkOutageTest {
    private static final String SHOP = "'name': 'shop', 'url': 'http://shop/'";
    private static final String AUDIT = "'name': 'audit', 'url': 'http://audit/'";

    @TempDir
    private Path directory;

    private SinkTable table;

    @Test
    void shouldRetainChangesForAStalledSinkAndReportWhy() {
        run(() -> {
            table.putAndWait("abc", 20_000);

            assertThat(table.status("shop").get("lastFailure").asText()).isEqualTo("HTTP 503");
            assertThat(table.status("shop").get("oldestSeconds").asInt()).isBetween(19, 21);
            assertThat(table.status("audit").get("oldestSeconds").asInt()).isZero();
            assertThat(received("audit")).isEqualTo("abc");

            table.handler("shop").setDown(false);

            awaitNoBacklog();
            assertThat(received("shop")).isEqualTo("abc");
        });
    }

    /** Never silently, and only if the Table is configured for it. */
    @Test
    void shouldDropExpiredChangesWhenConfiguredTo() {
        run(() -> {
            table.declare(SHOP + ", 'maximumRecordAgeInSeconds': 60");
            table.putAndWait("abc", 2_000);
            table.world.loop().leap(Duration.ofSeconds(60));

            awaitNoBacklog();
            table.handler("shop").setDown(false);
            table.putAndWait("d", 1_000);

            assertThat(Scripts.counter(table.world, "tepui_change_deliveries_dropped_total"))
                    .isEqualTo(3);
            assertThat(received("shop")).isEqualTo("d");
        });
    }

    @Test
    void shouldResumeFromItsPositionWhenTheUrlChanges() {
        run(() -> {
            table.putAndWait("abc", 2_000);

            table.declare(SHOP.replace("//shop", "//new"));

            awaitNoBacklog();
            assertThat(received("new")).isEqualTo("abc");
        });
    }

    @Test
    void shouldReleaseARemovedSinkAndStartFreshIfItsNameIsReused() {
        run(() -> {
            table.putAndWait("abc", 2_000);

            table.declare(AUDIT);
            table.handler("shop").setDown(false);
            table.declare(SHOP, AUDIT);
            table.putAndWait("d", 2_000);

            assertThat(received("shop")).isEqualTo("d");
        });
    }

    @Test
    void shouldDeadLetterExactlyTheRejectedEvents() {
        run(() -> {
            table.handler("shop").setDown(false);
            table.declare(SHOP + ", 'deadLetterUrl': 'http://shop/letters'");

            table.putAndWait("abXcd", 5_000);

            assertThat(received("shop")).isEqualTo("abXcd");
            assertThat(SinkTable.names(table.handler("shop").deadLetters())).isEqualTo("X");
        });
    }

    private void run(Runnable script) {
        Scripts.run(directory, new Setup(2, Map.of()), world -> {
            table = new SinkTable(world);
            table.handler("shop").setDown(true);
            table.declare(SHOP, AUDIT);
            script.run();
        });
    }

    private void awaitNoBacklog() {
        table.world.await(
                "the backlog", () -> table.status("shop").get("oldestSeconds").asInt() == 0);
    }

    private String received(String host) {
        return SinkTable.names(table.handler(host).firstDeliveries());
    }
}
