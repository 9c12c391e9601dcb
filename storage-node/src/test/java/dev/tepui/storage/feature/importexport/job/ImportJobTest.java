package dev.tepui.storage.feature.importexport.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.background.job.JobScheduler;
import dev.tepui.storage.background.load.ScratchFiles;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.confined.ConfinedStores;
import dev.tepui.storage.objectstore.confined.StoreLocation;
import dev.tepui.storage.objectstore.directory.DirectoryStores;
import dev.tepui.storage.objectstore.memory.LockedStore;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.RealTime;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.testing.IntegrationTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests import jobs on the real state machines. */
@IntegrationTest
class ImportJobTest {
    private static final ApiModel MODEL =
            ApiModel.load(Set.of("ImportTable", "CreateTable", "PutItem", "DescribeLimits"));
    private static final String ID = "01764000000125-0000000a";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int ITEMS = 300;
    private static final int FILES = 10;

    private final InMemoryPool pool = new InMemoryPool();
    private final RealTime time = new RealTime();
    private final BackgroundRunner runner = new BackgroundRunner(time, new BackgroundBudget(time, 1));

    @TempDir
    private Path directory;

    private ObjectStores stores;
    private JobScheduler jobs;

    @BeforeEach
    void start() {
        pool.write(Replica.CATALOGUE, new Command.RaiseVersion(PoolVersion.NEWEST));
        // Only the job runner under test may finish jobs.
        pool.stopBackups(true);
        stores = new DirectoryStores(directory, "backups");
        startJobs(stores);
    }

    private void startJobs(ObjectStores stores) {
        ImportJob importing = new ImportJob(
                pool,
                runner,
                pool,
                stores,
                new ImportTableCreator(pool, pool, pool, "us-east-1", new Random(1)),
                MODEL,
                new ScratchFiles(directory.resolve("scratch"), () -> Long.MAX_VALUE, false));
        jobs = new JobScheduler(
                new JobScheduler.Parts(
                        pool, pool::current, group -> true, FakePoolTime.of(pool::nowMillis), runner, () -> false),
                Map.of(Job.Import.class, importing));
        jobs.start();
    }

    @AfterEach
    void stop() {
        jobs.close();
        runner.close();
        time.close();
    }

    @Test
    void shouldCreateATableFromAllFilesUnderThePrefix() throws IOException {
        long bytes = 0;
        for (int file = 0; file < FILES; file++) {
            StringBuilder lines = new StringBuilder();
            for (int id = file; id < ITEMS; id += FILES) {
                lines.append("{\"Item\":{\"id\":{\"N\":\"").append(id).append("\"},\"name\":{\"S\":\"é\"}}}\n");
            }
            byte[] content = lines.toString().getBytes(StandardCharsets.UTF_8);
            bytes += content.length;
            bucket().put("a/data/" + file + ".json.gz", gzip(content));
        }
        bucket().put("a/manifest.json", new byte[] {1});
        bucket().put("a/data/empty", new byte[0]);

        Job job = run("\"S3KeyPrefix\":\"a/data/\"", "DYNAMODB_JSON\",\"InputCompressionType\":\"GZIP");

        assertThat(job.status()).isEqualTo(Job.Status.COMPLETED);
        assertThat(job.counts()).isEqualTo(new Job.Counts(ITEMS, ITEMS, bytes, 0));
        Table table = opened();
        for (int id = 0; id < ITEMS; id++) {
            assertThat(stored(table, id)).containsEntry("name", new AttributeValue.S("é"));
        }
    }

    @Test
    void shouldImportValidItemsAndReportInvalidOnes() throws IOException {
        bucket().put("people.csv", "id;name\r\n1;Ann\r\n;Bob\r\n2;\r\n".getBytes(StandardCharsets.UTF_8));

        Job job = run("\"S3KeyPrefix\":\"people\"", "CSV");

        assertThat(job.status()).isEqualTo(Job.Status.FAILED);
        assertThat(job.failure().code()).isEqualTo("ItemValidationError");
        assertThat(job.failure().message())
                .contains("The first error is in people.csv at item index 1: ")
                .endsWith("Missing the key id in the item");
        assertThat(job.counts()).isEqualTo(new Job.Counts(3, 2, 26, 1));
        Table table = opened();
        assertThat(stored(table, 1)).containsEntry("name", new AttributeValue.S("Ann"));
        assertThat(stored(table, 2)).containsOnlyKeys("id");
        StringBuilder report = new StringBuilder();
        bucket().list(
                        "tepui-import-errors/" + ID + "/",
                        entry -> report.append(text(entry.name())).length() > 0);
        assertThat(report)
                .hasToString("{\"itemS3Pointer\":{\"bucket\":\"mine\",\"key\":\"people.csv\",\"itemIndex\":1},"
                        + "\"importArn\":\"arn:aws:dynamodb:us-east-1:000000000000:table/people/import/" + ID + "\","
                        + "\"errorMessages\":[\"One or more parameter values were invalid: "
                        + "Missing the key id in the item\"]}\n");
    }

