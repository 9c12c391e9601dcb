package dev.tepui.storage.simulation.replicas;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.ExportedFile;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * A store that simulates a crash just before or just after its n-th change. An import can also crash between two files.
 */
final class FaultyStore implements Store {
    private final Store store;
    private int changesLeft = Integer.MAX_VALUE;
    private boolean afterwards;

    FaultyStore(Store store) {
        this.store = store;
    }

    /** Makes the {@code changes}-th change from now (counted from 0) fail, with or without taking effect. */
    void failAfter(int changes, boolean withEffect) {
        changesLeft = changes;
        afterwards = withEffect;
    }

    private void change(Runnable effect) {
        boolean last = changesLeft-- <= 0;
        if (!last || afterwards) {
            effect.run();
        }
        if (last) {
            throw new StoreException("the process dies here", null);
        }
    }

    @Override
    public void write(WriteBatch batch) {
        change(() -> store.write(batch));
    }

    @Override
    public boolean isWorthIngesting(long bytes) {
        return store.isWorthIngesting(bytes);
    }

    @Override
    public void ingest(WriteBatch items) {
        change(() -> store.ingest(items));
    }

    @Override
    public void flush() {
        change(store::flush);
    }

    @Override
    public void importFiles(Path directory, List<String> files) {
        for (String file : files) {
            change(() -> store.importFiles(directory, List.of(file)));
        }
    }

    @Override
    public byte[] get(Family family, byte[] key) {
        return store.get(family, key);
    }

    @Override
    public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
        return store.scan(family, from, to, ascending);
    }

    @Override
    public Snapshot snapshot() {
        return store.snapshot();
    }

    @Override
    public SequencedMap<String, ExportedFile> exportRanges(Snapshot view, List<Range> ranges) {
        return store.exportRanges(view, ranges);
    }

    @Override
    public byte[] getFromMemory(Family family, byte[] key) {
        return store.getFromMemory(family, key);
    }

    @Override
    public Map<String, Long> memoryBytes() {
        return store.memoryBytes();
    }

    @Override
    public long diskBytes(Family family) {
        return store.diskBytes(family);
    }

    @Override
    public boolean reclaimSpace(boolean urgent, long freeBytes) {
        return store.reclaimSpace(urgent, freeBytes);
    }

    @Override
    public long diskBytes() {
        return store.diskBytes();
    }

    @Override
    public long approximateBytes(Range range) {
        return store.approximateBytes(range);
    }

    @Override
    public void close() {
        store.close();
    }
}
