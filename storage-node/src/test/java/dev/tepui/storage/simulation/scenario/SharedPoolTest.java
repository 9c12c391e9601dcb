package dev.tepui.storage.simulation.scenario;

import static dev.tepui.storage.simulation.cluster.SimulatedAccount.BLUE;
import static dev.tepui.storage.simulation.cluster.SimulatedAccount.RED;
import static dev.tepui.storage.simulation.cluster.SimulatedAccount.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.TenantEntry;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.storage.simulation.workload.Recovery;
import dev.tepui.storage.simulation.workload.Tables;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The quotas, destinations and grants of two tenants, each of which has a table {@code orders}. */
@IntegrationTest
class SharedPoolTest {
    private static final String DENIED = "AccessDeniedException";
    private static final String STREAM =
            "'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_AND_OLD_IMAGES'}";
    private static final String NOT_ALLOWED = "has not allowed the destination";

    @TempDir
    private Path directory;

    private World world;
    private SimulatedPool pool;
    private Client red;
    private Client blue;

    private void run(Runnable script) {
        Scripts.run(directory, new Setup(2, Map.of()).shared(), started -> {
            world = started;
            pool = world.pools().getFirst();
            red = pool.admit(RED);
            blue = pool.admit(BLUE);
            tables(red).create("orders");
            tables(blue).create("orders");
            script.run();
        });
    }

    private Tables tables(Client client) {
        return new Tables(world, client);
    }

    private static Response put(Client client, String table, int kibibytes) {
        return client.once(
                "PutItem",
                "{'TableName': '%s', 'Item': {'pk': {'S': 'k'}, 'v': {'S': '%s'}}}",
                table,
                "x".repeat(kibibytes << 10));
    }

    private Response declare(String table, String members) {
        return red.change(
                "PUT",
                "/v1/tables/" + table,
                "{'resource': 'r', 'definition': {%s}%s}".formatted(new NewTable(table), members));
    }

    @Test
    void shouldLimitTheTablesOfATenantUntilItDeletesOne() {
        run(() -> {
            pool.register(RED.entry(new TenantEntry.Limits(1, 0, 0, 0), List.of()));
            Recovery recovery = new Recovery(world, red);
            String backup = recovery.backUp("orders");

            assertThat(red.once("CreateTable", "{" + new NewTable("second") + "}")
                            .error())
                    .isEqualTo("LimitExceededException");
            assertThat(red.once("RestoreTableFromBackup", "{'BackupArn': '%s', 'TargetTableName': 'copy'}", backup)
                            .error())
                    .isEqualTo("LimitExceededException");
            assertThat(declare("second", "").text("/message")).contains("team-red has reached its quota of 1 tables");
            assertThat(recovery.restoreInPlace("orders", "'backupArn': '" + backup + "'"))
                    .isTrue();
            tables(blue).create("second");

            tables(red).delete("orders");
            tables(red).create("second");
            assertThat(declare("third", "").isSuccess()).isFalse();
        });
    }

    @Test
    void shouldRejectWritesBeyondTheStorageQuotaUntilItemsAreDeleted() {
        run(() -> {
            pool.register(RED.entry(new TenantEntry.Limits(0, 150 << 10, 0, 0), List.of()));
            tables(red).create("second");
            put(red, "second", 100).expecting();

            Response rejected =
                    world.await("the quota", () -> put(red, "orders", 100), response -> !response.isSuccess());

            assertThat(rejected.toString()).contains("storage quota");
            put(blue, "orders", 200).expecting();
            assertThat(tables(red).scan("orders")).hasSize(1);
            red.once("DeleteItem", "{'TableName': 'second', 'Key': {'pk': {'S': 'k'}}}")
                    .expecting();
            world.await("free space", () -> put(red, "orders", 1).isSuccess());
        });
    }

