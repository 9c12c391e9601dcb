package dev.tepui.storage.api.operation.item;

import dev.tepui.storage.api.operation.CacheUse.Found;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.CapacityAdmission;
import dev.tepui.storage.api.operation.CapacityUnits;
import dev.tepui.storage.api.operation.ExpressionParameters;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.MeteredReads;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.ReadOptions;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** BatchGetItem: reads items from several tables by key. */
public final class BatchGetItem implements Operation {
    /** Source: DynamoDB's limits. */
    private static final int KEYS_MAX = 100;

    /** The maximum total item size in a response. Source: DynamoDB's limits. */
    private static final long RESPONSE_MAX_BYTES = 16L << 20;

    private final TableLookup tables;
    private final Groups groups;

    /**
     * The requested reads from one table.
     *
     * @param name the table as the request names it
     * @param request the part of the request for this table
     */
    private record RequestedKey(
            String name, Structure request, List<Map<String, AttributeValue>> keys, ReadOptions options) {
        static RequestedKey of(String name, Structure request, ReadOptions options, int keysBefore) {
            List<Map<String, AttributeValue>> keys =
                    RequestReader.attributesList(request, request.shape().require("Keys"));
            Set<Map<String, AttributeValue>> seen = new HashSet<>();
            for (Map<String, AttributeValue> key : keys) {
                if (!seen.add(key)) {
                    throw ApiError.validation("Provided list of item keys contains duplicates");
                }
                if (keysBefore + seen.size() > KEYS_MAX) {
                    throw ApiError.validation("Too many items requested for the BatchGetItem call");
                }
            }
            return new RequestedKey(name, request, keys, options);
        }

        TableRead on(TableAccess table) {
            options.checkPaths(table);
            return new TableRead(table, keys.stream().map(table::keyOf).toList(), options);
        }
    }

    /** The validated reads from one table. */
    private record TableRead(TableAccess table, List<ItemKey> keys, ReadOptions options) {
        ItemPlan plan() {
            return ItemPlan.ofReads(table, keys, options);
        }
    }

    public BatchGetItem(TableLookup tables, Groups groups) {
        this.tables = tables;
        this.groups = groups;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        List<RequestedKey> wanted =
                withoutRepeats(call, wanted((Map<?, ?>) call.request().get("RequestItems")));
        List<String> names = wanted.stream().map(part -> part.name()).toList();
        Capacity capacity = Capacity.of(call.request());
        return tables.withTables(call, names, found -> {
            List<TableRead> reads = new ArrayList<>();
            for (int i = 0; i < wanted.size(); i++) {
                reads.add(wanted.get(i).on(found.get(i)));
            }
            int keys = reads.stream().mapToInt(read -> read.keys().size()).sum();
            return call.execute(
                            TableDemand.ofGet(
                                    found.getFirst(), reads.getFirst().keys().getFirst(), keys),
                            () -> reads.stream().map(TableRead::plan).toList(),
                            () -> Batch.run(calls(call, reads), BatchGetItem::room))
                    .thenApply(outcomes -> {
                        List<Part> parts = parts(wanted, outcomes);
                        for (int i = 0; i < parts.size(); i++) {
                            Part part = parts.get(i);
                            call.recordRead(found.get(i), part.units(), part.charged);
                            if (!part.unprocessed.isEmpty()) {
                                call.cache().recordIncomplete();
                            }
                        }
                        Map<String, List<Part>> byTable = new LinkedHashMap<>();
                        for (int i = 0; i < parts.size(); i++) {
                            byTable.computeIfAbsent(call.scope().table(names.get(i)), first -> new ArrayList<>())
                                    .add(parts.get(i));
                        }
                        return out -> write(out, byTable.values(), capacity);
                    });
        });
    }

    /** Validates the read options of all tables before any keys. */
    private static List<RequestedKey> wanted(Map<?, ?> requestItems) {
        ExpressionParameters.OF_READ.checkLegacyParameters(
                requestItems.values().stream().map(Structure.class::cast).toList());
        List<ReadOptions> options = new ArrayList<>();
        for (Object request : requestItems.values()) {
            ExpressionParameters.OF_READ.checkCombination((Structure) request);
            options.add(ReadOptions.of((Structure) request));
        }
        List<RequestedKey> wanted = new ArrayList<>();
        int keys = 0;
        for (Map.Entry<?, ?> entry : requestItems.entrySet()) {
            RequestedKey ofTable = RequestedKey.of(
                    (String) entry.getKey(), (Structure) entry.getValue(), options.get(wanted.size()), keys);
            keys += ofTable.keys().size();
            wanted.add(ofTable);
        }
        return wanted;
    }

    /** A key that the request lists both under a table's name and under its ARN is read once, for the first. */
    private static List<RequestedKey> withoutRepeats(Call call, List<RequestedKey> wanted) {
        if (wanted.size() == 1) {
            return wanted;
        }
        Map<String, Set<Map<String, AttributeValue>>> seen = new HashMap<>();
        List<RequestedKey> distinct = new ArrayList<>();
        for (RequestedKey part : wanted) {
            Set<Map<String, AttributeValue>> ofTable =
                    seen.computeIfAbsent(call.scope().table(part.name()), first -> new HashSet<>());
            List<Map<String, AttributeValue>> keys =
                    part.keys().stream().filter(ofTable::add).toList();
            if (!keys.isEmpty()) {
                distinct.add(new RequestedKey(part.name(), part.request(), keys, part.options()));
            }
        }
        return distinct;
    }

