package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.model.table.VectorIndex.SearchElement;
import dev.tepui.storage.model.table.VectorIndex.SearchRole;
import dev.tepui.storage.model.table.VectorIndexRules;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads, validates and writes the member VectorIndexes of a table definition. */
public final class VectorIndexesJson {
    private static final String MEMBER = "VectorIndexes";
    private static final String SCHEMA = "SearchSchema";

    private VectorIndexesJson() {}

    /** Returns the requested indexes: empty if the request has an empty list, and null if the member is absent. */
    static List<VectorIndex> read(Structure request) {
        return request.has(MEMBER)
                ? request.structures(MEMBER).stream()
                        .map(VectorIndexesJson::index)
                        .toList()
                : null;
    }

    /** Reads a new index and validates it as far as possible without its table. */
    static VectorIndex index(Structure index) {
        long dimensions = index.number("Dimensions");
        if (dimensions > VectorIndex.DIMENSIONS_MAX) {
            throw ApiError.invalidParameter(
                    "Number of dimensions must be between 1 and " + VectorIndex.DIMENSIONS_MAX + " inclusive.");
        }
        List<SearchElement> schema = index.structures(SCHEMA).stream()
                .map(element -> new SearchElement(
                        element.string("AttributeName"), SearchRole.valueOf(element.string("SearchSchemaElementType"))))
                .toList();
        return new VectorIndex(
                index.string("IndexName"),
                index.structure("VectorAttribute").string("AttributeName"),
                (int) dimensions,
                DistanceFunction.valueOf(index.string("DistanceFunction")),
                schema,
                ProjectionJson.read(index));
    }

    /**
     * Validates the vector indexes of a new table.
     *
     * @param local the table's local secondary indexes; their names and those of {@code others} must not be reused
     */
    static void check(
            List<VectorIndex> indexes,
            List<LocalIndex> local,
            List<? extends IndexDefinition> others,
            List<AttributeDefinition> attributes,
            BillingMode billingMode) {
        if (indexes.size() > VectorIndex.PER_TABLE_MAX) {
            throw ApiError.invalidParameter(
                    "VectorIndex count exceeds the per-table limit of " + VectorIndex.PER_TABLE_MAX);
        }
        Set<String> names = new HashSet<>();
        local.forEach(index -> names.add(index.name()));
        others.forEach(index -> names.add(index.name()));
        for (VectorIndex index : indexes) {
            if (!names.add(index.name())) {
                throw ApiError.invalidParameter("Duplicate index name: " + index.name());
            }
        }
        String problem = VectorIndexRules.problem(indexes, attributes, billingMode);
        if (problem != null) {
            throw ApiError.validation(problem);
        }
    }

    /** Writes the member in the CreateTable format, unless the definition leaves vector indexes unspecified. */
    static void write(JsonOutput out, TableDefinition definition) {
        List<VectorIndex> indexes = definition.options().vectorIndexes();
        if (indexes == null) {
            return;
        }
        out.name(MEMBER).beginArray();
        indexes.forEach(index -> writeNew(out, index));
        out.endArray();
    }

    /** Writes an index as an object, as CreateTable and UpdateTable take it. */
    static void writeNew(JsonOutput out, VectorIndex index) {
        out.beginObject();
        writeMembers(out, index, index.projection());
        out.endObject();
    }

    /** Writes all members of an index into a description. */
    public static void describe(JsonOutput out, VectorIndex index) {
        writeMembers(out, index, index.projection().sorted());
    }

    private static void writeMembers(JsonOutput out, VectorIndex index, Projection projection) {
        out.member("IndexName", index.name());
        out.name("VectorAttribute")
                .beginObject()
                .member("AttributeName", index.vectorAttribute())
                .endObject();
        if (!index.searchSchema().isEmpty()) {
            out.name(SCHEMA).beginArray();
            for (SearchElement element : index.searchSchema()) {
                out.beginObject()
                        .member("AttributeName", element.attribute())
                        .member("SearchSchemaElementType", element.role().name())
                        .endObject();
            }
            out.endArray();
        }
        ProjectionJson.write(out, projection);
        out.member("Dimensions", index.dimensions());
        out.member("DistanceFunction", index.distanceFunction().name());
    }
}
