package dev.tepui.e2e.release;

import static dev.tepui.e2e.release.JsonClient.OWNER;
import static dev.tepui.e2e.release.JsonClient.json;
import static dev.tepui.e2e.release.PortablePool.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.e2e.release.Fixture.Expected;
import dev.tepui.e2e.release.Fixture.Read;
import dev.tepui.e2e.release.Fixture.Restore;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a release on three members, kills them, and packs their files as a {@link Fixture}. Each member is left in
 * another state:
 *
 * <ul>
 *   <li>Member a has run from the start, so it has most to replay.
 *   <li>Member b was restarted, so its store has the earlier writes, and only its Raft log has the last ones.
 *   <li>Member c was killed before the last writes.
 * </ul>
 *
 * <p>Every write is idempotent, because the client retries it during a failover.
 */
final class FixtureWriter {
    /** The ID of a session that expires half an hour after the kill. */
    static final String EXPIRING = "expiring";

    /** This is longer ago than any retention period, so a test that depends on the real date fails from the start. */
    private static final Instant START = Instant.parse("2025-12-01T00:00:00Z");

    /** The first released pool version with backups, encryption at rest, splits and vector indexes. */
    private static final int WITH_BACKUPS = 8;

    private static final int WITH_TENANTS = 14;
    private static final String TENANT = "111111111111";
    private static final String TENANT_WITHOUT_TABLES = "222222222222";
    private static final String CONFIDENTIAL = "not-in-plaintext";

    private final PortablePool pool;
    private final int version;
    private final JsonClient owner;
    private final List<Orders> orders = new ArrayList<>();
    private final List<Read> reads = new ArrayList<>();
    private final List<Restore> restores = new ArrayList<>();

    private FixtureWriter(PortablePool pool, int version) {
        this.pool = pool;
        this.version = version;
        owner = pool.client("a", OWNER);
        orders.add(new Orders(owner));
        if (version >= WITH_TENANTS) {
            orders.add(new Orders(pool.client("a", TENANT)));
        }
    }

    /** Writes the fixture of a built checkout, in a scratch directory that it does not clean up. */
    static Fixture write(ProjectFiles release, String commit, Path directory) throws IOException {
        Path files = PortablePool.files(directory);
        Expected expected;
        try (PortablePool pool = new PortablePool(release, directory, START)) {
            int version = newestVersion(pool, files);
            configure(files, version);
            expected = new FixtureWriter(pool, version).run();
        }
        assertThat(hasPlaintext(files)).as("a file has a plaintext value").isEqualTo(expected.poolVersion() == 1);
        return Fixture.pack(commit, files, expected);
    }

    /** The first release does not report its version. */
    private static int newestVersion(PortablePool pool, Path files) {
        pool.start("a");
        pool.awaitThat("the member reports its status").untilAsserted(() -> pool.status("a"));
        int version = pool.status("a").at("/poolVersion/known").asInt(1);
        pool.kill(List.of("a"));
        DirectoryTree.delete(files.resolve("a"));
        return version;
    }

    private static void configure(Path files, int version) throws IOException {
        if (version >= WITH_BACKUPS) {
            Files.createDirectories(files.resolve(PortablePool.OBJECTS));
            byte[] key = "the key of a fixture of 32 bytes".getBytes(StandardCharsets.US_ASCII);
            Files.write(
                    Files.createDirectories(files.resolve(PortablePool.KEYS)).resolve("key-1"),
                    Base64.getEncoder().encode(key));
        }
        if (version >= WITH_TENANTS) {
            String access = """
                    {'authentication': 'Required', 'keys': [{'id': '%2$s', 'secret': '%1$s'}],
                     'tenantKeys': [{'account': '%3$s', 'id': '%3$s', 'secret': '%1$s'},
                      {'account': '%4$s', 'id': '%4$s', 'secret': '%1$s'}]}""";
            Files.writeString(
                    files.resolve(PortablePool.ACCESS),
                    json(access.formatted(JsonClient.SECRET, OWNER, TENANT, TENANT_WITHOUT_TABLES))
                            .toString());
        }
    }

