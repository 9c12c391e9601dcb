package dev.tepui.storage.feature.importexport.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.feature.backup.file.MemoryScratch;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.directory.DirectoryStores;
import dev.tepui.storage.objectstore.memory.LockedStore;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.testing.IntegrationTest;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that exports are compatible with scripts written for AWS: manifests, checksums, and the right items in the
 * listed files.
 */
@IntegrationTest
@ParameterizedClass(name = "locked buckets: {0}")
@ValueSource(booleans = {false, true})
class ExportJobTest {
    private static final ApiModel MODEL = ApiModel.load(Set.of("ExportTableToPointInTime"));
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int GROUPS = 3;
    private static final int KEYS = 60;
    private static final Archive ARCHIVE = new Archive("pool", "table-id", "continuous-1", GROUPS);
    private static final String ARN = "arn:aws:dynamodb:local:000000000000:table/orders";
    private static final Table TABLE = new Table(
            7,
            "table-id",
            new TableDefinition(
                    "orders",
                    List.of(new AttributeDefinition("id", KeyType.N)),
                    List.of(new KeyElement("id", Role.HASH)),
                    List.of(),
                    List.of(),
                    BillingMode.PAY_PER_REQUEST,
                    null,
                    Options.NONE),
            Table.Status.ACTIVE,
            null,
            0);

    private final RandomGenerator random = Seed.random(ExportJobTest.class);
    private final Map<String, JsonNode> items = new TreeMap<>();

    private final AtomicLong clock = new AtomicLong(10_000);

    @Parameter
    private boolean isLocked;

    @TempDir
    private Path directory;

    private ObjectStores stores;
    private ExportJob exporting;
    private ArchiveEnds.End end = new ArchiveEnds.End.Reached(ARCHIVE);

    @BeforeEach
    void open() {
        stores = new DirectoryStores(directory, "backups");
        Catalogue catalogue = new Catalogue(1, new TreeMap<>(Map.of("orders", TABLE)));
        exporting = new ExportJob(
                Pacer.NONE,
                isLocked ? LockedStore.ofAll(stores) : stores,
                MemoryScratch::new,
                () -> catalogue,
                job -> end,
                () -> MODEL.input("ExportTableToPointInTime"),
                FakePoolTime.of(clock::incrementAndGet));
    }

    /** A part that is exported twice because of a leader change is identical both times. */
    @Test
    void shouldWriteAllItemsOfAPointInTimeWithManifests() throws Exception {
        archive(1_000, 2_000);
        Job job = export("{\"S3Bucket\":\"mine\",\"S3Prefix\":\"a/b\",\"TableArn\":\"" + ARN + "\"}", 0, 2_000);

        run(job);
        List<String> names = names("mine");
        Job done = run(job);

        assertThat(names("mine")).isEqualTo(names).hasSize(GROUPS + 5);
        String folder = "a/b/AWSDynamoDB/" + job.id() + "/";
        assertThat(names).contains(folder + "_started", folder + "manifest-files.json", folder + "manifest-files.md5");
        String summary = text("mine", folder + "manifest-summary.json");
        assertThat(summary.replaceFirst("\"endTime\":\"[^\"]+", "\"endTime\":\"now"))
                .isEqualTo("{\"version\":\"2020-06-30\",\"exportArn\":\"" + ARN + "/export/" + job.id()
                        + "\",\"startTime\":\"1970-01-01T00:00:08.000Z\",\"endTime\":\"now\","
                        + "\"tableArn\":\"" + ARN + "\",\"tableId\":\"table-id\","
                        + "\"exportTime\":\"1970-01-01T00:00:02.000Z\",\"s3Bucket\":\"mine\",\"s3Prefix\":\"a/b\","
                        + "\"s3SseAlgorithm\":\"AES256\",\"s3SseKmsKeyId\":null,\"manifestFilesS3Key\":\""
                        + folder + "manifest-files.json\",\"billedSizeBytes\":"
                        + done.counts().bytes()
                        + ",\"itemCount\":" + items.size() + ",\"outputFormat\":\"DYNAMODB_JSON\"}");
        assertThat(itemsOf(lines(folder))).isEqualTo(items);
    }

    @Test
    void shouldCompleteASummaryThatMatchesTheChecksumOfAnEarlierAttempt() throws Exception {
        archive(1_000, 2_000);
        Job done = run(export("{\"S3Bucket\":\"mine\",\"TableArn\":\"" + ARN + "\"}", 0, 2_000));
        String folder = "AWSDynamoDB/" + done.id() + "/";
        stores.bucket("mine").delete(folder + "manifest-summary.json");

        assertThat(exporting.finish(done)).isNull();

        assertThat(itemsOf(lines(folder))).isEqualTo(items);
    }

