package dev.tepui.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.Tag;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Runs {@code tepui serve} as a process, with the AWS SDK as its client. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServeTest {
    private static final String MANIFESTS = "src/test/resources/serve";
    private static final Map<String, AttributeValue> ITEM =
            Map.of("id", AttributeValue.fromS("1"), "customer", AttributeValue.fromS("ada"));
    private static final KeySchemaElement KEY =
            KeySchemaElement.builder().attributeName("id").keyType("HASH").build();
    private static final AttributeDefinition ID =
            AttributeDefinition.builder().attributeName("id").attributeType("S").build();

    @TempDir
    static Path directory;

    private static RunningServer server;
    private static DynamoDbClient db;

    @BeforeAll
    static void start() throws Exception {
        server = new RunningServer(directory, "--port", "0", "--dax", "--apply", MANIFESTS);
        db = server.client();
    }

    @BeforeEach
    void reset() throws Exception {
        server.reset();
    }

    @AfterAll
    static void shouldStopOnSigtermWithoutWarnings() throws Exception {
        try (RunningServer stopping = server) {
            db.close();
            stopping.process.toHandle().destroy();
            assertThat(stopping.awaitExit()).isZero();
            assertThat(stopping.errors().lines()).singleElement().asString().contains("ConfigMap settings: ignored");
        }
    }

    @Test
    void shouldPrintTheEndpoints() throws Exception {
        assertThat(server.line())
                .matches("Tepui is serving at http://127\\.0\\.0\\.1:[1-9]\\d+ and dax://127\\.0\\.0\\.1:[1-9]\\d+");
    }

    @Test
    void shouldCreateTheTablesOfAWorkbenchModelWithTheirItems() throws Exception {
        try (RunningServer own =
                        new RunningServer(directory, "--port", "0", "--apply", "src/test/resources/workbench.json");
                DynamoDbClient client = own.client()) {
            assertThat(items(client, "Orders")).hasSize(2).contains(ITEM);
            client.deleteItem(item -> item.tableName("Orders").key(ITEM));

            own.reset();

            assertThat(client.scan(scan -> scan.tableName("Orders").indexName("byId"))
                            .items())
                    .hasSize(2)
                    .contains(ITEM);
        }
    }

    @Test
    void shouldCompleteTableChangesBeforeResponding() {
        db.createTable(table -> table.tableName("Other")
                .keySchema(KEY)
                .attributeDefinitions(ID)
                .provisionedThroughput(units -> units.readCapacityUnits(5L).writeCapacityUnits(5L))
                .streamSpecification(stream -> stream.streamEnabled(true).streamViewType("KEYS_ONLY")));
        assertThat(describe(db, "Other").tableStatusAsString()).isEqualTo("ACTIVE");

        db.deleteTable(table -> table.tableName("Other"));
        assertThat(db.listTables().tableNames()).containsExactly("Orders");
    }

    @Test
    void resetShouldRestoreTheDeclaredState() throws Exception {
        TableDescription before = describe(db, "Orders");
        db.createTable(table ->
                table.tableName("Other").keySchema(KEY).attributeDefinitions(ID).billingMode("PAY_PER_REQUEST"));
        db.untagResource(tags -> tags.resourceArn(before.tableArn()).tagKeys("team"));
        db.createBackup(backup -> backup.tableName("Orders").backupName("unfinished"));
        putWithToken(db);

        server.reset();

        assertDeclaredState(db);
        assertThat(items(db, "Orders")).isEmpty();
        assertThat(describe(db, "Orders").latestStreamArn()).isNotEqualTo(before.latestStreamArn());
        putWithToken(db);
        assertThat(items(db, "Orders")).containsExactly(ITEM);
        eventually(() -> db.scan(scan -> scan.tableName("Orders").indexName("byCustomer"))
                        .count()
                == 1);
    }

    @Test
    void resetShouldRejectBrowsersAndOtherMethods() throws Exception {
        putWithToken(db);

        assertThat(RunningServer.send(server.resetRequest().header("Origin", "null"))
                        .statusCode())
                .isEqualTo(403);
        assertThat(RunningServer.send(server.resetRequest().GET()).statusCode()).isEqualTo(405);
        assertThat(items(db, "Orders")).containsExactly(ITEM);
    }

    @Test
    void shouldBackUpRestoreExportAndImportWithoutConfiguration() throws Exception {
        putWithToken(db);
        Instant written = Instant.now().plusSeconds(1);
        String backup = db.createBackup(request -> request.tableName("Orders").backupName("nightly"))
                .backupDetails()
                .backupArn();
        eventually(() -> db.describeContinuousBackups(request -> request.tableName("Orders"))
                .continuousBackupsDescription()
                .pointInTimeRecoveryDescription()
                .latestRestorableDateTime()
                .isAfter(written));
        db.restoreTableToPointInTime(request ->
                request.sourceTableName("Orders").targetTableName("FromTime").useLatestRestorableTime(true));
        String export = db.exportTableToPointInTime(request ->
                        request.tableArn(describe(db, "Orders").tableArn()).s3Bucket("files"))
                .exportDescription()
                .exportArn();
        eventually(() -> db.describeBackup(request -> request.backupArn(backup))
                .backupDescription()
                .backupDetails()
                .backupStatusAsString()
                .equals("AVAILABLE"));
        db.restoreTableFromBackup(request -> request.backupArn(backup).targetTableName("FromBackup"));
        eventually(() -> db.describeExport(request -> request.exportArn(export))
                .exportDescription()
                .exportStatusAsString()
                .equals("COMPLETED"));
        String manifest = db.describeExport(request -> request.exportArn(export))
                .exportDescription()
                .exportManifest();
        db.importTable(request -> request.s3BucketSource(
                        source -> source.s3Bucket("files").s3KeyPrefix(manifest.replaceFirst("[^/]*$", "data/")))
                .inputFormat("DYNAMODB_JSON")
                .inputCompressionType("GZIP")
                .tableCreationParameters(table -> table.tableName("FromFiles")
                        .keySchema(KEY)
                        .attributeDefinitions(ID)
                        .billingMode("PAY_PER_REQUEST")));

        for (String table : List.of("FromTime", "FromBackup", "FromFiles")) {
            eventually(() -> describe(db, table).tableStatusAsString().equals("ACTIVE"));
            assertThat(items(db, table)).as(table).containsExactly(ITEM);
        }
        server.reset();
        assertDeclaredState(db);
    }

    @Test
    void shouldReopenItsDataOnAnotherPort() throws Exception {
        String data = directory.resolve("my data").toString();
        int firstPort;
        try (RunningServer first = new RunningServer(directory, "--port", "0", "--data", data, "--apply", MANIFESTS);
                DynamoDbClient client = first.client()) {
            firstPort = first.endpoint().getPort();
            putWithToken(client);
        }
        try (ServerSocket taken = new ServerSocket(firstPort, 1, InetAddress.getLoopbackAddress());
                RunningServer second =
                        new RunningServer(directory, "--port", "0", "--data", data, "--apply", MANIFESTS);
                DynamoDbClient client = second.client()) {
            assertThat(second.endpoint().getPort()).isNotEqualTo(taken.getLocalPort());
            assertDeclaredState(client);
            assertThat(items(client, "Orders")).containsExactly(ITEM);

            second.process.getOutputStream().close();
            assertThat(second.awaitExit()).isZero();
        }
    }

    @Test
    void shouldExitWithTheErrorOfCreateTable() throws Exception {
        String valid = Files.readString(Path.of(MANIFESTS, "tables.yaml"));
        Path file = Files.writeString(
                directory.resolve("wrong.yaml"), valid.replace("id, keyType: HASH", "id, keyType: RANGE"));

        try (RunningServer failing = new RunningServer(directory, "--port", "0", "--apply", file.toString())) {
            assertThat(failing.awaitExit()).isEqualTo(2);
            assertThat(failing.errors())
                    .contains("wrong.yaml: Table orders: ", "HASH")
                    .doesNotContain("\tat ");
        }
    }

    private static void assertDeclaredState(DynamoDbClient client) {
        assertThat(client.listTables().tableNames()).containsExactly("Orders");
        assertThat(client.listBackups(request -> request.backupType("ALL")).backupSummaries())
                .isEmpty();
        assertThat(client.listExports(request -> {}).exportSummaries()).isEmpty();
        assertThat(client.listImports(request -> {}).importSummaryList()).isEmpty();
        TableDescription table = describe(client, "Orders");
        assertThat(table.tableStatusAsString()).isEqualTo("ACTIVE");
        assertThat(table.deletionProtectionEnabled()).isTrue();
        assertThat(table.globalSecondaryIndexes().getFirst().indexStatusAsString())
                .isEqualTo("ACTIVE");
        assertThat(table.streamSpecification().streamViewTypeAsString()).isEqualTo("NEW_IMAGE");
        assertThat(client.describeTimeToLive(request -> request.tableName("Orders"))
                        .timeToLiveDescription()
                        .timeToLiveStatusAsString())
                .isEqualTo("ENABLED");
        assertThat(client.describeContinuousBackups(request -> request.tableName("Orders"))
                        .continuousBackupsDescription()
                        .pointInTimeRecoveryDescription()
                        .pointInTimeRecoveryStatusAsString())
                .isEqualTo("ENABLED");
        assertThat(client.listTagsOfResource(request -> request.resourceArn(table.tableArn()))
                        .tags())
                .containsExactly(Tag.builder().key("team").value("shop").build());
    }

    private static void putWithToken(DynamoDbClient client) {
        client.transactWriteItems(request -> request.clientRequestToken("the-same-token")
                .transactItems(TransactWriteItem.builder()
                        .put(put -> put.tableName("Orders").item(ITEM))
                        .build()));
    }

    private static TableDescription describe(DynamoDbClient client, String table) {
        return client.describeTable(request -> request.tableName(table)).table();
    }

    private static List<Map<String, AttributeValue>> items(DynamoDbClient client, String table) {
        return client.scan(request -> request.tableName(table).consistentRead(true))
                .items();
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60)).until(condition);
    }
}