    @Test
    void shouldChargeAStreamToItsTenantAndAcceptTheFirstWriteAfterItsTableIsDeleted() {
        run(() -> {
            pool.register(RED.entry(new TenantEntry.Limits(0, 1_000_000, 0, 0), List.of()));
            tables(red).create(new NewTable("streamed").with(STREAM));

            long accepted = IntStream.range(0, 200)
                    .peek(round -> world.loop().pause(10))
                    .filter(round -> red.once(
                                    "PutItem",
                                    "{'TableName': 'streamed', 'Item': {'pk': {'S': 'k'}, 'v': {'S': '%d%s'}}}",
                                    round,
                                    "x".repeat(50_000))
                            .isSuccess())
                    .count();

            assertThat(accepted).isBetween(9L, 60L);
            world.await(
                    "the usage",
                    () -> tables(red).state("orders").at("/tenant/bytes").asLong() >= 1_000_000);
            tables(red).delete("streamed");
            world.loop().pause(20_000);
            IntStream.range(0, 6).forEach(round -> put(red, "orders", 1).expecting());
        });
    }

    @Test
    void shouldNotChargeTheVerificationOfABackupToTheApplication() {
        run(() -> {
            pool.register(RED.entry(new TenantEntry.Limits(0, 500 << 10, 0, 0), List.of()));
            put(red, "orders", 300).expecting();
            Recovery recovery = new Recovery(world, red);

            recovery.restore(recovery.backUp("orders"), "nightly-proof");

            IntStream.range(0, 12)
                    .peek(round -> world.loop().pause(1_000))
                    .forEach(round -> put(red, "orders", 300).expecting());
            world.await("the quota", () -> !put(red, "nightly-proof", 1).isSuccess());
        });
    }

    @Test
    void shouldServeANeighbourWhileATenantExhaustsEachOfItsLimits() {
        run(() -> {
            put(red, "orders", 100).expecting();
            List<String> backups = IntStream.range(0, 4)
                    .mapToObj(n -> new Recovery(world, red).backUp("orders"))
                    .toList();
            put(blue, "orders", 1).expecting();

            pool.register(RED.entry(new TenantEntry.Limits(5, 50 << 10, 1, 1), List.of()));
            world.await("the storage quota", () -> isRejectedByAllMembers("storage quota"));
            serveNeighbour("full");

            for (int copy = 0; copy < 4; copy++) {
                red.call(
                                "RestoreTableFromBackup",
                                "{'BackupArn': '%s', 'TargetTableName': 'copy%d'}",
                                backups.get(copy),
                                copy)
                        .expecting();
            }
            world.await(
                    "a waiting restore",
                    () -> tables(red).state("copy0").toString().contains("storage quota"));
            serveNeighbour("restoring");

            assertThat(red.once("CreateTable", "{" + new NewTable("sixth") + "}")
                            .error())
                    .isEqualTo("LimitExceededException");
            world.await(
                    "the read quota",
                    () -> red.once("Scan", "{'TableName': 'orders'}").toString().contains("AccountLimitExceeded"));
            serveNeighbour("throttled");

            pool.register(RED.entry());
            tables(red).awaitActive("copy3");
            assertThat(tables(red).scan("copy3")).hasSize(1);
        });
    }

    private boolean isRejectedByAllMembers(String reason) {
        return IntStream.range(0, 20)
                .allMatch(round ->
                        put(red, "orders", 100).toString().matches("(?s).*(" + reason + "|AccountLimitExceeded).*"));
    }

    /** The neighbour writes, creates a table and restores one, within two seconds of simulated time. */
    private void serveNeighbour(String name) {
        String backup = new Recovery(world, blue).backUp("orders");
        long started = world.loop().nowMicros();
        put(blue, "orders", 1).expecting();
        tables(blue).create("new-" + name);
        new Recovery(world, blue).restore(backup, "restored-" + name);
        assertThat(world.loop().nowMicros() - started).isLessThan(2_000_000);
    }

