package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads, validates and writes the member GlobalSecondaryIndexes of a table definition. */
public final class GlobalIndexesJson {
    private static final String MEMBER = "GlobalSecondaryIndexes";

    private GlobalIndexesJson() {}

    /**
     * Returns the requested indexes, validated in order as DynamoDB does. It is empty if the request has an empty list,
     * and null if the member is absent.
     *
     * @param local the table's local secondary indexes, whose names must not be reused
     */
    static List<GlobalIndex> read(
            Structure request, List<LocalIndex> local, List<AttributeDefinition> attributes, BillingMode billingMode) {
        if (!request.has(MEMBER)) {
            return null;
        }
        Set<String> names = new HashSet<>();
        local.forEach(index -> names.add(index.name()));
        List<GlobalIndex> indexes = new ArrayList<>();
        for (Structure index : request.structures(MEMBER)) {
            GlobalIndex read = index(index, attributes, billingMode);
            if (!names.add(read.name())) {
                throw ApiError.invalidParameter("Duplicate index name: " + read.name());
            }
            indexes.add(read);
        }
        if (indexes.size() > TableDefinition.GLOBAL_INDEXES_MAX) {
            throw ApiError.invalidParameter(
                    "GlobalSecondaryIndex count exceeds the per-table limit of " + TableDefinition.GLOBAL_INDEXES_MAX);
        }
        if (TableDefinition.projectsTooMuch(local, indexes)) {
            throw ApiError.validation(TableDefinition.TOO_MANY_PROJECTED);
        }
        return List.copyOf(indexes);
    }

    /**
     * Reads a new index.
     *
     * @param billingMode the table's billing mode; null if unknown, in which case the throughput is not checked against
     *     it
     */
    static GlobalIndex index(Structure index, List<AttributeDefinition> attributes, BillingMode billingMode) {
        String name = index.string("IndexName");
        List<KeyElement> keys = KeysJson.multiAttributeElements(index);
        KeysJson.checkDefined(keys, attributes);
        KeysJson.checkMultiAttributeRoles(keys);
        return new GlobalIndex(
                name,
                keys,
                ProjectionJson.read(index),
                CapacityJson.provisionedOfNewIndex(index, billingMode),
                CapacityJson.onDemandOfNewIndex(index, billingMode),
                CapacityJson.warm(index, name));
    }

    /** Writes the member in the CreateTable format, unless the definition leaves the indexes unspecified. */
    static void write(JsonOutput out, TableDefinition definition) {
        if (definition.globalIndexes() == null) {
            return;
        }
        out.name(MEMBER).beginArray();
        definition.globalIndexes().forEach(index -> writeNew(out, index));
        out.endArray();
    }

    /** Writes an index as an object, as CreateTable and UpdateTable take it. */
    static void writeNew(JsonOutput out, GlobalIndex index) {
        out.beginObject();
        writeMembers(out, index, index.projection());
        if (index.provisionedThroughput() != null) {
            CapacityJson.writeProvisioned(out, index.provisionedThroughput());
        }
        CapacityJson.writeOnDemand(out, index.onDemandThroughput());
        CapacityJson.writeWarm(out, index.warmThroughput());
        out.endObject();
    }

    /** Writes the members IndexName, KeySchema and Projection of an index into a description. */
    public static void describe(JsonOutput out, GlobalIndex index) {
        writeMembers(out, index, index.projection().sorted());
    }

    private static void writeMembers(JsonOutput out, GlobalIndex index, Projection projection) {
        out.member("IndexName", index.name());
        KeysJson.writeKey(out, index.keySchema());
        ProjectionJson.write(out, projection);
    }
}
