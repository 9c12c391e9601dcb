package dev.tepui.storage.process;

import static dev.tepui.storage.process.LargeInputs.each;
import static dev.tepui.storage.process.LargeInputs.gzip;
import static dev.tepui.storage.process.LargeInputs.hex;
import static dev.tepui.storage.process.LargeInputs.item;
import static dev.tepui.storage.process.LargeInputs.list;
import static dev.tepui.storage.process.LargeInputs.nestedMaps;
import static dev.tepui.storage.process.LargeInputs.times;
import static dev.tepui.storage.process.LargeInputs.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.server.RawDax;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No input exhausts the default heap of 256 MiB. All tests share one process, which exits when it runs out. */
@SystemTest
@IntegrationTest
class DefaultHeapProcessTest {
    private static final String ADDRESS = new LoopbackNetwork().address(1);
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String TOO_LARGE = "Item size has exceeded the maximum allowed size";
    private static final String THROTTLED = "ThrottlingException";
    private static final String EMPTY_MAP = "{\"M\":{}}";
    private static final String NUMBER = "{\"N\":\"11\"}";
    private static final String TABLE = "\"TableName\":\"heap\"";
    private static final String KEY = "\"Key\":{\"id\":{\"S\":\"0\"}}";
    private static final long DAX_PUT_ITEM = -2106490455L;
    private static final long DAX_SCAN = -1875390620L;

    /** The errors of a member whose CPU is busy, and of a transaction that meets its own earlier attempt. */
    private static final Predicate<String> IS_TRANSIENT = Pattern.compile("try again shortly|Too many concurrent"
                    + "|temporarily unavailable|outcome of the request is unknown"
                    + "|TransactionInProgress|TransactionConflict")
            .asPredicate();

    @TempDir
    static Path root;

    private static NodeProcess node;
    private static HttpClient client;

    @BeforeAll
    static void start() throws Exception {
        String sessionKey = Base64.getEncoder().encodeToString(new byte[32]);
        Path access = Files.writeString(
                root.resolve("access.json"),
                "{\"authentication\":\"Observe\",\"sessionKeys\":[{\"number\":1,\"key\":\"" + sessionKey + "\"}]}");
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        node = new NodeProcess(root, "a-0", ADDRESS)
                .with("TEPUI_ACCELERATOR", "true")
                .with("TEPUI_GROUPS", "24")
                .with("TEPUI_ACCESS_FILE", access.toString())
                .with("TEPUI_OBJECT_STORE", "file://" + Files.createDirectories(root.resolve("objects")))
                .start();
        await().atMost(PATIENCE).until(node::isReady);
        assertThat(call("CreateTable", NodeProcessTest.table("heap").encode())).contains("TableDescription");
        await().atMost(PATIENCE)
                .until(() -> call("DescribeTable", "{" + TABLE + "}").contains("\"TableStatus\":\"ACTIVE\""));
    }

    @AfterEach
    void checkThatTheMemberStillServes() {
        await().atMost(PATIENCE).until(() -> node.isReady() || !node.isAlive());
        assertThat(node.log().lines().filter(line -> line.contains("OutOfMemoryError")))
                .isEmpty();
        assertThat(node.isAlive()).isTrue();
        assertThat(put(NUMBER)).isEqualTo("{}");
    }

    @AfterAll
    static void stop() {
        node.close();
        client.shutdownNow();
    }

    @Test
    void shouldRejectOversizedItems() {
        assertThat(put(list(760_000, "{\"M\":{\"a\":" + EMPTY_MAP + "}}"))).contains(TOO_LARGE);
        assertThat(put("{\"S\":\"€" + "x".repeat(16_000_000) + "\"}")).contains(TOO_LARGE);
        assertThat(put("{\"SS\":[" + times(1_000_000, "\"\"") + "]}")).contains(TOO_LARGE);
        assertThat(put("{\"M\":{" + each(200_000, i -> "\"" + i + "\":" + EMPTY_MAP) + "}}"))
                .contains(TOO_LARGE);
        assertThat(put("{\"M\":{\"" + "x".repeat(1_000_000) + "\":" + EMPTY_MAP + "}}"))
                .contains("Attribute name is too large");
    }

