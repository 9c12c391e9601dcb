package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads and writes a table definition as CreateTable JSON, extended by the settings that have their own API calls.
 * Reading performs the CreateTable checks that do not depend on other tables, in the same order and with the same
 * messages. The exception is a warm throughput below the table's baseline, which is accepted because it may result from
 * a later change. Thread-safe.
 */
public final class TableDefinitionJson {
    /** The operations whose request shapes this reads. */
    public static final Set<String> OPERATIONS = Set.of(
            "CreateTable",
            "UpdateContinuousBackups",
            "UpdateTimeToLive",
            ReplicasJson.OPERATION,
            InsightsJson.OPERATION);

    private static final List<String> UNSUPPORTED =
            List.of("GlobalTableSourceArn", "GlobalTableSettingsReplicationMode");

    private final Shape shape;

    /** {@code model} must have been loaded with {@link #OPERATIONS}. */
    public TableDefinitionJson(ApiModel model) {
        this.shape = PolicyJson.ofDeclaration(model.input("CreateTable"))
                .with(model.input("UpdateTimeToLive").require(TimeToLiveJson.MEMBER))
                .with(model.input("UpdateContinuousBackups").require(ContinuousBackupsJson.MEMBER))
                .with(ReplicasJson.member(model))
                .with(InsightsJson.member(model));
    }

    /**
     * Reads a table declaration, which differs from a CreateTable request in two ways. An empty index list is allowed,
     * and means that an existing table must have no such indexes. It may also have the members TimeToLiveSpecification,
     * PointInTimeRecoverySpecification, StreamResourcePolicy, Replicas and ContributorInsights. Policies are not
     * validated here; see {@link PolicyJson#problem}.
     *
     * @throws ApiError the error that CreateTable would return
     */
    public TableDefinition read(byte[] createTableJson) {
        Structure request = RequestReader.read(shape, createTableJson);
        return definition(request, true);
    }

    /** Returns the definition in an already parsed CreateTable request. */
    public static TableDefinition definition(Structure request) {
        TableDefinition definition = definition(request, false);
        TagsJson.readNew(request);
        return definition;
    }

    private static TableDefinition definition(Structure request, boolean isDeclaration) {
        String name = TableName.of(request);
        rejectUnsupported(request);
        BillingMode billingMode =
                request.has("BillingMode") ? CapacityJson.billingMode(request) : BillingMode.PROVISIONED;
        Throughput provisioned = CapacityJson.provisionedOfNewTable(request, billingMode);
        List<AttributeDefinition> attributes = KeysJson.attributes(request);
        KeysJson.checkDistinct(attributes);
        List<KeyElement> keySchema = KeysJson.tableKey(request, attributes);
        List<VectorIndex> vectorIndexes = VectorIndexesJson.read(request);
        boolean hasVectors = vectorIndexes != null && !vectorIndexes.isEmpty();
        if (!request.has("LocalSecondaryIndexes") && !request.has("GlobalSecondaryIndexes") && !hasVectors) {
            KeysJson.checkCount(keySchema, attributes);
        }
        List<LocalIndex> localIndexes = LocalIndexesJson.read(request, keySchema, attributes);
        List<GlobalIndex> globalIndexes = GlobalIndexesJson.read(request, localIndexes, attributes, billingMode);
        if (globalIndexes != null && globalIndexes.isEmpty() && !isDeclaration) {
            throw ApiError.invalidParameter("List of GlobalSecondaryIndexes is empty");
        }
        List<IndexDefinition> placed = new ArrayList<>(globalIndexes == null ? List.of() : globalIndexes);
        if (hasVectors) {
            VectorIndexesJson.check(vectorIndexes, localIndexes, placed, attributes, billingMode);
            placed.addAll(vectorIndexes);
        }
        KeysJson.checkUsed(usedAttributes(keySchema, localIndexes, placed), attributes);
        return new TableDefinition(
                name,
                attributes,
                keySchema,
                localIndexes,
                globalIndexes,
                billingMode,
                provisioned,
                options(request, billingMode, isDeclaration, hasVectors || isDeclaration ? vectorIndexes : null));
    }