    @Test
    void shouldRunTheRetryOfARequestThatTheCatalogueHasRejected() {
        run(() -> {
            pool.register(RED.entry(new TenantEntry.Limits(1, 0, 0, 0), List.of()));
            String create = "{" + new NewTable("second") + "}";
            assertThat(red.attempt(1, "CreateTable", create).error()).isEqualTo("LimitExceededException");

            tables(red).delete("orders");

            red.attempt(2, "CreateTable", create).expecting();
            red.attempt(3, "CreateTable", create).expecting();
        });
    }

    @Test
    void shouldListOpenShardsAsSoonAsTheTableNamesItsStream() {
        run(() -> {
            String arn = red.call("UpdateTable", "{'TableName': 'orders', %s}", STREAM)
                    .expecting()
                    .text("/TableDescription/LatestStreamArn");

            assertThat(red.once("DescribeStream", "{'StreamArn': '%s'}", arn)
                            .body()
                            .at("/StreamDescription/Shards"))
                    .hasSize(2);
        });
    }

    @Test
    void shouldThrottleAllTablesOfATenantTogether() {
        run(() -> {
            pool.register(RED.entry(new TenantEntry.Limits(0, 0, 0, 1), List.of()));
            tables(red).create("second");

            for (int round = 0; round < 20; round++) {
                put(red, "orders", 300);
                put(blue, "orders", 300).expecting();
                world.loop().pause(200);
            }

            assertThat(red.once("DescribeLimits", "{}").text("/AccountMaxWriteCapacityUnits"))
                    .isEqualTo("1");
            assertThat(put(red, "second", 1).toString()).contains("AccountLimitExceeded", RED.tableArn("second"));
        });
    }

    @Test
    void shouldReachOnlyTheDestinationsThatTheOwnerAllows() {
        run(() -> {
            pool.register(RED.entry(UNLIMITED, List.of("s3://files/red", "http://red.sinks")));
            new Recovery(world, red).enable("orders");
            String files = "{'S3Bucket': 'files', 'S3KeyPrefix': '%s'%s}";
            String bulk = "{'TableName': 'orders', 'ClientToken': 't', "
                    + "'InputS3Configuration': %s, 'OutputS3Configuration': %s}"
                            .formatted(
                                    files.formatted("%s", ", 'InputFormat': 'DYNAMODB_JSON'"),
                                    files.formatted("%s", ", 'OutputType': ['ERROR']"));
            String sink = ", 'streamSinks': [{'name': 'all', 'batchSize': 1, 'url': '%s', 'deadLetterUrl': '%s'}]";
            String migration = ", 'migration': {'source': {'tableName': 'source', 'region': 'us-west-2'%s}}";

            assertThat(List.of(
                            red.once(
                                    "ExportTableToPointInTime",
                                    "{'TableArn': '%s', 'S3Bucket': 'us-east-1'}",
                                    RED.tableArn("orders")),
                            red.once(
                                    "ImportTable",
                                    "{'S3BucketSource': %s, 'InputFormat': 'CSV', 'TableCreationParameters': {%s}}",
                                    files.formatted("red", ""),
                                    new NewTable("imported")),
                            red.once("StartBulkPutItems", bulk, "blue/", "red/"),
                            red.once("StartBulkPutItems", bulk, "red/", "blue/"),
                            declare("sent", sink.formatted("http://blue.sinks/", "http://red.sinks/")),
                            declare("sent", sink.formatted("http://red.sinks/", "http://blue.sinks/")),
                            declare("migrated", migration.formatted(", 'credentialsSecretName': 'aws'"))))
                    .allSatisfy(response -> assertThat(response.toString()).contains(NOT_ALLOWED));
            assertThat(declare("migrated", migration.formatted("")).toString())
                    .contains("cannot use the pool's AWS identity");
            red.once("StartBulkPutItems", bulk, "red/", "red/").expecting();
        });
    }