    @Test
    void shouldRejectOversizedKeysAndParameters() {
        String value = nestedMaps(4000);

        assertThat(call("GetItem", "{" + TABLE + ",\"Key\":{\"id\":" + value + "}}"))
                .contains("does not match the schema");
        assertThat(call("Scan", "{" + TABLE + ",\"ExpressionAttributeValues\":{\":v\":" + value + "}}"))
                .contains("ExpressionAttributeValues exceeds max size");
        assertThat(call("DeleteItem", "{" + TABLE + "," + KEY + ",\"Expected\":{\"v\":{\"Value\":" + value + "}}}"))
                .contains(TOO_LARGE);
        assertThat(call("ExecuteStatement", "{\"Statement\":\"x\",\"Parameters\":[" + value + "]}"))
                .contains("Parameters exceeds max size");
    }

    @Test
    void shouldRejectLongListsAndTexts() {
        String large = "(".repeat(3_000_000);

        assertThat(call("TransactWriteItems", "{\"TransactItems\":[" + times(1_500_000, "{\"Put\":{}}") + "]}"))
                .contains("less than or equal to 100");
        assertThat(call(
                        "GetItem",
                        "{" + TABLE + "," + KEY + ",\"AttributesToGet\":[" + times(4_000_000, "\"a\"") + "]}"))
                .contains("AttributesToGet exceeds max size");
        assertThat(call(
                        "BatchWriteItem",
                        "{\"RequestItems\":{\"" + "€".repeat(80_000) + "\":[" + times(200, "null") + "]}}"))
                .contains("ValidationException");
        assertThat(call("Scan", "{" + TABLE + ",\"FilterExpression\":\"" + large + "\"}"))
                .contains("Expression size has exceeded");
        assertThat(call("ExecuteStatement", "{\"Statement\":\"" + large + "\"}"))
                .contains("8192");
        assertThat(call(
                        "PutResourcePolicy",
                        "{\"ResourceArn\":\"arn:aws:dynamodb:us-east-1:000000000000:table/heap\",\"Policy\":\"["
                                + times(1_000_000, "{}") + "]\"}"))
                .contains("ValidationException");
    }

    @Test
    void shouldRetainNothingOfUnknownMembers() {
        assertThat(call("ListTables", "{\"x\":[" + times(4_000_000, "{}") + "]}"))
                .contains("TableNames");
        // Jackson's cache of names outlives a request.
        for (int request = 0; request < 16; request++) {
            String prefix = request + "x".repeat(200_000);
            assertThat(call("ListTables", "{" + each(50, i -> "\"" + prefix + i + "\":0") + "}"))
                    .contains("TableNames");
        }
    }

