package dev.tepui.storage.api.operation.item;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.CapacityAdmission;
import dev.tepui.storage.api.operation.CapacityUnits;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.ThrottlingErrors;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.UpdateEvaluator;
import dev.tepui.storage.model.index.IndexEntry;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Admission control for the writes of one request. A write needs remaining capacity in the table and in each global
 * secondary index that it would change. To find those indexes, the item is read, but only if an index is exhausted.
 *
 * @param times the cost multiplier of each write: 2 in a transaction
 */
public record WriteAdmission(Call call, Groups groups, int times) {
    /** The throttling error if a write cannot start now, otherwise null. */
    CompletionStage<ApiError> rejection(TableAccess table, Command.OfItem command) {
        CapacityAdmission admission = table.admission();
        ItemKey key = command.write().key();
        ApiError rejection = admission.rejection(call, null, Units.WRITE, key.key());
        List<Map.Entry<String, IndexSchema>> full = rejection == null ? full(table) : List.of();
        if (full.isEmpty()) {
            return CompletableFuture.completedFuture(rejection);
        }
        return call.reads(groups)
                .read(groups.groupOf(key.hash()), new Read.GetItem(key), false)
                .thenApply(GetItem::item)
                .thenApply(item -> rejection(admission, full, command, item))
                // Any problem with the group or the write will surface in the write itself.
                .exceptionally(failure -> null);
    }

    /** The global secondary indexes whose capacity is exhausted. */
    private static List<Map.Entry<String, IndexSchema>> full(TableAccess table) {
        List<Map.Entry<String, IndexSchema>> full = new ArrayList<>();
        for (Map.Entry<String, IndexSchema> index : table.placedIndexesByName().entrySet()) {
            if (!table.admission().hasRoom(index.getKey(), Units.WRITE)) {
                full.add(index);
            }
        }
        return full;
    }

    private ApiError rejection(
            CapacityAdmission admission,
            List<Map.Entry<String, IndexSchema>> full,
            Command.OfItem command,
            Bytes itemOrNull) {
        ItemVersion before = ItemVersion.of(itemOrNull == null ? null : itemOrNull.array());
        ItemVersion after = after(command, before);
        for (Map.Entry<String, IndexSchema> index : full) {
            IndexEntry changed = changedEntry(index.getValue(), before, after);
            if (changed != null) {
                return admission.rejection(
                        call, index.getKey(), Units.WRITE, changed.key().bytes());
            }
        }
        return null;
    }

    /** The index entry that a write would put, or else remove; null if the index does not change. */
    private static IndexEntry changedEntry(IndexSchema schema, ItemVersion before, ItemVersion after) {
        KeyCodec codec = KeyCodec.ofGlobalIndex(schema);
        IndexEntry removed = IndexEntry.of(schema, codec, before);
        IndexEntry put = IndexEntry.of(schema, codec, after);
        return IndexEntry.writeUnits(removed, put, 0) > 0 ? Objects.requireNonNullElse(put, removed) : null;
    }

    private static ItemVersion after(Command.OfItem command, ItemVersion before) {
        return switch (command) {
            case Command.PutItem put -> ItemVersion.of(put.item().array());
            case Command.DeleteItem ignored -> ItemVersion.NONE;
            case Command.CheckItem ignored -> before;
            case Command.UpdateItem update -> {
                ItemVersion base = before.exists()
                        ? before
                        : ItemVersion.of(update.keyItem().array());
                yield ItemVersion.of(UpdateEvaluator.apply(update.update(), base.attributes()));
            }
        };
    }

    /**
     * Admits as many of the writes as possible, in order. Each reduces the capacity for the next.
     *
     * @param tables the table of each command, in order
     * @return for each write, its throttling error, or null if it was admitted
     */
    CompletionStage<List<ApiError>> beginEach(List<TableAccess> tables, List<Command.OfItem> commands) {
        List<CompletableFuture<ApiError>> rejections = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            TableAccess table = tables.get(i);
            Command.OfItem command = commands.get(i);
            rejections.add(rejection(table, command)
                    .thenApply(rejection -> {
                        if (rejection == null) {
                            begin(table, command);
                        }
                        return rejection;
                    })
                    .toCompletableFuture());
        }
        return allOf(rejections);
    }

    /** Admits all writes of a transaction, or throws if any is throttled. */
    public CompletionStage<Void> beginAll(List<TableAccess> tables, List<Command.OfItem> commands) {
        List<CompletableFuture<ApiError>> rejections = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            rejections.add(rejection(tables.get(i), commands.get(i)).toCompletableFuture());
        }
        return allOf(rejections).thenAccept(all -> {
            ThrottlingErrors.checkTransaction(all);
            for (int i = 0; i < commands.size(); i++) {
                begin(tables.get(i), commands.get(i));
            }
        });
    }

    private static CompletionStage<List<ApiError>> allOf(List<CompletableFuture<ApiError>> rejections) {
        return CompletableFuture.allOf(rejections.toArray(CompletableFuture[]::new))
                .thenApply(
                        done -> rejections.stream().map(CompletableFuture::join).toList());
    }

    /** Charges the minimum cost of an admitted write. A failed condition costs the same. */
    void begin(TableAccess table, Command.OfItem command) {
        if (table.admission().metersWrites()) {
            table.admission().payWrite(command.write().key(), times * least(command));
        }
    }

    /** Charges the remaining cost of an admitted write. The reply is null if the outcome is unknown. */
    public void end(TableAccess table, Command.OfItem command, Reply replyOrNull) {
        if (table.admission().metersWrites() && replyOrNull instanceof Reply.Written written) {
            CapacityUnits units = table.writeUnits(written.footprint());
            table.admission()
                    .settleWrite(command.write().key(), times == 1 ? units : units.twice(), times * least(command));
        }
    }

    /** The minimum cost of a write regardless of the existing item: the size of the item that it carries. */
    private static double least(Command.OfItem command) {
        return Capacity.writeUnits(
                command instanceof Command.PutItem put
                        ? ItemCodec.sizeBytes(put.item().array())
                        : 0);
    }
}
