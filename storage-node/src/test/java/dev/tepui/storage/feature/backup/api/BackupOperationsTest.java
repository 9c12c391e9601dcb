package dev.tepui.storage.feature.backup.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RecoveryWindow;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.RecoveryHistory;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers what {@code golden/api} does not: operations in progress, system backups and retries. */
class BackupOperationsTest {
    private static final String ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/";
    private static final String ENABLE =
            "{'TableName':'orders','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}";

    private final TestServer server = new TestServer();

    @BeforeEach
    void createTable() {
        ok(
                "CreateTable",
                "{'TableName':'orders','AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],'BillingMode':'PAY_PER_REQUEST',"
                        + "'GlobalSecondaryIndexes':[{'IndexName':'again','KeySchema':[{'AttributeName':'id',"
                        + "'KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'}}]}");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private JsonObject ok(String operation, String body) {
        HttpResponse<String> response = server.call(operation, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body());
    }

    private void rejected(String operation, String body, String type, String text) {
        JsonObject response =
                new JsonObject(server.call(operation, body.replace('\'', '"')).body());
        assertThat(response.getString("__type")).endsWith("#" + type);
        assertThat(response.getString("message")).isEqualTo(text);
    }

    private String backUp() {
        return ok("CreateBackup", "{'TableName':'orders','BackupName':'first'}")
                .getJsonObject("BackupDetails")
                .getString("BackupArn");
    }

    @Test
    void shouldProtectABackupWhileItIsCreated() {
        server.pool().stopBackups(true);
        String arn = backUp();

        JsonObject described =
                ok("DescribeBackup", "{'BackupArn':'" + arn + "'}").getJsonObject("BackupDescription");
        assertThat(described.getJsonObject("BackupDetails").getString("BackupStatus"))
                .isEqualTo("CREATING");
        String problem = "Backup is being created: " + arn;
        rejected("DeleteBackup", "{'BackupArn':'" + arn + "'}", "BackupInUseException", problem);
        rejected(
                "RestoreTableFromBackup",
                "{'TargetTableName':'again','BackupArn':'" + arn + "'}",
                "BackupInUseException",
                problem);
    }

    @Test
    void shouldReportTheSourceOfARestoreInProgress() {
        String arn = backUp();
        server.pool().stopBackups(true);

        ok("RestoreTableFromBackup", "{'TargetTableName':'again','BackupArn':'" + arn + "'}");

        JsonObject table = ok("DescribeTable", "{'TableName':'again'}").getJsonObject("Table");
        assertThat(table.getString("TableStatus")).isEqualTo("CREATING");
        JsonObject summary = table.getJsonObject("RestoreSummary");
        assertThat(summary.getString("SourceBackupArn")).isEqualTo(arn);
        assertThat(summary.getString("SourceTableArn")).isEqualTo(ARN + "orders");
        assertThat(summary.getBoolean("RestoreInProgress")).isTrue();
        rejected(
                "RestoreTableFromBackup",
                "{'TargetTableName':'again','BackupArn':'" + arn + "'}",
                "TableInUseException",
                "Table: again is already being restored from backup: " + arn);
        rejected(
                "CreateBackup",
                "{'TableName':'again','BackupName':'abc'}",
                "TableNotFoundException",
                "Table not found: again");
        assertThat(server.call("DeleteBackup", "{\"BackupArn\":\"" + arn + "\"}")
                        .body())
                .contains("BackupInUseException");

        server.pool().stopBackups(false);
        JsonObject ready = ok("DescribeTable", "{'TableName':'again'}").getJsonObject("Table");
        assertThat(ready.getString("TableStatus")).isEqualTo("ACTIVE");
        assertThat(ready.containsKey("RestoreSummary")).isFalse();
    }

    /** The SDK retries a request whose response was lost. */
    @Test
    void shouldApplyARetriedRequestOnce() {
        String backup = "{'TableName':'orders','BackupName':'first'}";
        String arn = new JsonObject(attempt("CreateBackup", backup, 1))
                .getJsonObject("BackupDetails")
                .getString("BackupArn");
        assertThat(attempt("CreateBackup", backup, 2)).contains(arn);
        assertThat(ok("ListBackups", "{}").getJsonArray("BackupSummaries")).hasSize(1);

        String restore = "{'TargetTableName':'again','BackupArn':'" + arn + "'}";
        assertThat(attempt("RestoreTableFromBackup", restore, 1)).contains("RestoreSummary");
        assertThat(attempt("RestoreTableFromBackup", restore, 2)).contains("RestoreSummary");

        String delete = "{'BackupArn':'" + arn + "'}";
        assertThat(attempt("DeleteBackup", delete, 1)).contains("DELETED");
        assertThat(attempt("DeleteBackup", delete, 2)).contains("DELETED");
        assertThat(attempt("DescribeBackup", delete, 3)).contains("BackupNotFoundException");
    }

    private String attempt(String operation, String body, int number) {
        return server.send(HttpRequest.newBuilder(server.uri())
                        .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .header("amz-sdk-invocation-id", "of " + operation)
                        .header("amz-sdk-request", "attempt=" + number + "; max=3")
                        .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                        .build())
                .body();
    }

    @Test
    void shouldHideSystemBackups() {
        String id = "01764000000125-00000000";
        long now = server.pool().nowMillis();
        keep(id, now + 1_000);
        keep("01764000000126-00000000", now);

        assertThat(ok("ListBackups", "{}").getJsonArray("BackupSummaries")).isEmpty();
        // One of them has expired.
        assertThat(ok("ListBackups", "{'BackupType':'SYSTEM'}").getJsonArray("BackupSummaries"))
                .hasSize(1);
        String arn = ARN + "orders/backup/" + id;
        assertThat(ok("DescribeBackup", "{'BackupArn':'" + arn + "'}").encode()).contains("BackupExpiryDateTime");
        rejected(
                "DeleteBackup",
                "{'BackupArn':'" + arn + "'}",
                "ValidationException",
                "SYSTEM backups expire automatically and cannot be deleted: " + arn);
        assertThat(server.call("DescribeBackup", "{\"BackupArn\":\"" + ARN + "orders/backup/01764000000126-00000000\"}")
                        .body())
                .contains("BackupNotFoundException");
    }

    /** A lagging replica would reject a time that another member has already reported as restorable. */
    @Test
    void shouldReadTheRecoveryWindowOfARestoreFromTheLeaders() {
        ok("UpdateContinuousBackups", ENABLE);
        int earlier = server.pool().consistencyOfReads().size();

        RecoveryHistory.of(
                        server.pool(),
                        server.pool().current(),
                        "orders",
                        server.pool().nowMillis())
                .toCompletableFuture()
                .join();

        assertThat(server.pool().consistencyOfReads().stream().skip(earlier)).containsOnly(true);
    }

    @Test
    void shouldRestoreADeletedTableToAPointInTime() {
        ok("UpdateContinuousBackups", ENABLE);
        Table table = server.pool().current().get("orders");
        Archive archive = new Archive("pool", "earlier", "continuous-1", 4);
        Table earlier = new Table(99, "earlier", table.definition(), table.status(), null, 1_000);
        Backup retained = Backup.ofEndedArchive(
                earlier,
                archive,
                90_000,
                new RecoveryWindow(60_000, List.of()),
                server.pool().nowMillis());
        server.pool()
                .write(Replica.CATALOGUE, new Command.KeepBackups(List.of(retained)))
                .toCompletableFuture()
                .join();
        String request = "{'SourceTableName':'orders','TargetTableName':'%s',%s}";

        JsonObject summary = ok("RestoreTableToPointInTime", request.formatted("again", "'RestoreDateTime':70"))
                .getJsonObject("TableDescription")
                .getJsonObject("RestoreSummary");

        assertThat(summary.getDouble("RestoreDateTime")).isEqualTo(70);
        assertThat(server.pool().current().jobs().values())
                .singleElement()
                .extracting(job -> ((Job.Restore) job.work()).archive())
                .isEqualTo(archive);

        ok("UpdateContinuousBackups", ENABLE.replace("true", "false"));
        ok("DeleteTable", "{'TableName':'orders'}");

        rejected(
                "RestoreTableToPointInTime",
                request.formatted("third", "'RestoreDateTime':59"),
                "InvalidRestoreTimeException",
                "Table 'orders' has recovery points from 1970-01-01T00:01:00Z to 1970-01-01T00:01:30Z");
        assertThat(ok("RestoreTableToPointInTime", request.formatted("third", "'UseLatestRestorableTime':true"))
                        .getJsonObject("TableDescription")
                        .getJsonObject("RestoreSummary")
                        .getDouble("RestoreDateTime"))
                .isEqualTo(90);
    }

    private void keep(String id, long expiresAtMillis) {
        Table table = server.pool().current().get("orders");
        // A table has only one system backup, so this copy with another ID simulates a further table.
        Table other = new Table(table.number(), id, table.definition(), table.status(), null, table.createdAtMillis());
        server.pool()
                .write(
                        Replica.CATALOGUE,
                        new Command.KeepBackups(List.of(new Backup(
                                id,
                                "orders$DeletedTableBackup",
                                Backup.Type.SYSTEM,
                                Backup.Status.AVAILABLE,
                                other,
                                new Archive("pool", table.id(), "continuous-1", 4),
                                1,
                                1_000,
                                expiresAtMillis,
                                0,
                                0,
                                null))))
                .toCompletableFuture()
                .join();
    }

    @Test
    void shouldReportThatThereIsNoObjectStore() {
        Backups without = new Backups(
                server.pool(), () -> "pool", false, () -> PoolVersion.NEWEST, FakePoolTime.of(() -> 1), () -> 1);

        assertThat(without.unavailableReason())
                .isEqualTo("Backups need an object store: set spec.objectStore of the StoragePool");
    }

    @Test
    void shouldListEveryBackupOnceInPages() {
        List<String> made = IntStream.range(0, 7).mapToObj(i -> backUp()).toList();
        List<String> listed = new ArrayList<>();
        String last = null;
        do {
            JsonObject page = ok(
                    "ListBackups",
                    "{'Limit':3" + (last == null ? "" : ",'ExclusiveStartBackupArn':'" + last + "'") + "}");
            page.getJsonArray("BackupSummaries")
                    .forEach(each -> listed.add(((JsonObject) each).getString("BackupArn")));
            last = page.getString("LastEvaluatedBackupArn");
        } while (last != null);
        assertThat(listed).isEqualTo(made);
    }
}
