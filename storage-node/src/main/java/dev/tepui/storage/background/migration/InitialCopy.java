package dev.tepui.storage.background.migration;

import dev.tepui.storage.background.migration.source.SourceExport;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.migration.MigrationVersion;
import dev.tepui.storage.pool.migration.MigrationWrite;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Copies the source's items, from a parallel Scan or from an export, with one worker per segment. Thread-safe. */
final class InitialCopy {
    private final Transfer transfer;
    private final Workers workers;
    private final String exportLocation;
    private final List<Segment> segments;

    InitialCopy(Transfer transfer, Workers workers, RunnerState.Copy from) {
        this.transfer = transfer;
        this.workers = workers;
        this.exportLocation = from.export();
        this.segments = new CopyOnWriteArrayList<>(from.segments());
    }

    void startScan() {
        IntStream.range(0, segments.size()).forEach(segment -> workers.start(() -> scan(segment)));
    }

    /** The export's files are dealt out to the segments in turn. */
    void startLoad(SourceExport export) {
        IntStream.range(0, segments.size()).forEach(segment -> workers.start(() -> load(export, segment)));
    }

    /** Returns the progress. All items before its cursors are durable. */
    RunnerState.Copy progress() {
        return new RunnerState.Copy(exportLocation, List.copyOf(segments));
    }

    private void scan(int segment) throws InterruptedException {
        while (!segments.get(segment).done()) {
            segments.set(segment, workers.retry(() -> copyPage(segment)));
        }
    }

    private Segment copyPage(int segment) throws InterruptedException {
        return transfer.source().scan(segment, segments.size(), segments.get(segment), (items, next, sequence) -> {
            write(items, sequence);
            return next;
        });
    }

    private void load(SourceExport export, int segment) throws InterruptedException {
        while (!segments.get(segment).done()) {
            segments.set(segment, workers.retry(() -> loadFile(export, segment)));
        }
    }

    /** Loads the rest of the segment's current file, and returns the progress after it. */
    private Segment loadFile(SourceExport export, int segment) throws InterruptedException {
        Bytes cursor = segments.get(segment).cursor();
        BinaryReader in = new BinaryReader((cursor == null ? cursor(segment, 0) : cursor).array());
        int file = (int) in.getVarint();
        long loaded = in.getVarint();
        if (file >= export.files()) {
            return segments.get(segment).after(null, 0);
        }
        try (SourceExport.Items items = export.open(file, loaded)) {
            for (int count = loadPage(items); count > 0; count = loadPage(items)) {
                loaded += count;
                segments.set(segment, segments.get(segment).after(cursor(file, loaded), count));
            }
        }
        return segments.get(segment).after(cursor(file + segments.size(), 0), 0);
    }

    private int loadPage(SourceExport.Items items) throws InterruptedException {
        return transfer.permits().with(() -> {
            List<Item> page = items.next();
            write(page, MigrationVersion.UNORDERED);
            return page.size();
        });
    }

    private static Bytes cursor(int file, long items) {
        return new Bytes(new BinaryWriter(16).putVarint(file).putVarint(items).toByteArray());
    }

    private void write(List<Item> items, long sequence) throws InterruptedException {
        transfer.target()
                .write(items.stream()
                        .map(item -> MigrationWrite.put(item, sequence))
                        .toList());
    }
}