    /**
     * Rejects parameters that this version does not support. Empty ones pass, or are rejected later as DynamoDB does.
     */
    private static void rejectUnsupported(Structure request) {
        for (String parameter : UNSUPPORTED) {
            Object value = request.get(parameter);
            if (value != null && !(value instanceof Collection<?> list && list.isEmpty())) {
                throw ApiError.unsupported(parameter);
            }
        }
    }

    private static Set<String> usedAttributes(
            List<KeyElement> keySchema, List<LocalIndex> localIndexes, List<IndexDefinition> placedIndexes) {
        Set<String> names = new LinkedHashSet<>();
        keySchema.forEach(element -> names.add(element.attribute()));
        localIndexes.forEach(index -> names.add(index.sortAttribute()));
        placedIndexes.forEach(index -> names.addAll(index.definedAttributes()));
        return names;
    }

    private static Options options(
            Structure request, BillingMode billingMode, boolean isDeclaration, List<VectorIndex> vectorIndexes) {
        return new Options(
                SimpleSettingsJson.read(request),
                CapacityJson.onDemandOfNewTable(request, billingMode),
                TagsJson.read(request),
                CapacityJson.warm(request, null),
                StreamJson.ofNewTable(request),
                isDeclaration ? TimeToLiveJson.read(request) : null,
                isDeclaration ? ContinuousBackupsJson.read(request) : null,
                isDeclaration ? PolicyJson.declared(request) : PolicyJson.ofNewTable(request),
                isDeclaration ? ReplicasJson.read(request) : null,
                vectorIndexes,
                isDeclaration ? InsightsJson.declared(request) : null);
    }

    /** Writes a definition in the format that {@link #read} accepts. */
    public static void write(JsonOutput out, TableDefinition definition) {
        out.beginObject();
        writeMembers(out, definition);
        out.endObject();
    }

    /** Writes the members of a definition, to which others may be added. */
    public static void writeMembers(JsonOutput out, TableDefinition definition) {
        out.member("TableName", Account.localName(definition.name()));
        KeysJson.write(out, definition.attributes());
        writeKeySchema(out, definition);
        LocalIndexesJson.write(out, definition);
        GlobalIndexesJson.write(out, definition);
        VectorIndexesJson.write(out, definition);
        out.member("BillingMode", definition.billingMode().name());
        if (definition.provisionedThroughput() != null) {
            CapacityJson.writeProvisioned(out, definition.provisionedThroughput());
        }
        Options options = definition.options();
        SimpleSettingsJson.write(out, options.simple());
        CapacityJson.writeOnDemand(out, options.onDemandThroughput());
        CapacityJson.writeWarm(out, options.warmThroughput());
        StreamJson.write(out, options.stream());
        TimeToLiveJson.write(out, options.timeToLive());
        ContinuousBackupsJson.write(out, options.continuousBackups());
        PolicyJson.write(out, options.policies());
        ReplicasJson.write(out, options.replicas());
        InsightsJson.write(out, options.insights());
        if (!options.tags().isEmpty()) {
            out.name("Tags");
            TagsJson.write(out, options.tags());
        }
    }

    /** Writes the member AttributeDefinitions of a description, which DynamoDB sorts by name. */
    public static void describeAttributes(JsonOutput out, TableDefinition definition) {
        KeysJson.write(
                out,
                definition.attributes().stream()
                        .sorted(Comparator.comparing(AttributeDefinition::name))
                        .toList());
    }

    /** Writes the member KeySchema. */
    public static void writeKeySchema(JsonOutput out, TableDefinition definition) {
        KeysJson.writeKey(out, definition.keySchema());
    }
}