    private List<Supplier<CompletionStage<Found>>> calls(Call call, List<TableRead> tableReads) {
        MeteredReads reads = call.reads(groups);
        List<Supplier<CompletionStage<Found>>> calls = new ArrayList<>();
        for (TableRead read : tableReads) {
            read.keys().forEach(key -> calls.add(() -> find(call, reads, read, key)));
        }
        return calls;
    }

    private CompletionStage<Found> find(Call call, MeteredReads reads, TableRead read, ItemKey key) {
        CapacityAdmission admission = read.table().admission();
        ReadOptions options = read.options();
        return call.cache()
                .find(key, () -> {
                    admission.beginRead(call, null, key.key());
                    return reads.read(groups.groupOf(key.hash()), new Read.GetItem(key), options.consistent())
                            .thenApply(GetItem::item);
                })
                .thenApply(found -> {
                    if (admission.countsKeys(null)) {
                        admission.countAccess(null, key.key(), options.units(found.item()));
                    }
                    return found;
                });
    }

    /** As many reads as are certain to fit, plus one, because discarded reads waste memory. */
    private static int room(List<Batch.Outcome<Found>> outcomes) {
        long bytes = outcomes.stream().mapToLong(BatchGetItem::size).sum();
        return bytes >= RESPONSE_MAX_BYTES ? 0 : (int) ((RESPONSE_MAX_BYTES - bytes) / ItemSize.ITEM_MAX_BYTES) + 1;
    }

    private static long size(Batch.Outcome<Found> outcome) {
        Bytes item = outcome.failed() ? null : outcome.value().item();
        return item == null ? 0 : ItemCodec.sizeBytes(item.array());
    }

    /** Assigns the outcomes to the tables of their keys. */
    private static List<Part> parts(List<RequestedKey> wanted, List<Batch.Outcome<Found>> outcomes) {
        List<Part> parts = new ArrayList<>();
        Iterator<Batch.Outcome<Found>> next = outcomes.iterator();
        long bytes = 0;
        for (RequestedKey ofTable : wanted) {
            Part part = new Part(ofTable);
            parts.add(part);
            for (Map<String, AttributeValue> key : ofTable.keys()) {
                Batch.Outcome<Found> outcome = next.hasNext() ? next.next() : null;
                bytes += outcome == null ? 0 : size(outcome);
                // Once the response is full, all remaining keys are left unprocessed.
                boolean processed = outcome != null && !outcome.failed() && bytes <= RESPONSE_MAX_BYTES;
                if (processed) {
                    part.take(outcome.value());
                } else {
                    part.unprocessed.add(key);
                }
            }
        }
        return parts;
    }

    /** A table that the request names both by name and by ARN has one entry, under the first of these. */
    private static void write(JsonOutput out, Collection<List<Part>> byTable, Capacity capacity) {
        out.beginObject().name("Responses").beginObject();
        for (List<Part> parts : byTable) {
            out.name(parts.getFirst().wanted.name()).beginArray();
            parts.forEach(part -> part.writeItems(out));
            out.endArray();
        }
        out.endObject().name("UnprocessedKeys").beginObject();
        byTable.forEach(parts -> parts.forEach(part -> part.writeUnprocessed(out)));
        out.endObject();
        if (capacity != Capacity.NONE) {
            out.name("ConsumedCapacity").beginArray();
            byTable.forEach(parts -> capacity.writeElement(
                    out,
                    parts.getFirst().wanted.name(),
                    parts.stream().map(Part::units).reduce(CapacityUnits::plus).orElseThrow()));
            out.endArray();
        }
        out.endObject();
    }

    /** The part of the response for one table. */
    private static final class Part {
        private final RequestedKey wanted;
        private final List<Bytes> items = new ArrayList<>();
        private final List<Map<String, AttributeValue>> unprocessed = new ArrayList<>();
        private double units;
        /** The number of items that were read from the table. */
        private int charged;

        Part(RequestedKey wanted) {
            this.wanted = wanted;
        }

        void take(Found found) {
            if (!found.isCached()) {
                charged++;
                units += wanted.options().units(found.item());
            }
            if (found.item() != null) {
                items.add(found.item());
            }
        }

        CapacityUnits units() {
            return CapacityUnits.ofTable(units);
        }

        void writeItems(JsonOutput out) {
            items.forEach(item -> wanted.options().write(out, item));
        }

        /** Uses the request format, so that clients can resend it unchanged. */
        void writeUnprocessed(JsonOutput out) {
            if (unprocessed.isEmpty()) {
                return;
            }
            Structure request = wanted.request();
            out.name(wanted.name()).beginObject().name("Keys").beginArray();
            unprocessed.forEach(key -> out.item(key));
            out.endArray();
            if (request.has("AttributesToGet")) {
                out.name("AttributesToGet").beginArray();
                ((List<?>) request.get("AttributesToGet")).forEach(name -> out.string((String) name));
                out.endArray();
            }
            if (request.has("ConsistentRead")) {
                out.member("ConsistentRead", request.isTrue("ConsistentRead"));
            }
            out.member("ProjectionExpression", request.string("ProjectionExpression"));
            Map<String, String> names = request.strings("ExpressionAttributeNames");
            if (names != null) {
                out.name("ExpressionAttributeNames").beginObject();
                names.forEach(out::member);
                out.endObject();
            }
            out.endObject();
        }
    }
}