    @Test
    void shouldQuoteAnInvalidValueOnlyInTheReport() {
        bucket().put("people", "{\"Item\":{\"id\":{\"N\":\"ada@example.com\"}}}".getBytes(StandardCharsets.UTF_8));

        Job job = run("\"S3KeyPrefix\":\"people\"", "DYNAMODB_JSON");

        assertThat(job.failure().message())
                .endsWith("The first error is in people at item index 0.")
                .doesNotContain("ada@");
        StringBuilder report = new StringBuilder();
        bucket().list(
                        "tepui-import-errors/",
                        entry -> report.append(text(entry.name())).length() > 0);
        assertThat(report).contains("ada@example.com");
    }

    @Test
    void shouldSkipItemsWithInvalidVectors() {
        String good = "{\"Item\":{\"id\":{\"N\":\"1\"},\"emb\":{\"L\":[{\"N\":\"1\"},{\"N\":\"2\"}]}}}\n";
        String bad = "{\"Item\":{\"id\":{\"N\":\"2\"},\"emb\":{\"L\":[{\"N\":\"1\"}]}}}\n";
        bucket().put("vectors", (good + bad).getBytes(StandardCharsets.UTF_8));

        Job job = run(
                "\"S3KeyPrefix\":\"\"",
                "DYNAMODB_JSON",
                ",\"VectorIndexes\":[{\"IndexName\":\"near\",\"VectorAttribute\":{\"AttributeName\":\"emb\"},"
                        + "\"Projection\":{\"ProjectionType\":\"ALL\"},\"Dimensions\":2,"
                        + "\"DistanceFunction\":\"COSINE\"}]");

        assertThat(job.counts().items()).isEqualTo(1);
        assertThat(job.failure().code()).isEqualTo("ItemValidationError");
        assertThat(opened().definition().vectorIndexes()).hasSize(1);
    }

    @Test
    void shouldReportAFileThatDoesNotMatchTheRequest() {
        bucket().put("plain", "{\"Item\":{\"id\":{\"N\":\"1\"}}}".getBytes(StandardCharsets.UTF_8));

        Job job = run("\"S3KeyPrefix\":\"\"", "ION\",\"InputCompressionType\":\"GZIP");

        assertThat(job.counts()).isEqualTo(new Job.Counts(1, 0, 0, 1));
        assertThat(job.failure().code()).isEqualTo("ItemValidationError");
    }

    @ParameterizedTest
    @ValueSource(strings = {"b/file", "a/_SUCCESS"})
    void shouldCreateNoTableFromAPrefixWithoutInput(String object) {
        bucket().put(object, new byte[0]);

        Job job = run("\"S3KeyPrefix\":\"a/\"", "CSV");

        assertThat(job.status()).isEqualTo(Job.Status.FAILED);
        assertThat(job.failure().code()).isEqualTo("S3NoSuchKey");
        assertThat(job.failure().message()).contains("bucket mine", "prefix 'a/'");
        assertThat(pool.current().get("people")).isNull();
    }

    @Test
    void shouldImportTheExportOfAnEmptyTable() throws IOException {
        bucket().put("data/a.json.gz", gzip(new byte[0]));

        Job job = run("\"S3KeyPrefix\":\"data/\"", "DYNAMODB_JSON\",\"InputCompressionType\":\"GZIP");

        assertThat(job.status()).isEqualTo(Job.Status.COMPLETED);
    }