    /** One full export and the later incremental exports are enough to keep a copy up to date. */
    @Test
    void shouldMatchTheLaterExportWhenChangesAreApplied() throws Exception {
        archive(1_000, 2_000, 3_000, 4_000);
        Map<String, JsonNode> copy = itemsOf(lines(exported("{\"S3Bucket\":\"mine\"", 0, 2_000)));
        for (int from = 2_000; from < 4_000; from += 1_000) {
            String changes = "{\"S3Bucket\":\"mine\",\"ExportType\":\"INCREMENTAL_EXPORT\","
                    + "\"IncrementalExportSpecification\":{\"ExportFromTime\":" + from / 1_000 + "}";
            for (JsonNode line : lines(exported(changes, from, from + 1_000))) {
                String key = line.get("Keys").get("id").get("N").asText();
                assertThat(line.get("OldImage")).isEqualTo(copy.get(key));
                if (line.has("NewImage")) {
                    copy.put(key, line.get("NewImage"));
                } else {
                    copy.remove(key);
                }
            }
        }
        assertThat(copy).isEqualTo(items);
        assertThat(itemsOf(lines(exported("{\"S3Bucket\":\"mine\"", 0, 4_000)))).isEqualTo(items);
    }

    @Test
    void shouldFailWhenAGroupsFilesDoNotReachItsEnd() {
        archive(1_000, 2_000);
        end = new ArchiveEnds.End.Reached(ARCHIVE.endingAt(Collections.nCopies(GROUPS, Position.endOf(1L << 40))));
        Job job = export("{\"S3Bucket\":\"mine\",\"TableArn\":\"" + ARN + "\"}", 0, 9_000);

        assertThatThrownBy(() -> exporting.run(job, 0))
                .isInstanceOf(ObjectStoreException.class)
                .hasMessageContaining("are missing");
    }

    /** An export that is not known to be complete must not be reported as complete. */
    @Test
    void shouldExportNothingWhenTheArchiveHasEndedTooEarly() {
        Job job = export("{\"S3Bucket\":\"mine\",\"TableArn\":\"" + ARN + "\"}", 0, 2_000);
        end = new ArchiveEnds.End.Ahead();
        assertThat(exporting.isReady(job, 0)).isFalse();
        end = new ArchiveEnds.End.Unavailable("Point-in-time recovery was disabled");
        assertThat(exporting.isReady(job, 0)).isTrue();
        assertThatThrownBy(() -> exporting.run(job, 0))
                .isInstanceOf(JobFailedException.class)
                .hasMessageStartingWith("Point-in-time recovery was disabled");
    }

    @ParameterizedTest
    @CsvSource({
        "NO_SUCH_BUCKET, S3NoSuchBucket, The specified bucket does not exist: mine (why)",
        "REJECTED, S3InvalidRequest, The object store rejects the request: mine (why)",
        "DENIED, S3AccessDenied, Access Denied: mine (why)"
    })
    void shouldFailOnErrorsThatOnlyTheUserCanFix(ObjectStoreException.Kind kind, String code, String message) {
        assertThatThrownBy(() -> failing(kind).put("a", new byte[0]))
                .isInstanceOfSatisfying(
                        JobFailedException.class,
                        failure -> assertThat(failure.failure()).isEqualTo(new Job.Failure(code, message)));
    }

    /** While a Secret is being replaced, the store rejects the old credentials for about a minute. */
    @Test
    void shouldWaitForNewCredentials() {
        assertThatThrownBy(() -> failing(ObjectStoreException.Kind.CREDENTIALS).put("a", new byte[0]))
                .isInstanceOf(ObjectStoreException.class);
    }

    private static UserBucket failing(ObjectStoreException.Kind kind) {
        MemoryObjectStore failing = new MemoryObjectStore();
        failing.failWith(new ObjectStoreException(kind, "why", null));
        return new UserBucket("mine", new ObjectStores() {
            @Override
            public ObjectStore ofPool() {
                return null;
            }

            @Override
            public ObjectStore bucket(String name) {
                return failing;
            }
        });
    }

    /** Writes random items in each second before the given times, and archives them. */
    private void archive(long... moments) {
        KeyCodec keys = KeyCodec.of(TABLE);
        List<ArchiveWriter> writers = new ArrayList<>();
        for (int group = 0; group < GROUPS; group++) {
            writers.add(new ArchiveWriter(stores.ofPool(), ARCHIVE, group));
            writers.get(group).copy(keys, Position.START, UUID.randomUUID()).finish(moments[0]);
        }
        Position last = Position.START;
        long index = 1;
        for (long moment : moments) {
            List<List<Change>> changes = new ArrayList<>();
            writers.forEach(writer -> changes.add(new ArrayList<>()));
            for (int i = 0; i < KEYS; i++) {
                int id = random.nextInt(KEYS);
                Change change = change(keys, id, new Position(index++, 0), moment - 1);
                changes.get(ARCHIVE.layout().groupOf(change.hash())).add(change);
            }
            Position upTo = Position.endOf(index - 1);
            for (int group = 0; group < GROUPS; group++) {
                writers.get(group).changes(last, upTo, moment, changes.get(group));
            }
            last = upTo;
        }
    }

