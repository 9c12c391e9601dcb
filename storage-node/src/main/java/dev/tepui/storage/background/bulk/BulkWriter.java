package dev.tepui.storage.background.bulk;

import dev.tepui.storage.background.job.LoadWindow;
import dev.tepui.storage.model.catalogue.BulkUsage;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.pool.placement.Scheduler;
import dev.tepui.storage.task.FailureReason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes the records of a bulk put in batches, each of which is one log entry of the group that owns its items. It
 * retries records that are locked, whose group has split, or whose outcome is unknown. The caller blocks while the
 * {@link LoadWindow} is full. Not thread-safe: outcomes are reported on the caller's thread.
 */
final class BulkWriter {
    /**
     * A record and its origin.
     *
     * @param source the ARN of its object
     * @param index its number in that object
     * @param position see {@link Command.BulkOrigin}
     * @param bytes its approximate size in memory
     * @param readAtMillis when it was read, on the scheduler's clock
     */
    record Write(Command.PutItem put, String source, long index, long position, int bytes, long readAtMillis) {}

    /** Receives the final outcomes of records. */
    interface Observer {
        /** Some records have been written, and a batch has had this usage. */
        void written(int records, BulkUsage usage);

        /** A record has changed nothing. The reply is {@code ConditionFailed} or {@code Rejected}. */
        void failed(Write write, Reply reply);
    }

    private static final int BATCH_MAX_BYTES = 256 << 10;

    /** Maximum bytes buffered for all groups together. */
    private static final int BUFFERED_MAX_BYTES = 4 << 20;

    /** How long a record is retried before the attempt fails, and its part resumes from the last checkpoint. */
    private static final long RETRY_TIMEOUT_MILLIS = 60_000;

    private static final long FAILURE_PAUSE_MILLIS = 250;

    /** Locks are held for milliseconds, and a member learns of a split as quickly. */
    private static final long CONFLICT_PAUSE_MILLIS = 10;

    /** Records for one group. */
    private static final class Batch {
        private final List<Write> writes = new ArrayList<>();
        private int bytes;
    }

    /** The response to a batch that was sent for a version of the table. One of reply and failure is null. */
    private record Response(List<Write> writes, Table table, Reply reply, Throwable failure) {}

    private final Groups groups;
    private final Scheduler scheduler;
    private final Supplier<Table> table;
    private final Function<List<Long>, Command.BulkOrigin> origins;
    private final Observer observer;
    private final LoadWindow window = new LoadWindow();
    private final Queue<Write> pending = new ArrayDeque<>();
    private final Map<Integer, Batch> batches = new HashMap<>();
    private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
    private int batchBytes = window.batchBytes();
    private boolean isTableGone;

    /**
     * Creates a writer.
     *
     * @param table supplies the latest version of the table, for the usage of its indexes
     * @param origins identifies the records at some positions; returns null while the pool does not support that
     */
    BulkWriter(
            Groups groups,
            Scheduler scheduler,
            Supplier<Table> table,
            Function<List<Long>, Command.BulkOrigin> origins,
            Observer observer) {
        this.origins = origins;
        this.groups = groups;
        this.scheduler = scheduler;
        this.table = table;
        this.observer = observer;
    }

    /** Adds a record. */
    void add(Write write) throws InterruptedException {
        pending.add(write);
        batchPending();
    }

    /** Whether a group has rejected records because it has dropped or sealed the table. They have no outcome. */
    boolean isTableGone() {
        return isTableGone;
    }

    /** Returns when no record is buffered or in flight. */
    void drain() throws InterruptedException {
        do {
            for (int group : List.copyOf(batches.keySet())) {
                send(group);
            }
            window.awaitEmpty();
            handleResponses();
            batchPending();
        } while (!batches.isEmpty() || !window.isEmpty() || !responses.isEmpty());
    }

