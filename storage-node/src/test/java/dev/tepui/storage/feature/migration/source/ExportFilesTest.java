package dev.tepui.storage.feature.migration.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.confined.ConfinedStores;
import dev.tepui.storage.objectstore.confined.StoreLocation;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.wire.shape.ApiModel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ExportFilesTest {
    private static final ApiModel MODEL = ApiModel.load(Set.of("PutItem", "DescribeLimits"));
    private static final String FOLDER = "copied/AWSDynamoDB/1/";
    private static final String SUMMARY = FOLDER + "manifest-summary.json";
    private static final String TIME = "2026-01-02T03:04:05.678Z";
    private static final String ITEM_A = "{\"Item\":{\"pk\":{\"S\":\"a\"}}}\n";

    private final MemoryObjectStore bucket = new MemoryObjectStore();
    private ObjectStores stores = new ObjectStores() {
        @Override
        public ObjectStore ofPool() {
            return null;
        }

        @Override
        public ObjectStore bucket(String name) {
            return bucket;
        }
    };

    @Test
    void shouldReadACopiedExportAndResumeInsideAFile() throws IOException {
        store("DYNAMODB_JSON", 2, ITEM_A + "{\"Item\":{\"pk\":{\"S\":\"b\"}}}\n");

        SourceExport export = open();

        assertThat(export.exportMillis()).isEqualTo(Instant.parse(TIME).toEpochMilli());
        assertThat(List.of(export.tableArn(), export.tableId(), export.itemCount(), export.files()))
                .isEqualTo(List.of("arn", "id", 2L, 1));
        assertThat(read(0)).containsExactly(item("a"), item("b"));
        assertThat(read(1)).containsExactly(item("b"));
        assertThat(read(2)).isEmpty();
    }

    @Test
    void shouldReadIon() throws IOException {
        store("ION", 1, "$ion_1_0 {Item:{pk:\"a\"}}\n");

        assertThat(read(0)).containsExactly(item("a"));
    }

    @Test
    void shouldNeverSkipMissingOrInvalidItems() throws IOException {
        store("DYNAMODB_JSON", 2, ITEM_A);
        assertFails(() -> read(0), SourceException.Kind.EXPORT_UNUSABLE, "1 items instead of 2");

        store("DYNAMODB_JSON", 2, ITEM_A + "{\"Item\":{\"pk\":{\"N\":\"b\"}}}\n");
        assertFails(() -> read(0), SourceException.Kind.EXPORT_UNUSABLE, "item 2 is invalid");

        put(FOLDER + "data/x.gz", ITEM_A);
        assertFails(() -> read(0), SourceException.Kind.EXPORT_UNUSABLE, "damaged");

        bucket.delete(FOLDER + "data/x.gz");
        assertFails(() -> read(0), SourceException.Kind.EXPORT_UNUSABLE, "data/x.gz");

        put(FOLDER + "manifest-files.json", "");
        assertFails(this::open, SourceException.Kind.EXPORT_UNUSABLE, "itemCount differs");
    }

    @Test
    void shouldRejectOtherManifests() {
        put(SUMMARY, "{\"exportFromTime\":\"" + TIME + "\"}");
        assertFails(this::open, SourceException.Kind.EXPORT_UNUSABLE, "incremental");

        put(SUMMARY, "");
        assertFails(this::open, SourceException.Kind.EXPORT_UNUSABLE, "exportTime");

        assertFails(
                () -> ExportFiles.open(stores, MODEL, "b", FOLDER),
                SourceException.Kind.EXPORT_UNUSABLE,
                "manifestKey must name");
    }

    @Test
    void shouldStayInsideTheAllowedLocations() throws IOException {
        store("DYNAMODB_JSON", 1, ITEM_A);
        stores = new ConfinedStores(
                stores, new StoreLocation("backups", ""), List.of(new StoreLocation("b", "imports/")));

        assertFails(this::open, SourceException.Kind.EXPORT_UNUSABLE, "allowedLocations");
    }

    @Test
    void shouldReportAnUnavailableStoreAsUnreachable() {
        bucket.failWith(new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "timed out", null));

        assertFails(this::open, SourceException.Kind.UNREACHABLE, "timed out");
    }

    private SourceExport open() {
        return ExportFiles.open(stores, MODEL, "b", SUMMARY);
    }

    private List<Item> read(long skipped) {
        List<Item> all = new ArrayList<>();
        try (SourceExport.Items items = open().open(0, skipped)) {
            for (List<Item> next = items.next(); !next.isEmpty(); next = items.next()) {
                all.addAll(next);
            }
        }
        return all;
    }

    private void store(String format, int count, String content) throws IOException {
        put(SUMMARY, """
                {"tableArn":"arn","tableId":"id","exportTime":"%s","itemCount":%d,"outputFormat":"%s"}
                """.formatted(TIME, count, format));
        put(FOLDER + "manifest-files.json", """
                {"itemCount":0,"dataFileS3Key":"original/AWSDynamoDB/1/data/empty.gz"}
                {"itemCount":%d,"dataFileS3Key":"original/AWSDynamoDB/1/data/x.gz"}
                """.formatted(count));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(file)) {
            out.write(content.getBytes(StandardCharsets.UTF_8));
        }
        bucket.put(FOLDER + "data/x.gz", file.toByteArray());
    }

    private void put(String name, String content) {
        bucket.put(name, content.getBytes(StandardCharsets.UTF_8));
    }

    private static Item item(String key) {
        return new Item(Map.of("pk", new AttributeValue.S(key)));
    }

    private static void assertFails(ThrowingCallable call, SourceException.Kind kind, String message) {
        assertThatThrownBy(call)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        SourceException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(kind));
    }
}