    @Test
    void shouldPauseASinkWhileItsDestinationIsNotAllowed() {
        run(() -> {
            tables(red).declareSinks("orders", List.of("{'name': 'all', 'batchSize': 1, 'url': 'http://all.sinks/'}"));
            tables(red).awaitSinks("orders");
            pool.register(RED.entry(UNLIMITED, List.of()));

            put(red, "orders", 1).expecting();
            world.await(
                    "the reason", () -> tables(red).state("orders").toString().contains(NOT_ALLOWED));
            assertThat(world.receiver().handler("all").records()).isEmpty();

            pool.register(RED.entry());
            world.await(
                    "the delivery",
                    () -> !world.receiver().handler("all").records().isEmpty());
            assertThat(world.receiver().handler("all").records().toString()).doesNotContain("~");
        });
    }

    @Test
    void shouldNotGiveASinkTheSecretOfAnotherAccount() {
        run(() -> {
            tables(blue)
                    .declareSinks(
                            "orders",
                            List.of("{'name': 'all', 'batchSize': 1, 'url': 'http://all.sinks/',"
                                    + " 'credentialsSecretName': 'function'}"));
            tables(blue).awaitSinks("orders");

            put(blue, "orders", 1).expecting();

            world.await(
                    "the reason", () -> tables(blue).state("orders").toString().contains("Secret function"));
            assertThat(world.receiver().handler("all").records()).isEmpty();
        });
    }

    @Test
    void shouldLetAnotherAccountDoOnlyWhatAPolicyGrantsToIt() {
        run(() -> {
            String arn = RED.tableArn("orders");
            String policy = """
                    {'Version': '2012-10-17', 'Statement': [{'Effect': 'Allow', 'Resource': '*', \
                    'Principal': {'AWS': 'arn:aws:iam::222222222222:root'}, \
                    'Action': ['dynamodb:PutItem', 'dynamodb:CreateBackup']}]}""".replace("'", "\\'");
            assertThat(put(blue, arn, 1).error()).isEqualTo(DENIED);

            red.once("PutResourcePolicy", "{'ResourceArn': '%s', 'Policy': '%s'}", arn, policy)
                    .expecting();
            world.await("the grant", () -> put(blue, arn, 1).isSuccess());

            assertThat(tables(red).scan("orders")).hasSize(1);
            assertThat(tables(blue).scan("orders")).isEmpty();
            assertThat(List.of(
                            put(pool.client(), arn, 1),
                            blue.once("Scan", "{'TableName': '%s'}", arn),
                            blue.once("CreateBackup", "{'TableName': '%s', 'BackupName': 'copy'}", arn)))
                    .extracting(Response::error)
                    .containsOnly(DENIED);
            pool.register(RED.entry().in(TenantEntry.State.SUSPENDED));
            assertThat(put(blue, arn, 1).error()).isEqualTo(DENIED);
        });
    }

    @Test
    void shouldServeNoRouteOfThePoolToATenant() {
        run(() -> assertThat(Stream.of("/v1/status", "/v1/accounts", "/v1/tenants/uid-" + BLUE.id + "/tables")
                        .map(red::read))
                .extracting(Response::status)
                .containsOnly(404));
    }

    @Test
    void shouldKeepAnAccountWhileItHasTables() {
        run(() -> {
            assertThat(pool.change("DELETE", "/v1/accounts/" + RED.id, "").error())
                    .isEqualTo("ResourceInUse");

            tables(red).delete("orders");
            pool.change("DELETE", "/v1/accounts/" + RED.id, "").expecting();

            assertThat(pool.read("/v1/accounts").body().findValuesAsText("account"))
                    .containsExactly(BLUE.id);
        });
    }

    @Test
    void shouldNameTheTenantInMetrics() {
        run(() -> {
            put(red, "orders", 1).expecting();

            assertThat(world.members().stream()
                            .map(member ->
                                    member.admin("GET", "/metrics", "").body().asText())
                            .collect(Collectors.joining()))
                    .contains(
                            "table=\"team-red/orders\"",
                            "tepui_tenant_usage{tenant=\"team-red\",resource=\"tables\",} 1")
                    .doesNotContain("~");
        });
    }
}
