package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups, backup schedules and restores, with the operator running against a Kubernetes API and a fake pool. */
@OperatorSuite
@Timeout(300)
class BackupProcessTest {
    private static final String BACKUPS = "/apis/tepui.dev/v1alpha1/namespaces/shop/backups/";
    private static final String SCHEDULES = "/apis/tepui.dev/v1alpha1/namespaces/shop/backupschedules/";

    @TempDir
    private static Path directory;

    private static OperatorUnderTest operator;
    private static ApiClient api;

    @BeforeAll
    static void startOperator() throws IOException, InterruptedException {
        operator = new OperatorUnderTest(directory);
        api = operator.api();
        api.apply(TABLES + "orders", OperatorUnderTest.ORDERS);
        operator.awaitReady(TABLES + "orders");
        operator.pool().fill("orders", 3);
    }

    @AfterAll
    static void stopOperator() {
        operator.close();
    }

    private static String backup(String name) {
        return """
                apiVersion: tepui.dev/v1alpha1
                kind: Backup
                metadata:
                  name: %s
                spec:
                  tableName: orders
                  backupName: %s
                """.formatted(name, name);
    }

    private static String schedule(String name, String times) {
        return """
                apiVersion: tepui.dev/v1alpha1
                kind: BackupSchedule
                metadata:
                  name: %s
                spec:
                  tableName: orders
                  schedule: "%s"
                """.formatted(name, times);
    }

    private static long inPool(String name) {
        return operator.pool().backups().findValuesAsText("name").stream()
                .filter(name::equals)
                .count();
    }

    @Test
    void shouldBackUpAndRestoreWithRepeatedlyAppliedManifests() throws Exception {
        String restored = OperatorUnderTest.ORDERS
                        .replace("name: orders", "name: restored")
                        .replace("tableName: orders", "tableName: restored")
                + "  restoreFrom:\n    backupRef:\n      name: before-migration\n";

        api.apply(TABLES + "restored", restored);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> api.get(TABLES + "restored").toString().contains("RestoreSourceNotFound"));
        api.apply(BACKUPS + "before-migration", backup("before-migration"));
        operator.awaitReady(BACKUPS + "before-migration");
        operator.awaitReady(TABLES + "restored");

        JsonNode status = api.get(BACKUPS + "before-migration").get("status");
        assertThat(status.get("itemCount").asInt()).isEqualTo(3);
        assertThat(operator.pool().table("restored").at("/restoredFrom/backupArn"))
                .isEqualTo(status.at("/ackResourceMetadata/arn"));

        api.apply(BACKUPS + "before-migration", backup("before-migration"));
        api.apply(TABLES + "restored", restored);
        api.delete(BACKUPS + "before-migration");
        await().atMost(Duration.ofSeconds(60)).until(() -> inPool("before-migration") == 0);
        assertThat(operator.pool().declarations("restored")).isEqualTo(1);
    }

    @Test
    void shouldShowSdkBackupsWhileTheyExist() throws Exception {
        String id = operator.pool().backUp("orders", "Made.by_an-SDK");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> api.get(BACKUPS).toString().contains("Made.by_an-SDK"));
        String resource = BACKUPS + name("Made.by_an-SDK");
        operator.awaitReady(resource);

        api.delete(resource);
        operator.awaitReady(resource);
        assertThat(inPool("Made.by_an-SDK")).isEqualTo(1);

        operator.pool().deleteBackup(id);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> !api.get(BACKUPS).toString().contains("Made.by_an-SDK"));
    }

    private static String name(String backupName) throws Exception {
        for (JsonNode backup : api.get(BACKUPS).get("items")) {
            if (backup.at("/spec/backupName").asText().equals(backupName)) {
                return backup.at("/metadata/name").asText();
            }
        }
        throw new AssertionError("no resource of " + backupName);
    }

    @Slow
    @Test
    void shouldBackUpAndVerifyWhenAScheduleIsDue() throws Exception {
        // A schedule is due at most once a minute. The operator's golden files, which are always checked, cover what it
        // does then.
        api.apply(SCHEDULES + "orders-often", schedule("orders-often", "* * * * *") + "  verify: true\n");

        await().atMost(Duration.ofSeconds(150))
                .until(() -> api.get(SCHEDULES + "orders-often").at("/status").has("lastVerifiedBackup"));

        String made = api.get(SCHEDULES + "orders-often")
                .at("/status/lastVerifiedBackup")
                .asText();
        assertThat(made).matches("orders-often-[0-9]{8}-[0-9]{4}");
        assertThat(inPool(made)).isEqualTo(1);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> !operator.pool().tableNames().contains("orders-often-proof"));
    }

    @Test
    void shouldReportATableThatBlocksTheVerificationAndLeaveItAlone() throws Exception {
        String schedule = SCHEDULES + "blocked";
        api.apply(TABLES + "blocked-proof", OperatorUnderTest.ORDERS.replace("orders", "blocked-proof"));
        api.apply(schedule, schedule("blocked", "0 0 1 1 *") + "  verify: true\n");
        String labelled = "metadata:\n  labels: {tepui.dev/schedule: blocked}";
        api.apply(BACKUPS + "blocked-1", backup("blocked-1").replace("metadata:", labelled));

        operator.awaitReason(schedule, "BackupsVerified", "NameInUse");

        assertThat(operator.condition(schedule, "BackupsVerified")
                        .path("message")
                        .asText())
                .contains("blocked-proof");
        operator.awaitReady(TABLES + "blocked-proof");
        assertThat(api.get(TABLES + "blocked-proof").at("/spec").has("restoreFrom"))
                .isFalse();
    }

    @Test
    void shouldReportWhenAScheduleIsDueNext() throws Exception {
        api.apply(SCHEDULES + "orders-yearly", schedule("orders-yearly", "0 0 1 1 *"));

        operator.awaitReady(SCHEDULES + "orders-yearly");

        assertThat(api.get(SCHEDULES + "orders-yearly")
                        .at("/status/nextScheduleDateTime")
                        .asText())
                .endsWith("-01-01T00:00:00Z");
    }
}
