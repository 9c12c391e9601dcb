package dev.tepui.storage.group.store.memory;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.ExportedFile;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteBatch;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** An in-memory store for tests. {@link #crashed} simulates a crash, which only flushed data survives. */
public final class MemoryStore implements Store {
    private final Map<Family, NavigableMap<byte[], byte[]>> current;
    private Map<Family, NavigableMap<byte[], byte[]>> durable;

    /** For each family of {@link #current}, the number of views that share it. It is then copied on write. */
    private final Map<Family, AtomicInteger> sharers = new EnumMap<>(Family.class);

    /** Negative after a change. */
    private long exportedBytes = -1;

    private StoreException failure;
    private boolean closed;

    /** An empty store. */
    public MemoryStore() {
        this(empty());
    }

    private MemoryStore(Map<Family, NavigableMap<byte[], byte[]>> content) {
        current = content;
        durable = share();
    }

    /** Returns a new store with the flushed contents of this one. This store remains usable. */
    public synchronized MemoryStore crashed() {
        return new MemoryStore(new EnumMap<>(durable));
    }

    /** Makes every later write and flush fail, as on a full disk. Null clears the failure. */
    public synchronized void failWith(StoreException e) {
        failure = e;
    }

    /** The size of all entries in the files of an export. Fast if the store is unchanged. */
    public synchronized long exportedBytes() {
        if (exportedBytes < 0) {
            exportedBytes = current.values().stream()
                    .flatMap(family -> family.entrySet().stream())
                    .mapToLong(entry -> 2 * Integer.BYTES + entry.getKey().length + entry.getValue().length)
                    .sum();
        }
        return exportedBytes;
    }

    private static Map<Family, NavigableMap<byte[], byte[]>> empty() {
        Map<Family, NavigableMap<byte[], byte[]>> result = new EnumMap<>(Family.class);
        for (Family family : Family.values()) {
            result.put(family, new TreeMap<>(Arrays::compareUnsigned));
        }
        return result;
    }

    private Map<Family, NavigableMap<byte[], byte[]>> share() {
        current.keySet()
                .forEach(family -> sharers.computeIfAbsent(family, none -> new AtomicInteger())
                        .incrementAndGet());
        return new EnumMap<>(current);
    }

    private NavigableMap<byte[], byte[]> toChange(Family family) {
        exportedBytes = -1;
        AtomicInteger views = sharers.remove(family);
        if (views != null && views.get() > 0) {
            current.put(family, new TreeMap<>(current.get(family)));
        }
        return current.get(family);
    }

    private void check() {
        if (closed) {
            throw new IllegalStateException("the store is closed");
        }
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public synchronized void write(WriteBatch batch) {
        check();
        for (WriteBatch.Change change : batch.changes()) {
            switch (change) {
                case WriteBatch.Put put ->
                    toChange(put.family()).put(put.key().clone(), put.value().clone());
                case WriteBatch.Delete delete -> toChange(delete.family()).remove(delete.key());
                case WriteBatch.DeleteRange range -> {
                    if (Arrays.compareUnsigned(range.from(), range.to()) < 0) {
                        toChange(range.family())
                                .subMap(range.from(), range.to())
                                .clear();
                    }
                }
            }
        }
    }

    @Override
    public boolean isWorthIngesting(long bytes) {
        return bytes > 0;
    }

    @Override
    public synchronized void ingest(WriteBatch items) {
        write(items);
        durable.put(Family.ITEMS, new TreeMap<>(durable.get(Family.ITEMS)));
        items.changes().stream()
                .map(WriteBatch.Put.class::cast)
                .forEach(put -> durable.get(Family.ITEMS)
                        .put(put.key().clone(), put.value().clone()));
    }

    @Override
    public synchronized void flush() {
        check();
        durable = share();
    }

    @Override
    public synchronized byte[] get(Family family, byte[] key) {
        check();
        return new View(current, List.of()).get(family, key);
    }

    @Override
    public synchronized Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
        check();
        return new View(current, List.of()).scan(family, from, to, ascending);
    }

    @Override
    public byte[] getFromMemory(Family family, byte[] key) {
        return get(family, key);
    }

    @Override
    public synchronized Snapshot snapshot() {
        check();
        Map<Family, NavigableMap<byte[], byte[]>> content = share();
        return new View(content, List.copyOf(sharers.values()));
    }

    @Override
    public SequencedMap<String, ExportedFile> exportRanges(Snapshot view, List<Range> ranges) {
        SequencedMap<String, ExportedFile> files = new LinkedHashMap<>();
        for (Range range : ranges) {
            files.put(range.family().diskName() + "-" + files.size() + ".entries", file -> write(view, range, file));
        }
        return files;
    }

    private static void write(Snapshot view, Range range, Path file) throws IOException {
        try (Cursor cursor = view.scan(range.family(), range.from(), range.to(), true);
                DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            out.writeUTF(range.family().name());
            while (cursor.next()) {
                out.writeInt(cursor.key().length);
                out.write(cursor.key());
                out.writeInt(cursor.value().length);
                out.write(cursor.value());
            }
            out.writeInt(-1);
        }
    }

    @Override
    public synchronized void importFiles(Path directory, List<String> files) {
        check();
        for (String file : files) {
            try (DataInputStream in =
                    new DataInputStream(new BufferedInputStream(Files.newInputStream(directory.resolve(file))))) {
                Family family = Family.valueOf(in.readUTF());
                durable.put(family, new TreeMap<>(durable.get(family)));
                for (int length = in.readInt(); length >= 0; length = in.readInt()) {
                    byte[] key = in.readNBytes(length);
                    byte[] value = in.readNBytes(in.readInt());
                    toChange(family).put(key, value);
                    durable.get(family).put(key, value);
                }
            } catch (IOException e) {
                throw new StoreException("import failed: " + e, e);
            }
        }
    }

    @Override
    public Map<String, Long> memoryBytes() {
        return Map.of();
    }

    @Override
    public long diskBytes(Family family) {
        return 0;
    }

    @Override
    public boolean reclaimSpace(boolean urgent, long freeBytes) {
        return false;
    }

    @Override
    public long diskBytes() {
        return 0;
    }

    @Override
    public synchronized long approximateBytes(Range range) {
        if (Arrays.compareUnsigned(range.from(), range.to()) >= 0) {
            return 0;
        }
        return current.get(range.family()).subMap(range.from(), range.to()).entrySet().stream()
                .mapToLong(entry -> entry.getKey().length + entry.getValue().length)
                .sum();
    }

    @Override
    public synchronized void close() {
        closed = true;
    }

    private static final class View implements Snapshot {
        private final Map<Family, NavigableMap<byte[], byte[]>> content;
        private List<AtomicInteger> counts;

        View(Map<Family, NavigableMap<byte[], byte[]>> content, List<AtomicInteger> counts) {
            this.counts = counts;
            this.content = content;
        }

        @Override
        public byte[] get(Family family, byte[] key) {
            byte[] value = content.get(family).get(Objects.requireNonNull(key));
            return value == null ? null : value.clone();
        }

        @Override
        public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
            boolean isEmpty = Arrays.compareUnsigned(Objects.requireNonNull(from), Objects.requireNonNull(to)) >= 0;
            NavigableMap<byte[], byte[]> entries = content.get(family).subMap(from, true, isEmpty ? from : to, false);
            // Only an open snapshot keeps writers away from its maps.
            if (counts.isEmpty()) {
                entries = new TreeMap<>(entries);
            }
            return new EntryCursor(
                    (ascending ? entries : entries.descendingMap()).entrySet().iterator());
        }

        @Override
        public synchronized void close() {
            counts.forEach(AtomicInteger::decrementAndGet);
            counts = List.of();
        }
    }

    private static final class EntryCursor implements Cursor {
        private final Iterator<Map.Entry<byte[], byte[]>> entries;
        private Map.Entry<byte[], byte[]> at;

        EntryCursor(Iterator<Map.Entry<byte[], byte[]>> entries) {
            this.entries = entries;
        }

        @Override
        public boolean next() {
            at = entries.hasNext() ? entries.next() : null;
            return at != null;
        }

        @Override
        public byte[] key() {
            return at.getKey().clone();
        }

        @Override
        public byte[] value() {
            return at.getValue().clone();
        }

        @Override
        public void close() {}
    }
}