    @Test
    void shouldReportTruncatedAndEmptyFilesToALockedBucket() throws IOException {
        byte[] member = gzip("{\"Item\":{\"id\":{\"N\":\"1\"}}}\n".getBytes(StandardCharsets.UTF_8));
        byte[] truncated = Arrays.copyOf(member, member.length + 5);
        System.arraycopy(member, 0, truncated, member.length, 5);
        bucket().put("data/truncated", truncated);
        bucket().put("data/empty.json.gz", new byte[0]);
        jobs.close();
        startJobs(LockedStore.ofAll(stores));

        Job job = run("\"S3KeyPrefix\":\"data/\"", "DYNAMODB_JSON\",\"InputCompressionType\":\"GZIP");

        assertThat(job.counts().items()).isEqualTo(1);
        assertThat(job.counts().errors()).isEqualTo(2);
        assertThat(job.failure().message())
                .contains("The rest of the file cannot be read")
                .endsWith("truncated");
    }

    @Test
    void shouldCreateNoTableWhenTheBucketIsMissing() {
        Job job = run("\"S3KeyPrefix\":\"a\"", "ION");

        assertThat(job.status()).isEqualTo(Job.Status.FAILED);
        assertThat(job.failure().code()).isEqualTo("S3NoSuchBucket");
        assertThat(job.failure().message()).startsWith("The specified bucket does not exist");
        assertThat(pool.current().get("people")).isNull();
    }

    @Test
    void shouldCreateNoTableFromAPrefixAboveBackups() {
        bucket().put("shop/backups/pools/a", new byte[] {1});
        confineTo("*");

        Job job = run("\"S3KeyPrefix\":\"shop/\"", "CSV");

        assertThat(job.failure().code()).isEqualTo("S3AccessDenied");
        assertThat(job.failure().message()).contains("mine/shop/backups/ holds the backups");
        assertThat(pool.current().get("people")).isNull();
    }

    @Test
    void shouldWriteTheErrorReportInsideTheAllowedLocation() {
        bucket().put("files/people.csv", "id;name\n;Bob\n".getBytes(StandardCharsets.UTF_8));
        confineTo("mine/files");

        Job job = run("\"S3KeyPrefix\":\"files/\"", "CSV");

        String reports = "files/tepui-import-errors/" + ID + "/";
        assertThat(job.counts().errors()).isEqualTo(1);
        assertThat(job.failure().message()).contains(reports);
        assertThat(directory.resolve("mine").resolve(reports)).isNotEmptyDirectory();
    }

    private void confineTo(String location) {
        jobs.close();
        startJobs(new ConfinedStores(
                stores, StoreLocation.parse("mine/shop/backups"), List.of(StoreLocation.parse(location))));
    }

    private Table opened() {
        await().atMost(PATIENCE).until(() -> pool.current().get("people").status() == Table.Status.ACTIVE);
        return pool.current().get("people");
    }

    private ObjectStore bucket() {
        return stores.bucket("mine");
    }

    private String text(String name) {
        try (InputStream in = bucket().get(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(content);
        }
        return compressed.toByteArray();
    }

    /** Runs an import and returns the finished job. */
    private Job run(String source, String format) {
        return run(source, format, "");
    }

    private Job run(String source, String format, String moreOfTheTable) {
        String request = "{\"S3BucketSource\":{\"S3Bucket\":\"mine\"," + source + "},\"InputFormat\":\"" + format
                + "\",\"TableCreationParameters\":{\"TableName\":\"people\",\"AttributeDefinitions\":"
                + "[{\"AttributeName\":\"id\",\"AttributeType\":\"N\"}],\"KeySchema\":"
                + "[{\"AttributeName\":\"id\",\"KeyType\":\"HASH\"}],\"BillingMode\":\"PAY_PER_REQUEST\""
                + moreOfTheTable + "}}";
        Job job = new Job(
                ID,
                new Job.Import(0, request),
                pool.count(),
                Collections.emptySortedSet(),
                Job.Status.RUNNING,
                pool.nowMillis(),
                0,
                Job.Counts.NONE,
                null);
        pool.write(Replica.CATALOGUE, new Command.BeginJob(job, null));
        await().atMost(PATIENCE).until(() -> pool.current().jobs().get(ID).status() != Job.Status.RUNNING);
        return pool.current().jobs().get(ID);
    }

    private Map<String, AttributeValue> stored(Table table, int id) {
        KeyCodec.Key key = KeyCodec.of(table).encode(Map.of("id", new AttributeValue.N(BigDecimal.valueOf(id))));
        Read read = new Read.GetItem(ItemKey.of(table.number(), key));
        ReadReply reply = pool.read(pool.groupOf(key.hash()), read, true)
                .toCompletableFuture()
                .join();
        return ItemCodec.decode(((ReadReply.ItemIs) reply).item().array()).attributes();
    }
}
