package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.session.MigrationWrite;
import dev.tepui.storage.feature.migration.source.SourceExport;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.migration.MigrationVersion;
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
        try (ExportSegment files = new ExportSegment(export, segment, segments.size())) {
            while (!segments.get(segment).done()) {
                segments.set(segment, workers.retry(() -> loadPage(files, segments.get(segment))));
            }
        }
    }

    private Segment loadPage(ExportSegment files, Segment at) throws InterruptedException {
        return transfer.permits().with(() -> {
            ExportSegment.Page page = files.read(at);
            write(page.items(), MigrationVersion.UNORDERED);
            return page.next();
        });
    }

    private void write(List<Item> items, long sequence) throws InterruptedException {
        transfer.target()
                .write(items.stream()
                        .map(item -> MigrationWrite.put(item, sequence))
                        .toList());
    }
}
