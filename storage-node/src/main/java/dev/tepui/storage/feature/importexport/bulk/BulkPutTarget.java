package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.background.runner.ItemLoader;
import dev.tepui.storage.model.catalogue.BulkUsage;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Receives the records of a bulk put. Records that are locked, whose group has split, or whose outcome is unknown are
 * retried. Not thread-safe.
 */
final class BulkPutTarget implements ItemLoader.Target<BulkPutTarget.Write> {
    /**
     * A record and its origin.
     *
     * @param source the ARN of its object
     * @param index its number in that object
     * @param position see {@link Command.BulkOrigin}
     * @param bytes its approximate size in memory
     */
    record Write(Command.PutItem put, String source, long index, long position, int bytes) {}

    /** Receives the final outcomes of records. */
    interface Observer {
        /** Some records have been written, and a batch has had this usage. */
        void written(int records, BulkUsage usage);

        /** A record has changed nothing. The reply is {@code ConditionFailed} or {@code Rejected}. */
        void failed(Write write, Reply reply);
    }

    private final Groups groups;
    private final Supplier<Table> table;
    private final Function<List<Long>, Command.BulkOrigin> origins;
    private final Observer observer;
    private boolean isTableGone;

    /**
     * Creates a target.
     *
     * @param table supplies the latest version of the table, for the usage of its indexes
     * @param origins identifies the records at some positions; returns null while the pool does not support that
     */
    BulkPutTarget(
            Groups groups, Supplier<Table> table, Function<List<Long>, Command.BulkOrigin> origins, Observer observer) {
        this.origins = origins;
        this.groups = groups;
        this.table = table;
        this.observer = observer;
    }

    /** Whether a group has rejected records because it has dropped or sealed the table. They have no outcome. */
    boolean isTableGone() {
        return isTableGone;
    }

    @Override
    public int groupCount() {
        return groups.count();
    }

    @Override
    public int groupOf(Write write) {
        return groups.groupOf(write.put().write().key().hash());
    }

    @Override
    public int bytesOf(Write write) {
        return write.bytes();
    }

    @Override
    public CompletionStage<Supplier<List<Write>>> send(int group, List<Write> writes) {
        Table sentFor = table.get();
        Command command = new Command.BulkPutItems(
                writes.stream().map(Write::put).toList(),
                placedIndexes(sentFor).stream()
                        .map(index -> index.schema(sentFor.definition()))
                        .toList(),
                origins.apply(writes.stream().map(Write::position).toList()));
        return groups.write(group, command).thenApply(reply -> () -> switch (reply) {
            case Reply.BulkWritten written -> report(writes, sentFor, written);
            case Reply.Moved moved -> writes;
            case Reply.NoSuchTable gone -> {
                isTableGone = true;
                yield List.of();
            }
            default -> throw new IllegalStateException("a group rejected the records: " + reply);
        });
    }

    private static List<TableIndex> placedIndexes(Table table) {
        return table.consumers().indexes().all().stream()
                .filter(TableIndex::isWanted)
                .toList();
    }

    /** Returns the records that have no outcome yet. */
    private List<Write> report(List<Write> writes, Table sentFor, Reply.BulkWritten written) {
        List<Write> left = new ArrayList<>();
        written.failures().forEach((index, reply) -> {
            if (reply instanceof Reply.TransactionConflict) {
                left.add(writes.get(index));
            } else {
                observer.failed(writes.get(index), reply);
            }
        });
        observer.written(written.applied() - written.failures().size(), usage(sentFor, written));
        left.addAll(writes.subList(written.applied(), writes.size()));
        return left;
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
