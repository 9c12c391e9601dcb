package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.index.IndexEntry;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Applies the records of a bulk put like client writes, and sums up their usage. One instance applies one entry. */
public final class BulkPutTransition {
    /**
     * The size of the existing items at which an entry ends early. They are copied into change records and into the
     * reply, and tiny records can replace large items.
     */
    private static final int OLD_ITEMS_MAX_BYTES = 1 << 20;

    private final List<IndexSchema> indexes = new ArrayList<>();
    private final List<KeyCodec> indexKeys;
    private final long[] indexBytes;
    private final SortedMap<Integer, Reply> failures = new TreeMap<>();
    private long tableBytes;
    private long oldBytes;

    private BulkPutTransition(Command.BulkPutItems command) {
        LocalIndexes local = command.puts().getFirst().write().indexes();
        for (int i = 0; local != null && i < local.indexes().size(); i++) {
            indexes.add(local.schema(i));
        }
        indexes.addAll(command.globalIndexes());
        indexKeys = indexes.stream().map(KeyCodec::ofGlobalIndex).toList();
        indexBytes = new long[indexes.size()];
    }

    /** Applies the puts in order, calling {@code write} for each that the group has not written before. */
    public static Reply apply(
            int group,
            Command.BulkPutItems command,
            ApplyContext step,
            BiFunction<Command.OfItem, ApplyContext, Reply> write) {
        int table = command.puts().getFirst().write().key().table();
        Command.BulkOrigin origin = command.origin();
        if (origin != null && !TableStatistics.of(step.before(), group, table).isOpen()) {
            return new Reply.NoSuchTable();
        }
        WrittenRecords written = origin == null ? null : new WrittenRecords(group, table, origin, step);
        BulkPutTransition totals = new BulkPutTransition(command);
        Overlay now = new Overlay(step.before());
        int applied = 0;
        for (; applied < command.puts().size() && totals.oldBytes < OLD_ITEMS_MAX_BYTES; applied++) {
            Command.PutItem put = command.puts().get(applied);
            if (written != null && written.contains(origin.positions().get(applied))) {
                totals.countRepeated(put);
                continue;
            }
            ApplyContext one = new ApplyContext(
                    new Position(step.index(), applied), step.atMillis(), step.cause(), now, new WriteBatch());
            Reply reply = write.apply(totals.returningOldItem(put), one);
            if (reply instanceof Reply.NoSuchTable) {
                return reply;
            }
            if (written != null && reply instanceof Reply.Written) {
                written.add(origin.positions().get(applied));
            }
            now.add(one.writes());
            totals.count(applied, put, reply);
        }
        step.writes().addAll(now.toBatch());
        if (written != null) {
            written.save(step);
        }
        return new Reply.BulkWritten(
                applied,
                totals.failures,
                totals.tableBytes,
                Arrays.stream(totals.indexBytes).boxed().toList());
    }

    /** The old item is needed for the usage of indexes, and to count the size of an item whose condition fails. */
    private Command.PutItem returningOldItem(Command.PutItem put) {
        ItemWrite write = put.write();
        ItemWrite.Returns returns = new ItemWrite.Returns(!indexes.isEmpty(), false, true);
        return new Command.PutItem(
                new ItemWrite(
                        write.key(), write.condition(), returns, write.indexes(), write.globalIndexes(), write.rules()),
                put.item());
    }

    private void count(int index, Command.PutItem put, Reply reply) {
        if (reply instanceof Reply.Written written) {
            oldBytes += written.footprint().oldBytes();
            tableBytes += Math.max(written.footprint().newBytes(), ItemSize.WRITE_UNIT_BYTES);
            if (!indexes.isEmpty()) {
                countIndexes(written.oldItem(), put.item());
            }
            return;
        }
        failures.put(index, reply);
        if (reply instanceof Reply.ConditionFailed(var item)) {
            oldBytes += item == null ? 0 : item.array().length;
            tableBytes += Math.max(ItemCodec.sizeBytes(put.item().array()), ItemSize.WRITE_UNIT_BYTES);
            if (!put.write().returns().itemOnFailure()) {
                failures.put(index, new Reply.ConditionFailed(null));
            }
        }
    }

    /** The first reply was lost with its usage, so the record counts as a new item. */
    private void countRepeated(Command.PutItem put) {
        tableBytes += Math.max(ItemCodec.sizeBytes(put.item().array()), ItemSize.WRITE_UNIT_BYTES);
        countIndexes(null, put.item());
    }

    private void countIndexes(Bytes oldOrNull, Bytes written) {
        ItemVersion old = oldOrNull == null ? ItemVersion.NONE : ItemVersion.of(oldOrNull.array());
        ItemVersion item = ItemVersion.of(written.array());
        for (int i = 0; i < indexBytes.length; i++) {
            // A bulk put counts the writes to every index as client writes count those to a vector index.
            indexBytes[i] += IndexEntry.vectorWriteBytes(
                    IndexEntry.of(indexes.get(i), indexKeys.get(i), old),
                    IndexEntry.of(indexes.get(i), indexKeys.get(i), item));
        }
    }
}
