package dev.tepui.storage.feature.migration.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.storage.feature.importexport.format.Compression;
import dev.tepui.storage.feature.importexport.format.InputFormat;
import dev.tepui.storage.feature.importexport.format.ItemReader;
import dev.tepui.storage.feature.migration.source.SourceException.Kind;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.wire.shape.ApiModel;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/**
 * A full export in DynamoDB's layout, read from the pool's object store under the same rules as an import. The data
 * files are found beside the manifests, so the export may have been copied to another bucket or prefix. Every file must
 * have the number of items that the manifest specifies.
 */
public final class ExportFiles implements SourceExport {
    private static final String SUMMARY = "manifest-summary.json";

    /** Enough for about 100,000 data files. */
    private static final int MANIFEST_MAX_BYTES = 32 << 20;

    private static final long BATCH_BYTES = 1 << 20;
    private static final int BATCH_ITEMS = 5_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    private record DataFile(String name, long items) {}

    @FunctionalInterface
    private interface Read<T> {
        T run() throws IOException;
    }

    private final ObjectStore bucket;
    private final JsonNode summary;
    private final long exportMillis;
    private final InputFormat format;
    private final List<DataFile> files;

    private ExportFiles(ObjectStore bucket, ApiModel model, String folder) {
        this.bucket = bucket;
        String name = folder + SUMMARY;
        summary = read(name, () -> JSON.readTree(manifest(name)));
        if (summary.has("exportFromTime")) {
            throw unusable(name, "it describes an incremental export; use a full export");
        }
        try {
            exportMillis = Instant.parse(summary.path("exportTime").asText()).toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException missing) {
            throw unusable(name, "it has no valid exportTime");
        }
        format = switch (summary.path("outputFormat").asText()) {
            case "DYNAMODB_JSON" -> InputFormat.DynamoDbJson.of(model);
            case "ION" -> new InputFormat.Ion();
            default -> throw unusable(name, "its outputFormat is neither DYNAMODB_JSON nor ION");
        };
        files = read(folder + "manifest-files.json", () -> dataFiles(folder));
        if (files.stream().mapToLong(DataFile::items).sum()
                != summary.path("itemCount").asLong(-1)) {
            throw unusable(name, "its itemCount differs from that of manifest-files.json");
        }
    }

    /** Reads the manifests of an export. {@code manifestKey} is the name of its {@code manifest-summary.json}. */
    public static SourceExport open(ObjectStores stores, ApiModel model, String bucket, String manifestKey) {
        if (!manifestKey.equals(SUMMARY) && !manifestKey.endsWith("/" + SUMMARY)) {
            throw unusable(manifestKey, "manifestKey must name the export's " + SUMMARY);
        }
        String folder = manifestKey.substring(0, manifestKey.length() - SUMMARY.length());
        return new ExportFiles(read(manifestKey, () -> stores.bucket(bucket)), model, folder);
    }

    private byte[] manifest(String name) throws IOException {
        try (InputStream in = bucket.get(name)) {
            byte[] content = in.readNBytes(MANIFEST_MAX_BYTES + 1);
            if (content.length > MANIFEST_MAX_BYTES) {
                throw unusable(name, "it is larger than " + (MANIFEST_MAX_BYTES >> 20) + " MiB");
            }
            return content;
        }
    }

    private List<DataFile> dataFiles(String folder) throws IOException {
        String name = folder + "manifest-files.json";
        List<DataFile> found = new ArrayList<>();
        try (MappingIterator<JsonNode> lines = JSON.readerFor(JsonNode.class).readValues(manifest(name))) {
            while (lines.hasNextValue()) {
                JsonNode line = lines.nextValue();
                String key = line.path("dataFileS3Key").asText();
                long items = line.path("itemCount").asLong(-1);
                if (key.isEmpty() || items < 0) {
                    throw unusable(name, "a line lacks dataFileS3Key or itemCount");
                }
                if (items > 0) {
                    found.add(new DataFile(folder + "data/" + key.substring(key.lastIndexOf('/') + 1), items));
                }
            }
        }
        return found;
    }

    @Override
    public String tableArn() {
        return summary.path("tableArn").asText();
    }

    @Override
    public String tableId() {
        return summary.path("tableId").textValue();
    }

    @Override
    public long exportMillis() {
        return exportMillis;
    }

    @Override
    public long itemCount() {
        return summary.path("itemCount").asLong();
    }

    @Override
    public int files() {
        return files.size();
    }

    @Override
    public Items open(int index, long skippedItems) {
        DataFile file = files.get(index);
        return new FileItems(file, read(file.name(), () -> bucket.get(file.name())), skippedItems);
    }

    private final class FileItems implements Items {
        private final DataFile file;
        private final InputStream object;
        private final long skippedItems;
        private InputStream content;
        private ItemReader reader;
        private long count;
        private boolean isAtEnd;

        FileItems(DataFile file, InputStream object, long skippedItems) {
            this.file = file;
            this.object = object;
            this.skippedItems = skippedItems;
        }

        @Override
        public List<Item> next() {
            return read(file.name(), () -> {
                if (reader == null) {
                    content = Compression.GZIP.open(object);
                    reader = format.open(content);
                }
                List<Item> items = new ArrayList<>();
                long bytes = 0;
                while (!isAtEnd && bytes < BATCH_BYTES && items.size() < BATCH_ITEMS) {
                    Item item = nextItem();
                    if (item != null && count > skippedItems) {
                        items.add(item);
                        bytes += ItemSize.of(item, ItemRules.SERVICE);
                    }
                }
                return items;
            });
        }

        /** The parser's message is withheld, because it can quote the item. */
        private Item nextItem() throws IOException {
            ItemReader.Entry entry = reader.next();
            if (entry == null) {
                if (count != file.items()) {
                    throw unusable(file.name(), "it has " + count + " items instead of " + file.items());
                }
                isAtEnd = true;
                return null;
            }
            count++;
            if (entry.problem() != null) {
                throw unusable(file.name(), "item " + count + " is invalid");
            }
            return new Item(entry.attributes());
        }

        @Override
        public void close() {
            read(file.name(), () -> {
                (content == null ? object : content).close();
                return null;
            });
        }
    }

    private static <T> T read(String name, Read<T> read) {
        try {
            return read.run();
        } catch (IOException damaged) {
            throw unusable(name, "it is damaged or has another format");
        } catch (ObjectStoreException failure) {
            boolean isTransient = failure.kind() == ObjectStoreException.Kind.UNAVAILABLE;
            throw failure(isTransient ? Kind.UNREACHABLE : Kind.EXPORT_UNUSABLE, name, failure.getMessage());
        }
    }

    private static SourceException unusable(String name, String reason) {
        return failure(Kind.EXPORT_UNUSABLE, name, reason);
    }

    private static SourceException failure(Kind kind, String name, String reason) {
        return new SourceException(kind, "Cannot read the export's file " + name + ": " + reason + ".");
    }
}