    @Test
    void shouldBoundBodiesOfTinyParts() throws IOException {
        byte[] emptyMembers = hex(HexFormat.of().formatHex(gzip("")).repeat(100_000));
        assertThat(send("ListTables", emptyMembers).join()).contains("SerializationException");

        try (Socket socket = new Socket(ADDRESS, 8000)) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream()
                    .write(utf8("POST / HTTP/1.1\r\nHost: x\r\nX-Amz-Target: DynamoDB_20120810.ListTables\r\n"
                            + "Content-Type: application/x-amz-json-1.0\r\nConnection: close\r\n"
                            + "Transfer-Encoding: chunked\r\n\r\n1\r\n{\r\n" + "1\r\n \r\n".repeat(1_500_000)
                            + "1\r\n}\r\n0\r\n\r\n"));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("TableNames");
        }
    }

    @Test
    void shouldWriteFullBatchesOfTinyElements() {
        String numbers = list(55_000, NUMBER);
        String maps = nestedMaps(300);
        String batch = each(25, id -> "{\"PutRequest\":{\"Item\":" + item(100 + id, numbers) + "}}");
        String transaction = each(100, id -> "{\"Put\":{" + TABLE + ",\"Item\":" + item(200 + id, maps) + "}}");

        assertThat(put(nestedMaps(3200))).isEqualTo("{}");
        assertThat(call("BatchWriteItem", "{\"RequestItems\":{\"heap\":[" + batch + "]}}"))
                .contains("UnprocessedItems");
        assertThat(call("TransactWriteItems", "{\"ClientRequestToken\":\"t\",\"TransactItems\":[" + transaction + "]}"))
                .isEqualTo("{}");

        assertThat(call("GetItem", "{" + TABLE + ",\"ConsistentRead\":true,\"Key\":{\"id\":{\"S\":\"299\"}}}")
                        .equals("{\"Item\":" + item(299, maps) + "}"))
                .isTrue();
    }

    @Test
    void shouldThrottleConcurrentItemsOfTinyElements() {
        byte[] body = gzip("{" + TABLE + ",\"Item\":" + item(1, nestedMaps(3200)) + "}");

        List<CompletableFuture<String>> responses =
                Stream.generate(() -> send("PutItem", body)).limit(40).toList();

        assertThat(responses.stream().map(CompletableFuture::join))
                .contains("{}")
                .allMatch(response -> response.equals("{}") || response.contains(THROTTLED));
    }

    @Test
    void shouldThrottleTransactionsThatMultiplyAValue() {
        String check = "\",\"ExpressionAttributeValues\":{\":v\":" + nestedMaps(60) + "}}}";
        String actions = each(
                100,
                id -> "{\"ConditionCheck\":{" + TABLE + ",\"Key\":{\"id\":{\"S\":\"" + id
                        + "\"}},\"ConditionExpression\":\"v IN (" + times(100, ":v") + ")" + check);

        assertThat(call("TransactWriteItems", "{\"TransactItems\":[" + actions + "]}"))
                .contains(THROTTLED, "Split it");
    }

    @Test
    void shouldExecuteAFullTransactionOfLongStatements() {
        String statements = each(
                100,
                id -> "{\"Statement\":\"INSERT INTO heap VALUE {'id':'s" + id + "','v':[" + times(4000, "1") + "]}\"}");

        assertThat(call(
                        "ExecuteTransaction",
                        "{\"ClientRequestToken\":\"s\",\"TransactStatements\":[" + statements + "]}"))
                .contains("Responses");
    }

    @Test
    void shouldUpdateStoredItemsOfTinyElementsInAllGroupsAtOnce() {
        String value = nestedMaps(3200);
        List<String> keys = new ArrayList<>();
        for (int id = 500; id < 532; id++) {
            assertThat(call("PutItem", "{" + TABLE + ",\"Item\":" + item(id, value) + "}"))
                    .isEqualTo("{}");
            keys.add("{" + TABLE + ",\"Key\":{\"id\":{\"S\":\"" + id + "\"}},");
        }

        byte[][] updates = keys.stream()
                .map(key -> gzip(key + "\"UpdateExpression\":\"SET w = id\"}"))
                .toArray(byte[][]::new);

        for (int round = 0; round < 2; round++) {
            List<CompletableFuture<String>> responses =
                    Stream.of(updates).map(update -> send("UpdateItem", update)).toList();
            // On a slow machine an update may time out, which is an error but no crash.
            assertThat(responses.stream().map(CompletableFuture::join)).contains("{}");
        }
    }

    @Test
    void shouldThrottleAResponseThatIsFortyTimesItsItems() {
        String value = list(130_000, "{\"N\":\"1e125\"}");
        for (int id = 400; id < 410; id++) {
            assertThat(call("PutItem", "{" + TABLE + ",\"Item\":" + item(id, value) + "}"))
                    .isEqualTo("{}");
        }
        String keys = each(10, i -> "{\"id\":{\"S\":\"" + (400 + i) + "\"}}");

        assertThat(call(
                        "BatchGetItem",
                        "{\"RequestItems\":{\"heap\":{\"ConsistentRead\":true,\"Keys\":[" + keys + "]}}}"))
                .contains(THROTTLED, "Split it");
        assertThat(call("GetItem", "{" + TABLE + ",\"Key\":{\"id\":{\"S\":\"400\"}}}")
                        .length())
                .isGreaterThan(17_000_000);
    }

    @Test
    void shouldRejectOversizedCbor() throws IOException {
        byte[] maps = hex("9f" + "a100a0".repeat(3_000_000) + "ff");
        Consumer<CborWriter> table = out -> out.bytes(utf8("heap"));

        try (RawDax dax = new RawDax(ADDRESS, 8111, PATIENCE)) {
            dax.send(RawDax.handshake(1));
            dax.send(RawDax.request(
                    DAX_PUT_ITEM,
                    table.andThen(out -> out.bytes(utf8("1")).bytes(maps).nil())));
            assertThat(dax.readFrame().message()).isEqualTo(TOO_LARGE);
            dax.send(RawDax.request(
                    DAX_SCAN,
                    table.andThen(out -> out.beginMap(1).key(10).bytes(maps).endMap())));
            assertThat(dax.readFrame().message()).isEqualTo(TOO_LARGE);
            dax.send(RawDax.request(DAX_SCAN, table), maps);
            assertThat(dax.readFrame().message()).isEqualTo(TOO_LARGE);
            dax.send(RawDax.request(
                    DAX_PUT_ITEM, table.andThen(out -> out.bytes(maps).nil().nil())));
            assertThat(dax.readFrame().message()).contains("a key has more than");
        }
    }

    @Test
    void shouldBoundTheTokenServiceAndTheAdminApi() throws Exception {
        HttpRequest form = HttpRequest.newBuilder(URI.create("http://" + ADDRESS + ":8000/"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("a=&".repeat(30_000)))
                .build();

        assertThat(client.send(form, HttpResponse.BodyHandlers.discarding()).statusCode())
                .isEqualTo(413);
        assertThat(node.admin("PUT", "/v1/tables/large", "{\"x\":[" + times(85_000, "{}") + "]}")
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void shouldRejectOversizedCsvRows() throws IOException {
        byte[] commas = gzip("id,v\n" + ",".repeat(60_000_000) + "\n1,kept\n");

        assertThat(importErrors("commas", "CSV", "GZIP", commas)).contains("Line 2: " + TOO_LARGE);
        // The table is ACTIVE as soon as the import has ended.
        assertThat(call("Scan", "{\"TableName\":\"commas\",\"ConsistentRead\":true}"))
                .contains("kept");
    }

    @Test
    void shouldRejectOversizedJsonLines() throws IOException {
        byte[] line = gzip("{\"Item\":" + item(1, nestedMaps(45_000)) + "}\n");

        assertThat(importErrors("lines", "DYNAMODB_JSON", "GZIP", line, line)).contains(TOO_LARGE);
    }

    @Test
    void shouldRejectOversizedIon() throws IOException {
        String errors = importErrors(
                "ion",
                "ION",
                "GZIP",
                gzip("{Item:{v:[" + times(1_000_000, "{a:{}}") + "]}}"),
                gzip("{x:" + "[".repeat(1_000_000)),
                gzip("{Item:{v:" + "a::".repeat(2_000_000) + "[]}}"),
                gzip("{Item:{v:1" + "0".repeat(2_000_000) + "}}"),
                // Symbol tables with a name that declares 1 GB, and with four million empty names.
                gzip(hex("e00100ea" + "ee037f7f7f958183de037f7f7f8d87be037f7f7f868e037f7f7f80" + "00".repeat(100))),
                gzip(hex("e00100ea" + "ee0200008d8183de0200008687be02000080" + "80".repeat(1 << 22))));

        assertThat(errors).contains(TOO_LARGE, "too long", "38 significant digits");
    }

    @Test
    void shouldRejectLargeZstandardWindows() throws IOException {
        // A window of 1 GiB, and 8,000 blocks that each repeat a line feed 131,072 times.
        byte[] frame = hex("28b52ffd00a0" + "0200100a".repeat(8000) + "0300100a");

        assertThat(importErrors("window", "DYNAMODB_JSON", "ZSTD", frame)).contains("without --long");
    }

    /** Imports the files into a new table, and returns the error reports. */
    private static String importErrors(String table, String format, String compression, byte[]... files)
            throws IOException {
        Path bucket = Files.createDirectories(root.resolve("objects").resolve(table));
        for (int i = 0; i < files.length; i++) {
            Files.write(bucket.resolve("file" + i), files[i]);
        }
        JsonObject request = new JsonObject()
                .put("S3BucketSource", new JsonObject().put("S3Bucket", table))
                .put("InputFormat", format)
                .put("InputCompressionType", compression)
                .put("TableCreationParameters", NodeProcessTest.table(table));
        String begun = await().atMost(PATIENCE)
                .until(() -> call("ImportTable", request.encode()), response -> response.contains("ImportArn"));
        String arn =
                new JsonObject(begun).getJsonObject("ImportTableDescription").getString("ImportArn");
        String ended = await().atMost(PATIENCE)
                .until(
                        () -> call("DescribeImport", "{\"ImportArn\":\"" + arn + "\"}"),
                        response -> !response.contains("IN_PROGRESS"));
        assertThat(ended).contains("ItemValidationError");
        StringBuilder errors = new StringBuilder();
        try (Stream<Path> reports = Files.walk(bucket.resolve("tepui-import-errors"))) {
            for (Path report : reports.filter(Files::isRegularFile).toList()) {
                errors.append(Files.readString(report));
            }
        }
        return errors.toString();
    }

    private static String put(String value) {
        return call("PutItem", "{" + TABLE + ",\"Item\":" + item(0, value) + "}");
    }

    /** Retries as an SDK does, because these requests take seconds if other processes use the CPU. */
    private static String call(String operation, String body) {
        byte[] gzipped = gzip(body);
        return await(operation)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(() -> send(operation, gzipped).join(), IS_TRANSIENT.negate());
    }

    private static CompletableFuture<String> send(String operation, byte[] gzipped) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + ADDRESS + ":8000/"))
                .timeout(PATIENCE)
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("Content-Encoding", "gzip")
                .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                .POST(HttpRequest.BodyPublishers.ofByteArray(gzipped))
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(HttpResponse::body);
    }
}
