package dev.tepui.storage.feature.importexport.job;

import dev.tepui.storage.background.load.TableLoader;
import dev.tepui.storage.feature.importexport.format.ImportRequest;
import dev.tepui.storage.feature.importexport.format.ItemReader;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.key.IndexKeys;
import dev.tepui.storage.wire.key.KeyRules;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/** Reads import files and loads the items that pass the same validation as client writes. Not thread-safe. */
final class FileImport {
    private final ImportRequest request;
    private final Table table;
    private final TableLoader loader;
    private final Pacer pacer;
    private final ImportErrors errors;
    private final KeyCodec keys;
    private final IndexKeys indexKeys;
    private long read;
    private long imported;
    private long bytes;

    /** The size of all files in the bucket, and how much of that has been read. */
    private long inputBytes;

    private long storedBytes;

    FileImport(ImportRequest wanted, Table table, TableLoader loader, ImportErrors errors, Pacer pacer) {
        this.pacer = pacer;
        this.request = wanted;
        this.table = table;
        this.loader = loader;
        this.errors = errors;
        this.keys = KeyCodec.of(table);
        this.indexKeys = IndexKeys.of(table);
    }

    void read(ObjectStore bucket, List<ObjectStore.Entry> files) throws InterruptedException {
        inputBytes = files.stream().mapToLong(ObjectStore.Entry::bytes).sum();
        for (ObjectStore.Entry file : files) {
            read(bucket, file.name());
        }
    }

    /** Loads the items of a file. Invalid items are skipped, and unreadable data ends the file. */
    private void read(ObjectStore bucket, String name) throws InterruptedException {
        long item = 0;
        try (InputStream file = new CountingStream(bucket.get(name), this::countStored);
                InputStream content = new CountingStream(request.compression().open(file), this::countParsed)) {
            ItemReader items = request.format().open(content);
            for (ItemReader.Entry entry = items.next(); entry != null; entry = items.next()) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                String problem = entry.problem() == null ? load(entry.attributes()) : entry.problem();
                if (problem != null) {
                    errors.add(name, item, problem);
                }
                read++;
                item++;
            }
        } catch (IOException damaged) {
            read++;
            errors.add(name, item, "The rest of the file cannot be read: " + damaged.getMessage());
        } catch (ObjectStoreException failure) {
            if (failure.kind() != ObjectStoreException.Kind.NO_SUCH_OBJECT) {
                throw failure;
            }
            // The file was deleted after the listing.
        }
    }

    /** Loads an item. Returns why it was rejected, or null if it was loaded. */
    private String load(Map<String, AttributeValue> item) throws InterruptedException {
        try {
            KeyRules.checkItem(table.definition(), item);
            indexKeys.check(item);
        } catch (ApiError rejected) {
            return rejected.getMessage();
        }
        byte[] encoded = ItemCodec.encode(new Item(item), ItemRules.SERVICE);
        if (ItemCodec.sizeBytes(encoded) > ItemSize.ITEM_MAX_BYTES) {
            return ItemSize.TOO_LARGE;
        }
        loader.add(keys.encode(item), new Bytes(encoded));
        imported++;
        return null;
    }

    Job.Counts counts() {
        return new Job.Counts(read, imported, bytes, errors.count());
    }

    private void countStored(int count) {
        storedBytes += count;
        loader.reportRead((double) storedBytes / Math.max(1, inputBytes));
    }

    private void countParsed(int count) {
        bytes += count;
        pacer.paceBytes(count);
    }

    private static final class CountingStream extends FilterInputStream {
        private final IntConsumer counter;

        CountingStream(InputStream in, IntConsumer counter) {
            super(in);
            this.counter = counter;
        }

        @Override
        public int read() throws IOException {
            int next = in.read();
            counter.accept(next < 0 ? 0 : 1);
            return next;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = in.read(target, offset, length);
            counter.accept(Math.max(0, count));
            return count;
        }
    }
}
