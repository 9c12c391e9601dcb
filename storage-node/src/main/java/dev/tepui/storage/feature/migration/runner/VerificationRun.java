package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.runner.ItemRepair.Suspect;
import dev.tepui.storage.model.expression.Comparison;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Compares every item of the source and the target by value, and repairs the target. It first scans the source for
 * missing and different items, and then the target for extra ones. The stream must be applied meanwhile. Thread-safe.
 */
final class VerificationRun {
    /** With a greater lag, too many items would differ only because their changes are in flight. */
    private static final long LAG_MAX_MILLIS = 10_000;

    /** Suspects are collected across pages, because each repair may wait for the stream. */
    private static final long SUSPECTS_MAX_BYTES = 256 << 10;

    private static final long SUSPECTS_MAX_MILLIS = 10_000;
    private static final int SUSPECT_OVERHEAD_BYTES = 100;

    /** A page's suspects, the digests of the keys that it contributes to the sums, and the progress after it. */
    private record Compared(List<Suspect> suspects, long[] digests, Segment next) {}

    private interface Pages {
        Compared after(Segment at) throws InterruptedException;
    }

    private final Transfer transfer;
    private final Workers workers;
    private final String token;
    private final int sourceSegments;

    /** The segments of the source, followed by the pass that sums the target and the one that repairs it. */
    private final List<Segment> segments;

    /** Null if the checkpoint lacked them. Every key of the target is then looked up in the source. */
    private KeySums sums;

    private long differences;

    VerificationRun(Transfer transfer, Workers workers, RunnerState.Verification from) {
        this.transfer = transfer;
        this.workers = workers;
        this.token = from.token();
        this.sourceSegments = from.source().size();
        this.segments = new ArrayList<>(from.source());
        this.segments.add(from.summed());
        this.segments.add(from.target());
        this.sums = from.sums() == null && Segment.items(from.source()) == 0 ? KeySums.ZERO : from.sums();
        this.differences = from.differences();
    }

    void start() {
        workers.start(this::verify);
    }

    /** Returns the progress. All items before its cursors have been repaired. It ends with the target's segment. */
    synchronized RunnerState.Verification progress() {
        return new RunnerState.Verification(
                token,
                List.copyOf(segments.subList(0, sourceSegments)),
                segments.getLast(),
                differences,
                segments.get(sourceSegments),
                sums);
    }

    private void verify() throws InterruptedException {
        transfer.stream().awaitApplied(transfer.poolTime().timestampMillis() - LAG_MAX_MILLIS);
        List<Thread> scans = IntStream.range(0, sourceSegments)
                .mapToObj(segment -> workers.start(() -> pass(segment, at -> compareSource(segment, at))))
                .toList();
        for (Thread scan : scans) {
            scan.join();
        }
        if (progress().sums() != null) {
            pass(sourceSegments, this::sumTarget);
        }
        KeySums complete = progress().sums();
        if (KeySums.ZERO.equals(complete)) {
            commit(sourceSegments + 1, Segment.START.after(null, 0), List.of(), 0);
        } else {
            Predicate<Bytes> isSuspect = complete == null ? position -> true : complete.differing();
            pass(sourceSegments + 1, at -> listTarget(at, isSuspect));
        }
    }

    private void pass(int segment, Pages pages) throws InterruptedException {
        for (Segment at = segment(segment); !at.done(); at = segment(segment)) {
            List<Suspect> suspects = new ArrayList<>();
            List<long[]> digests = new ArrayList<>();
            long endMillis = transfer.poolTime().timestampMillis() + SUSPECTS_MAX_MILLIS;
            do {
                Segment before = at;
                Compared page = workers.retry(() -> pages.after(before));
                suspects.addAll(page.suspects());
                digests.add(page.digests());
                at = page.next();
            } while (!at.done()
                    && !suspects.isEmpty()
                    && bytes(suspects) < SUSPECTS_MAX_BYTES
                    && transfer.poolTime().timestampMillis() < endMillis);
            commit(segment, at, digests, new ItemRepair(transfer, workers).repair(suspects));
        }
    }

    private static long bytes(List<Suspect> suspects) {
        return suspects.stream()
                .mapToLong(suspect -> suspect.position().array().length + SUSPECT_OVERHEAD_BYTES)
                .sum();
    }

    private Compared compareSource(int segment, Segment at) throws InterruptedException {
        return transfer.source().scan(segment, sourceSegments, at, (items, next, sequence) -> {
            List<Suspect> suspects = new ArrayList<>();
            for (List<Item> chunk : Chunks.forReads(items, Chunks::sizeOf)) {
                List<Item> present = transfer.target().get(chunk);
                for (int i = 0; i < chunk.size(); i++) {
                    if (!Comparison.equalItems(chunk.get(i), present.get(i))) {
                        suspects.add(suspect(chunk.get(i)));
                    }
                }
            }
            return new Compared(suspects, KeySums.digests(items.stream().map(transfer.keys()::position)), next);
        });
    }

    private Compared sumTarget(Segment at) throws InterruptedException {
        Compared all = listTarget(at, position -> true);
        return new Compared(List.of(), KeySums.digests(all.suspects().stream().map(Suspect::position)), all.next());
    }

    private Compared listTarget(Segment at, Predicate<Bytes> isSuspect) throws InterruptedException {
        return transfer.permits().with(() -> {
            TargetItems.Page page = transfer.target().scan(at.cursor());
            List<Suspect> suspects = page.items().stream()
                    .map(this::suspect)
                    .filter(suspect -> isSuspect.test(suspect.position()))
                    .toList();
            return new Compared(
                    suspects, new long[0], at.after(page.next(), page.items().size()));
        });
    }

    private Suspect suspect(Item item) {
        return new Suspect(transfer.keys().position(item), Chunks.sizeOf(item));
    }

    private synchronized Segment segment(int segment) {
        return segments.get(segment);
    }

    /** The sums change together with the cursor, so that a resumed run counts each key once. */
    private synchronized void commit(int segment, Segment at, List<long[]> digests, long repaired) {
        if (sums != null) {
            sums = segment < sourceSegments ? sums.plus(digests) : sums.minus(digests);
        }
        segments.set(segment, at);
        differences += repaired;
    }
}