    private Change change(KeyCodec keys, int id, Position position, long millis) {
        Map<String, AttributeValue> key = Map.of("id", new AttributeValue.N(BigDecimal.valueOf(id)));
        KeyCodec.Key place = keys.encode(key);
        boolean remove = random.nextInt(3) == 0;
        Bytes item = remove
                ? null
                : new Bytes(ItemCodec.encode(new Item(new TreeMap<>(
                        Map.of("id", key.get("id"), "at", new AttributeValue.S("é" + position.index()))))));
        if (remove) {
            items.remove(Integer.toString(id));
        } else {
            items.put(
                    Integer.toString(id),
                    JSON.valueToTree(Map.of(
                            "id", Map.of("N", Integer.toString(id)), "at", Map.of("S", "é" + position.index()))));
        }
        return new Change(
                position,
                millis,
                remove ? Change.Kind.REMOVE : Change.Kind.MODIFY,
                Change.Cause.CLIENT,
                place.hash(),
                place.bytes(),
                null,
                item,
                millis);
    }

    private static Job export(String request, long fromMillis, long toMillis) {
        return new Job(
                String.format("%014d-0000000a", fromMillis + toMillis),
                new Job.Export(ARN, ARCHIVE, fromMillis, toMillis, request),
                GROUPS,
                Collections.emptySortedSet(),
                Job.Status.RUNNING,
                8_000,
                0,
                Job.Counts.NONE,
                null);
    }

    private Job run(Job job) throws InterruptedException {
        Job done = job;
        for (int part = 0; part < GROUPS; part++) {
            done = done.finished(part, exporting.run(job, part));
        }
        assertThat(exporting.finish(done)).isNull();
        return done;
    }

    /** Runs an export and returns its folder. */
    private String exported(String request, long fromMillis, long toMillis) throws InterruptedException {
        Job job = export(request + ",\"TableArn\":\"" + ARN + "\"}", fromMillis, toMillis);
        run(job);
        return "AWSDynamoDB/" + job.id() + "/";
    }

    /** Reads an export as a script would: the summary, the listed files, their checksums and their lines. */
    private List<JsonNode> lines(String folder) throws IOException, GeneralSecurityException {
        JsonNode summary = JSON.readTree(checked("mine", folder + "manifest-summary.json"));
        List<JsonNode> lines = new ArrayList<>();
        for (String line :
                checked("mine", summary.get("manifestFilesS3Key").asText()).split("\n")) {
            JsonNode file = JSON.readTree(line);
            byte[] content = content("mine", file.get("dataFileS3Key").asText());
            assertThat(file.get("md5Checksum").asText()).isEqualTo(md5(content));
            int before = lines.size();
            try (BufferedReader in = new BufferedReader(new InputStreamReader(
                    new GZIPInputStream(new ByteArrayInputStream(content)), StandardCharsets.UTF_8))) {
                for (String item = in.readLine(); item != null; item = in.readLine()) {
                    lines.add(JSON.readTree(item));
                }
            }
            assertThat(lines.size() - before).isEqualTo(file.get("itemCount").asInt());
        }
        assertThat(lines).hasSize(summary.get("itemCount").asInt());
        return lines;
    }

    private String checked(String bucket, String manifest) throws IOException, GeneralSecurityException {
        assertThat(text(bucket, manifest.replace(".json", ".md5"))).isEqualTo(md5(content(bucket, manifest)));
        return text(bucket, manifest);
    }

    private static String md5(byte[] content) throws GeneralSecurityException {
        return Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("MD5").digest(content));
    }

    private static Map<String, JsonNode> itemsOf(List<JsonNode> lines) {
        Map<String, JsonNode> items = new TreeMap<>();
        lines.forEach(line -> items.put(line.get("Item").get("id").get("N").asText(), line.get("Item")));
        assertThat(items).hasSameSizeAs(lines);
        return items;
    }

    private String text(String bucket, String name) throws IOException {
        return new String(content(bucket, name), StandardCharsets.UTF_8);
    }

    private byte[] content(String bucket, String name) throws IOException {
        try (InputStream in = stores.bucket(bucket).get(name)) {
            return in.readAllBytes();
        }
    }

    private List<String> names(String bucket) {
        List<String> names = new ArrayList<>();
        ObjectStore store = stores.bucket(bucket);
        store.list("", entry -> names.add(entry.name()));
        return names;
    }
}