    private void batchPending() throws InterruptedException {
        for (Write write = pending.poll(); write != null; write = pending.poll()) {
            int group = groups.groupOf(write.put().write().key().hash());
            Batch batch = batches.computeIfAbsent(group, none -> new Batch());
            batch.writes.add(write);
            batch.bytes += write.bytes();
            if (batch.bytes >= batchBytes) {
                send(group);
            }
        }
    }

    private void send(int group) throws InterruptedException {
        Batch batch = batches.remove(group);
        window.acquire(batch.bytes);
        Table sentFor = table.get();
        Command command = new Command.BulkPutItems(
                batch.writes.stream().map(Write::put).toList(),
                placedIndexes(sentFor).stream()
                        .map(index -> index.schema(sentFor.definition()))
                        .toList(),
                origins.apply(batch.writes.stream().map(Write::position).toList()));
        long sentMillis = scheduler.nowMillis();
        groups.write(group, command).whenComplete((reply, failure) -> {
            responses.add(new Response(batch.writes, sentFor, reply, failure));
            window.release(batch.bytes, scheduler.nowMillis() - sentMillis);
        });
        batchBytes = Math.min(window.batchBytes(), Math.min(BATCH_MAX_BYTES, BUFFERED_MAX_BYTES / groups.count()));
        handleResponses();
    }

    private static List<TableIndex> placedIndexes(Table table) {
        return table.consumers().indexes().all().stream()
                .filter(TableIndex::isWanted)
                .toList();
    }

    private void handleResponses() throws InterruptedException {
        long pauseMillis = 0;
        for (Response response = responses.poll(); response != null; response = responses.poll()) {
            pauseMillis = Math.max(pauseMillis, handle(response));
        }
        if (pauseMillis > 0) {
            Pause.await(scheduler, pauseMillis);
        }
    }

    /** Returns the pause before the response's records are retried. */
    private long handle(Response response) {
        switch (response.reply()) {
            case Reply.BulkWritten written -> {
                return handle(response, written);
            }
            case Reply.NoSuchTable gone -> {
                isTableGone = true;
                return 0;
            }
            case Reply.Moved moved -> {
                retry(response.writes(), "a group is being split");
                return CONFLICT_PAUSE_MILLIS;
            }
            case null -> {
                Throwable failure = response.failure();
                retry(
                        response.writes(),
                        FailureReason.of(failure instanceof CompletionException ? failure.getCause() : failure));
                return FAILURE_PAUSE_MILLIS;
            }
            default -> throw new IllegalStateException("a group rejected the records: " + response.reply());
        }
    }

    private long handle(Response response, Reply.BulkWritten written) {
        List<Write> writes = response.writes();
        List<Write> locked = new ArrayList<>();
        written.failures().forEach((index, reply) -> {
            if (reply instanceof Reply.TransactionConflict) {
                locked.add(writes.get(index));
            } else {
                observer.failed(writes.get(index), reply);
            }
        });
        observer.written(written.applied() - written.failures().size(), usage(response.table(), written));
        retry(locked, "a transaction has locked an item");
        pending.addAll(writes.subList(written.applied(), writes.size()));
        return locked.isEmpty() ? 0 : CONFLICT_PAUSE_MILLIS;
    }

    private void retry(List<Write> writes, String reason) {
        long now = scheduler.nowMillis();
        if (writes.stream().anyMatch(write -> now - write.readAtMillis() >= RETRY_TIMEOUT_MILLIS)) {
            throw new Groups.UnavailableException("cannot write records: " + reason);
        }
        pending.addAll(writes);
    }

    private static BulkUsage usage(Table table, Reply.BulkWritten written) {
        Iterator<Long> bytes = written.indexBytes().iterator();
        Map<String, Long> local = new HashMap<>();
        Map<String, Long> global = new HashMap<>();
        Map<String, Long> vector = new HashMap<>();
        table.definition().localIndexes().forEach(index -> local.put(index.name(), bytes.next()));
        for (TableIndex index : placedIndexes(table)) {
            (index.definition() instanceof VectorIndex ? vector : global).put(index.name(), bytes.next());
        }
        return new BulkUsage(written.tableBytes(), local, global, vector);
    }
}