    private static boolean hasPlaintext(Path files) throws IOException {
        try (Stream<Path> paths = Files.walk(files)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(CONFIDENTIAL)) {
                    return true;
                }
            }
            return false;
        }
    }

    private Expected run() {
        bootstrap();
        createTables();
        writeRound(0);
        if (version >= WITH_BACKUPS) {
            orders.forEach(table -> backUp(table.client));
            writeRound(1);
            split();
            writeRound(2);
            orders.forEach(table -> recordRecoveryPoint(table.client));
        }
        pool.stop("b");
        pool.start("b");
        pool.awaitReady("b");
        writeRound(3);
        pool.kill(List.of("c"));
        writeRound(4);
        putSession(EXPIRING, pool.now().plus(Duration.ofMinutes(30)));
        recordReads();
        pool.kill(List.of("a", "b"));
        return new Expected(version, pool.now().toEpochMilli(), reads, restores);
    }

    private void bootstrap() {
        MEMBERS.forEach(pool::start);
        MEMBERS.forEach(member -> awaitAdmin(member, "GET", "/live", ""));
        MEMBERS.forEach(member -> awaitAdmin(member, "POST", "/v1/form", "{'poolId': 'released'}"));
        pool.awaitNewestVersion();
        if (version >= WITH_BACKUPS) {
            MEMBERS.forEach(member -> pool.awaitThat("the files are encrypted")
                    .until(() -> pool.status(member).at("/encryption/percent").asInt() == 100));
        }
        if (version >= WITH_TENANTS) {
            String entry = """
                    {'account': '%s', 'namespace': 'team-%1$s', 'uid': '%1$s', 'state': 'ACTIVE', 'destinations': [],
                     'limits': {'tables': 0, 'bytes': 0, 'reads': 0, 'writes': 0}}""";
            Stream.of(TENANT, TENANT_WITHOUT_TABLES)
                    .forEach(account -> awaitAdmin("a", "PUT", "/v1/accounts", entry.formatted(account)));
        }
    }

    private void awaitAdmin(String member, String method, String path, String body) {
        pool.awaitThat(method + " " + path + " succeeds").untilAsserted(() -> pool.admin(member, method, path, body));
    }

    private void createTables() {
        orders.forEach(Orders::create);
        createTable("things", "B", "");
        createTable("accounts", "S", "");
        createTable("sessions", "S", "'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'KEYS_ONLY'},");
        if (version >= WITH_BACKUPS) {
            createTable("books", "S", """
                    'VectorIndexes': [{'IndexName': 'nearest', 'VectorAttribute': {'AttributeName': 'embedding'},
                     'Dimensions': 2, 'DistanceFunction': 'EUCLIDEAN', 'Projection': {'ProjectionType': 'ALL'}}],""");
        }
        orders.forEach(table -> awaitActive(table.client));
        owner.call("UpdateTimeToLive", """
                {'TableName': 'sessions', 'TimeToLiveSpecification': {'AttributeName': 'expires', 'Enabled': true}}""");
        if (version >= WITH_BACKUPS) {
            orders.forEach(table -> table.client.call("UpdateContinuousBackups", """
                    {'TableName': 'orders', 'PointInTimeRecoverySpecification': {'PointInTimeRecoveryEnabled': true}}
                    """));
        }
    }

    private void createTable(String name, String keyType, String settings) {
        owner.call("CreateTable", """
                {'TableName': '%s', 'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': '%s'}], %s
                 'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}], 'BillingMode': 'PAY_PER_REQUEST'}
                """.formatted(name, keyType, settings));
    }

    private void awaitActive(JsonClient client) {
        for (JsonNode table : client.call("ListTables", "{}").path("TableNames")) {
            pool.awaitThat(table + " is active").until(() -> client.isActive(table.asText()));
        }
    }

    /** Writes to every table, so that each phase has every kind of command. */
    private void writeRound(int round) {
        orders.forEach(table -> table.write(round));
        String id = Base64.getEncoder().encodeToString(new byte[] {0, -1, (byte) round});
        owner.call("PutItem", """
                {'TableName': 'things', 'Item': {'id': {'B': '%s'}, 's': {'S': 'é漢😀'}, 'b': {'B': 'AAECAw=='},
                 'n': {'N': '-1.234567890123456789012345678901234567E-20'}, 't': {'BOOL': true},
                 'ss': {'SS': ['x', 'y']}, 'ns': {'NS': ['1', '2.5']}, 'bs': {'BS': ['AA==', 'AQ==']},
                 'm': {'M': {'l': {'L': [{'NULL': true}, {'BOOL': false}, {'S': ''}]}}}}}""".formatted(id));
        putSession("lasting-" + round, START.plus(Duration.ofDays(1)));
        String deposit = """
                {'Update': {'TableName': 'accounts', 'Key': {'id': {'S': 'account-%d'}},
                 'UpdateExpression': 'ADD balance :n', 'ExpressionAttributeValues': {':n': {'N': '%d'}}}}""";
        List<String> deposits = IntStream.range(0, 8)
                .mapToObj(account -> deposit.formatted(account, 1 << round))
                .toList();
        owner.call(
                "TransactWriteItems",
                "{'ClientRequestToken': 'round-" + round + "', 'TransactItems': " + deposits + "}");
        if (version >= WITH_BACKUPS) {
            owner.call("PutItem", """
                    {'TableName': 'books',
                     'Item': {'id': {'S': 'book-%d'}, 'embedding': {'L': [{'N': '%1$d'}, {'N': '0'}]}}}
                    """.formatted(round));
        }
    }

    private void putSession(String id, Instant expires) {
        owner.call(
                "PutItem",
                "{'TableName': 'sessions', 'Item': {'id': {'S': '%s'}, 'expires': {'N': '%d'}}}"
                        .formatted(id, expires.getEpochSecond()));
    }

    private void backUp(JsonClient client) {
        JsonNode arn = client.call("CreateBackup", "{'TableName': 'orders', 'BackupName': 'first-round'}")
                .findPath("BackupArn");
        pool.awaitThat("the backup is available")
                .until(() -> client.call("DescribeBackup", "{'BackupArn': " + arn + "}")
                        .findValuesAsText("BackupStatus")
                        .contains("AVAILABLE"));
        JsonNode request = json("{'TargetTableName': 'from-backup', 'BackupArn': " + arn + "}");
        restores.add(new Restore(client.account(), "RestoreTableFromBackup", request, client.items("orders")));
    }

    private void split() {
        awaitAdmin("a", "POST", "/v1/groups/2/split", "{}");
        MEMBERS.forEach(member -> pool.awaitThat("the group is split")
                .until(
                        () -> pool.status(member).path("placement"),
                        placement -> placement.path("groups").size() == 4 && !placement.hasNonNull("split")));
    }

    private void recordRecoveryPoint(JsonClient client) {
        long written = pool.now().getEpochSecond();
        long point = pool.awaitThat("the writes are archived")
                .until(() -> client.latestRecoveryPoint("orders"), latest -> latest > written);
        JsonNode request = json(
                "{'TargetTableName': 'from-point', 'SourceTableName': 'orders', 'RestoreDateTime': " + point + "}");
        restores.add(new Restore(client.account(), "RestoreTableToPointInTime", request, client.items("orders")));
    }

    /** Records the release's responses, and checks that they contain what it has acknowledged. */
    private void recordReads() {
        orders.forEach(this::recordReads);
        int rounds = version >= WITH_BACKUPS ? 5 : 3;
        assertThat(record(owner, "Scan", "{'TableName': 'things', 'ConsistentRead': true}", ""))
                .hasSize(rounds);
        assertThat(record(owner, "Scan", "{'TableName': 'accounts', 'ConsistentRead': true}", ""))
                .extracting(account -> account.at("/balance/N").asText())
                .hasSize(8)
                .containsOnly(version >= WITH_BACKUPS ? "31" : "25");
        String lasting = """
                {'TableName': 'sessions', 'ConsistentRead': true, 'FilterExpression': 'id <> :id',
                 'ExpressionAttributeValues': {':id': {'S': '%s'}}}""".formatted(EXPIRING);
        assertThat(record(owner, "Scan", lasting, "")).hasSize(rounds);
        record(owner, "DescribeTimeToLive", "{'TableName': 'sessions'}", "/TimeToLiveDescription/AttributeName");
        if (version >= WITH_BACKUPS) {
            String search = """
                    {'TableName': 'books', 'IndexName': 'nearest', 'TopK': 10,
                     'SearchVector': [{'N': '0'}, {'N': '0'}]}""";
            pool.awaitThat("the vector index has every book")
                    .until(() ->
                            owner.call("SearchVectors", search).findValues("id").size() == rounds);
            record(owner, "SearchVectors", search, "");
        }
        if (version >= WITH_TENANTS) {
            assertThat(record(pool.client("a", TENANT_WITHOUT_TABLES), "ListTables", "{}", "/TableNames"))
                    .isEmpty();
        }
    }

    private void recordReads(Orders table) {
        JsonClient client = table.client;
        String name = "{'TableName': 'orders'}";
        record(client, "ListTables", "{}", "/TableNames");
        Stream.of("TableId", "KeySchema", "LatestStreamArn", "DeletionProtectionEnabled")
                .forEach(field -> record(client, "DescribeTable", name, "/Table/" + field));
        JsonNode arn = record(client, "DescribeTable", name, "/Table/TableArn");
        record(client, "ListTagsOfResource", "{'ResourceArn': " + arn + "}", "/Tags");
        String global = "{'TableName': 'orders', 'IndexName': 'byPhase'}";
        pool.awaitThat("the global index has every order")
                .untilAsserted(() -> table.assertCurrent(client.call("Scan", global)));
        table.assertCurrent(record(client, "Scan", global, ""));
        table.assertCurrent(record(client, "Scan", "{'TableName': 'orders', 'ConsistentRead': true}", ""));
        table.assertCurrent(
                record(client, "Scan", "{'TableName': 'orders', 'IndexName': 'byTotal', 'ConsistentRead': true}", ""));
        pool.awaitThat("the stream has every change")
                .untilAsserted(
                        () -> assertThat(client.call("StreamRecords", name).findValues("eventID"))
                                .hasSize(table.changes));
        record(client, "StreamRecords", name, "");
        if (version >= WITH_BACKUPS) {
            record(client, "ListBackups", "{}", "/BackupSummaries/0/BackupArn");
        }
    }

    private JsonNode record(JsonClient client, String operation, String request, String part) {
        JsonNode result = client.call(operation, request).at(part);
        assertThat(result.isMissingNode()).as("%s lacks %s", operation, part).isFalse();
        reads.add(new Read(client.account(), operation, json(request), part, result));
        return result;
    }

    /** An account's table with two indexes and a stream. All accounts use the same keys with different values. */
    private static final class Orders {
        private static final int CUSTOMERS = 8;

        private final JsonClient client;

        /** The phase of each acknowledged order, by its key. */
        private final Map<String, String> phases = new HashMap<>();

        private int changes;

        Orders(JsonClient client) {
            this.client = client;
        }

        void create() {
            client.call("CreateTable", """
                    {'TableName': 'orders', 'BillingMode': 'PAY_PER_REQUEST', 'AttributeDefinitions': [
                      {'AttributeName': 'customer', 'AttributeType': 'S'},
                      {'AttributeName': 'serial', 'AttributeType': 'N'},
                      {'AttributeName': 'total', 'AttributeType': 'N'},
                      {'AttributeName': 'phase', 'AttributeType': 'S'}],
                     'KeySchema': [{'AttributeName': 'customer', 'KeyType': 'HASH'},
                      {'AttributeName': 'serial', 'KeyType': 'RANGE'}],
                     'LocalSecondaryIndexes': [{'IndexName': 'byTotal', 'KeySchema': [
                       {'AttributeName': 'customer', 'KeyType': 'HASH'},
                       {'AttributeName': 'total', 'KeyType': 'RANGE'}],
                      'Projection': {'ProjectionType': 'INCLUDE', 'NonKeyAttributes': ['phase']}}],
                     'GlobalSecondaryIndexes': [{'IndexName': 'byPhase', 'KeySchema': [
                       {'AttributeName': 'phase', 'KeyType': 'HASH'},
                       {'AttributeName': 'total', 'KeyType': 'RANGE'}],
                      'Projection': {'ProjectionType': 'ALL'}}],
                     'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_AND_OLD_IMAGES'},
                     'Tags': [{'Key': 'account', 'Value': '%s'}], 'DeletionProtectionEnabled': true}
                    """.formatted(client.account()));
        }

        /** Adds an order of each customer, and then changes or deletes two orders of the first round. */
        void write(int round) {
            List<String> puts = IntStream.range(0, CUSTOMERS)
                    .mapToObj(customer ->
                            """
                            {'PutRequest': {'Item': {%s, 'total': {'N': '%d.5'}, 'phase': {'S': 'open'},
                             'note': {'S': '%s of %s'}}}}
                            """.formatted(key(customer, round), 100 - round, CONFIDENTIAL, client.account()))
                    .toList();
            JsonNode left = json("{'orders': " + puts + "}");
            while (!left.isEmpty()) {
                left = client.call("BatchWriteItem", "{'RequestItems': " + left + "}")
                        .path("UnprocessedItems");
            }
            IntStream.range(0, CUSTOMERS).forEach(customer -> phases.put(key(customer, round), "open"));
            String paid = key(round + 1, 0);
            client.call("UpdateItem", """
                    {'TableName': 'orders', 'Key': {%s}, 'UpdateExpression': 'SET phase = :paid',
                     'ExpressionAttributeValues': {':paid': {'S': 'paid'}}}""".formatted(paid));
            phases.put(paid, "paid");
            client.call("DeleteItem", "{'TableName': 'orders', 'Key': {" + key(round, 0) + "}}");
            phases.remove(key(round, 0));
            changes += CUSTOMERS + 2;
        }

        private static String key(int customer, int serial) {
            return "'customer': {'S': '%d'}, 'serial': {'N': '%d'}".formatted(customer, serial);
        }

        /** Checks that the items or index entries are those of the acknowledged writes. */
        void assertCurrent(JsonNode items) {
            Map<String, String> found = new HashMap<>();
            for (JsonNode item : items) {
                String key =
                        key(item.at("/customer/S").asInt(), item.at("/serial/N").asInt());
                found.put(key, item.at("/phase/S").asText());
            }
            assertThat(found).isEqualTo(phases).hasSize(items.size());
        }
    }
}
