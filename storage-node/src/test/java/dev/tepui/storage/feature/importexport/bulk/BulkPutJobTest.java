package dev.tepui.storage.feature.importexport.bulk;

import static dev.tepui.storage.feature.importexport.bulk.BulkPutServer.records;
import static dev.tepui.storage.feature.importexport.bulk.BulkPutServer.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.objectstore.memory.LockedStore;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what bulk puts write and report, through the API and on the real state machines. */
@IntegrationTest
class BulkPutJobTest {
    @TempDir
    private static Path directory;

    private static BulkPutServer server;

    @BeforeAll
    static void start() {
        server = new BulkPutServer(directory);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void shouldHaveTheEffectAndTheErrorsOfPutItem() {
        RandomGenerator random = Seed.random(BulkPutJobTest.class);
        List.of("bulk", "twin").forEach(server::createTable);
        StringBuilder input = new StringBuilder();
        Map<Integer, String> expected = new TreeMap<>();
        for (int index = 0; index < 300; index++) {
            JsonObject record = randomRecord(random);
            input.append(random.nextBoolean() ? record.encode() : record.encodePrettily() + "\n\n");
            JsonObject put =
                    record.copy().put("TableName", "twin").put("ReturnValuesOnConditionCheckFailure", "ALL_OLD");
            JsonObject response = server.call("PutItem", put.encode());
            if (response.containsKey("__type")) {
                expected.put(index, response.getString("message") + " " + response.getJsonObject("Item"));
            }
        }
        server.upload("bulk/records", input.toString());

        JsonObject job = server.run(request("bulk"));

        for (String index : Arrays.asList(null, "local", "global")) {
            assertThat(server.scan("bulk", index))
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(server.scan("twin", index));
        }
        assertThat(changes("bulk")).isNotEmpty().containsExactlyInAnyOrderElementsOf(changes("twin"));
        Map<Integer, String> reported = new TreeMap<>();
        server.output("bulk", "/output/")
                .forEach(line -> reported.put(
                        line.getJsonObject("itemLocation").getInteger("itemIndex"),
                        line.getJsonArray("errorMessages").getString(0) + " "
                                + line.getJsonObject("oldImage", JsonObject.of())
                                        .getJsonObject("Item")));
        assertThat(reported).isEqualTo(expected);
        assertThat(job.getString("BulkOperationStatus")).isEqualTo("COMPLETED_WITH_ERRORS");
        assertThat(job.getInteger("ProcessedItemCount")).isEqualTo(300);
        assertThat(job.getInteger("FailedItemCount"))
                .isEqualTo(server.output("bulk", "/errors/").size());
        assertThat(server.output("bulk", "/condition-check-failures/")).isNotEmpty();
        assertThat(server.manifest("bulk")).containsExactly("records FULLY_PROCESSED [[0,299]]");
        assertThat(server.api().used()).containsKey("written twin").doesNotContainKey("written bulk");
    }

    private static JsonObject randomRecord(RandomGenerator random) {
        String key = "`pk`:{`S`:`p" + random.nextInt(20) + "`},`sk`:{`N`:`" + random.nextInt(2) + "`}";
        String rev = "{`N`:`" + random.nextInt(9) + "`}";
        String item = "`Item`:{" + key + ",`rev`:" + rev + ",`tag`:{`S`:`t}" + random.nextInt(3) + "`}}";
        List<String> records = List.of(
                item,
                "`Item`:{" + key + "}",
                item + ",`ConditionExpression`:`attribute_not_exists(pk)`",
                item + ",`ConditionExpression`:`attribute_not_exists(#r) OR #r < :r`,"
                        + "`ExpressionAttributeNames`:{`#r`:`rev`},`ExpressionAttributeValues`:{`:r`:" + rev + "}",
                item + ",`ConditionExpression`:`rev <`",
                item + ",`ConditionExpression`:`pk.a = rev`",
                item + ",`ConditionExpression`:`rev = rev2`,`ExpressionAttributeValues`:{`:r`:" + rev + "}",
                "`Item`:{`pk`:{`S`:`no sort key`}}",
                "`Item`:{" + key + ",`tag`:{`N`:`1`}}",
                "`Item`:{" + key + ",`set`:{`SS`:[]}}");
        int kind = random.nextInt(random.nextBoolean() ? 4 : records.size());
        return new JsonObject(("{" + records.get(kind) + "}").replace('`', '"'));
    }

    /** The stream's records without their times and sequence numbers. */
    private static List<String> changes(String table) {
        String arn = server.succeed("DescribeTable", "{`TableName`:`" + table + "`}")
                .getJsonObject("Table")
                .getString("LatestStreamArn");
        JsonObject stream = JsonObject.of("StreamArn", arn);
        List<String> changes = new ArrayList<>();
        for (Object shard : server.succeed("DescribeStream", stream.encode())
                .getJsonObject("StreamDescription")
                .getJsonArray("Shards")) {
            stream.put("ShardId", ((JsonObject) shard).getString("ShardId")).put("ShardIteratorType", "TRIM_HORIZON");
            JsonObject iterator = server.succeed("GetShardIterator", stream.encode());
            for (Object record : server.succeed("GetRecords", iterator.encode()).getJsonArray("Records")) {
                JsonObject change = ((JsonObject) record).getJsonObject("dynamodb");
                changes.add(change.getJsonObject("OldImage") + " " + change.getJsonObject("NewImage"));
            }
        }
        return changes;
    }

    @Test
    void shouldCountUsageAsDynamoDbDoes() {
        server.createTable("usage");
        String record = "{`Item`:{`pk`:{`S`:`a`},`sk`:{`N`:`0`},`tag`:{`S`:`%s`},`v`:{`S`:`%s`}}%s}";
        server.upload(
                "usage/a",
                record.formatted("x", "v".repeat(1489), "")
                        + record.formatted("y", "", "")
                        + record.formatted("z", "", ",`ConditionExpression`:`attribute_not_exists(pk)`")
                        + "{`Item`:{}}");

        JsonObject job = server.run(request("usage"));

        // The first item has 1,500 bytes. The second changes the index keys, which takes two writes.
        assertThat(job.getJsonArray("BulkOperationUsage").encode().replace('"', '`'))
                .isEqualTo("[{`TableName`:`usage`,`BulkPutBytes`:10644,`Table`:{`BulkPutBytes`:3548},"
                        + "`GlobalSecondaryIndexes`:{`global`:{`BulkPutBytes`:4024}},"
                        + "`LocalSecondaryIndexes`:{`local`:{`BulkPutBytes`:3072}}}]");
        assertThat(job.getLong("ProcessedInputBytes")).isPositive().isEqualTo(job.getLong("TotalInputBytes"));
    }

    @Test
    void shouldSkipTheRestOfAnUnreadableObject() {
        server.createTable("broken");
        server.upload("broken/a", records("a", 2) + "{`Item`:oops}" + records("lost", 2));
        server.upload("broken/b", "");
        server.upload("broken/c", "[]");
        for (String name : List.of("d", "e", "f")) {
            server.upload("broken/" + name, records(name, 3));
        }

        JsonObject job = server.run(request("broken"));

        assertThat(job.getString("BulkOperationStatus")).isEqualTo("COMPLETED_WITH_ERRORS");
        assertThat(job.getInteger("ProcessedItemCount")).isEqualTo(13);
        assertThat(job.getInteger("FailedItemCount")).isEqualTo(2);
        assertThat(server.scan("broken", null)).hasSize(11);
        assertThat(server.manifest("broken"))
                .containsExactly(
                        "a PARTIALLY_PROCESSED [[0,1]]",
                        "b FULLY_PROCESSED []",
                        "c NOT_PROCESSED []",
                        "d FULLY_PROCESSED [[0,2]]",
                        "e FULLY_PROCESSED [[0,2]]",
                        "f FULLY_PROCESSED [[0,2]]");
        assertThat(server.output("broken", "/errors/"))
                .hasSize(2)
                .allSatisfy(line -> assertThat(line.encode())
                        .contains("Remainder of the file will not be processed")
                        .doesNotContain("itemIndex"));
    }

    @Test
    void shouldWriteTheOtherObjectsWhenOneCannotBeDecompressed() throws IOException {
        server.createTable("zipped");
        ByteArrayOutputStream members = new ByteArrayOutputStream();
        for (String key : List.of("a", "b")) {
            try (OutputStream member = new GZIPOutputStream(members)) {
                member.write(("{Item: {pk: \"" + key + "\", sk: 1.}}").getBytes(StandardCharsets.UTF_8));
            }
        }
        server.files().bucket("input").put("zipped/good", members.toByteArray());
        server.files().bucket("input").put("zipped/truncated", Arrays.copyOf(members.toByteArray(), 12));
        server.upload("zipped/plain", "{Item: {pk: `c`, sk: 1.}}");
        JsonObject request = request("zipped");
        request.getJsonObject("InputS3Configuration").put("InputFormat", "ION").put("InputCompressionType", "GZIP");

        JsonObject job = server.run(request);

        assertThat(job.getString("FailureCode")).isEqualTo("ValidationException");
        assertThat(job.getString("FailureMessage")).contains("failed validation checks");
        assertThat(server.scan("zipped", null)).hasSize(2);
        assertThat(server.manifest("zipped"))
                .containsExactly(
                        "good FULLY_PROCESSED [[0,1]]", "plain NOT_PROCESSED []", "truncated NOT_PROCESSED []");
        assertThat(server.output("zipped", "/errors/"))
                .extracting(line -> line.getJsonArray("errorMessages").getString(0))
                .containsExactly("The S3 object could not be decompressed", "The S3 object could not be decompressed");
    }

    @Test
    void shouldWriteItsReportsAndManifestToLockedBuckets(@TempDir Path buckets) {
        try (BulkPutServer locked = new BulkPutServer(buckets, LockedStore::ofAll)) {
            locked.createTable("locked");
            locked.upload("locked/records", BulkPutServer.records("a", 2) + "{`Item`:{}}");

            JsonObject job = locked.run(request("locked"));

            assertThat(job.getString("BulkOperationStatus")).isEqualTo("COMPLETED_WITH_ERRORS");
            assertThat(locked.manifest("locked")).containsExactly("records FULLY_PROCESSED [[0,2]]");
            assertThat(locked.output("locked", "/errors/")).hasSize(1);
        }
    }

    @Test
    void shouldCompleteWithoutInputAndDeleteTheWorkingFilesOfEarlierJobs() {
        server.createTable("empty");
        server.upload("other", "");
        server.run(request("empty"));

        JsonObject job = server.run(request("empty"));

        assertThat(job.getString("BulkOperationStatus")).isEqualTo("COMPLETED");
        String id = job.getString("BulkOperationArn").replaceFirst(".*/", "");
        assertThat(directory.resolve(
                        "output/empty/AWSDynamoDB/BulkOperation/000000000000:" + id + "/manifest-files.json"))
                .isEmptyFile();
        assertThat(directory.resolve("backups/pools/pool/bulk-puts").toFile().list())
                .containsExactly(id);
        assertThat(server.call(
                                "CancelBulkOperation",
                                JsonObject.of("BulkOperationArn", job.getString("BulkOperationArn"))
                                        .encode())
                        .getString("message"))
                .endsWith("already in terminal state: COMPLETED");
    }

    @ParameterizedTest
    @CsvSource({"missing, S3NoSuchBucket", "forbidden, S3AccessDenied", "backups, S3AccessDenied"})
    void shouldFailWithoutAManifestWhenTheInputCannotBeListed(String bucket, String code) {
        server.createTable(bucket);
        JsonObject request = request(bucket);
        request.getJsonObject("InputS3Configuration").put("S3Bucket", bucket);

        JsonObject job = server.run(request);

        assertThat(job.getString("FailureCode")).isEqualTo(code);
        assertThat(job.fieldNames()).doesNotContain("TotalInputBytes");
        assertThat(server.output(bucket, "")).isEmpty();
    }

    @Test
    void shouldWriteAllItemsBeforeItFailsForItsOutput() {
        server.createTable("silent");
        server.upload("silent/a", "{`Item`:{}}" + records("a", 5));
        JsonObject request = request("silent");
        request.getJsonObject("OutputS3Configuration").put("S3Bucket", "forbidden");

        JsonObject job = server.run(request);

        assertThat(job.getString("FailureCode")).isEqualTo("S3AccessDenied");
        assertThat(job.getString("FailureMessage")).startsWith("Manifest is not available.");
        assertThat(server.scan("silent", null)).hasSize(5);
        assertThat(directory.resolve("forbidden")).doesNotExist();
    }

    @Test
    void shouldReplaceLargeItemsOverSeveralEntries() {
        server.createTable("large");
        StringBuilder small = new StringBuilder();
        for (int sk = 0; sk < 8; sk++) {
            String key = "`pk`:{`S`:`a`},`sk`:{`N`:`" + sk + "`}";
            server.succeed(
                    "PutItem", "{`TableName`:`large`,`Item`:{" + key + ",`v`:{`S`:`" + "v".repeat(390_000) + "`}}}");
            small.append("{`Item`:{").append(key).append("}}");
        }
        server.upload("large/a", small.toString());
        AtomicInteger entries = new AtomicInteger();
        server.interceptor = write -> {
            entries.incrementAndGet();
            return write.get();
        };

        JsonObject job = server.run(request("large"));

        server.interceptor = Supplier::get;
        assertThat(job.getInteger("ProcessedItemCount")).isEqualTo(8);
        assertThat(server.scan("large", null)).hasSize(8).noneMatch(item -> item.containsKey("v"));
        assertThat(entries).as("at most three of the items in an entry").hasValueGreaterThanOrEqualTo(3);
    }
}
