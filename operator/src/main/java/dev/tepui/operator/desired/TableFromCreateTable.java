package dev.tepui.operator.desired;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.definition.CreateTableShape;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.Map;

/** Converts an SDK's CreateTable request to a Table resource. */
public final class TableFromCreateTable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Map<String, String> RESTORE_FIELDS =
            Map.of("BackupArn", "backupARN", "TableName", "tableName", "ImportArn", "importARN");

    private TableFromCreateTable() {}

    /**
     * @param request a CreateTable request that is already validated against DynamoDB's model, with the source of its
     *     items in RestoreFrom; unknown members are ignored
     * @throws IllegalArgumentException if the value is not a CreateTable request
     */
    public static TableSpec spec(JsonNode request) {
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        for (String field : CreateTableShape.FIELDS) {
            JsonNode value = request.path(CreateTableShape.memberOf(field));
            if (!value.isMissingNode() && !value.isNull()) {
                fields.set(field, CreateTableShape.rename(value, CreateTableShape::fieldOf));
            }
        }
        JsonNode source = request.path("RestoreFrom");
        if (source.isObject()) {
            fields.set("restoreFrom", restoreFrom(source));
        }
        try {
            return JSON.treeToValue(fields, TableSpec.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("The CreateTable request is not valid: " + e.getOriginalMessage(), e);
        }
    }

    /** Converts the member in which storage nodes identify the SDK's restore or import behind the request. */
    private static ObjectNode restoreFrom(JsonNode source) {
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        RESTORE_FIELDS.forEach((member, field) -> {
            if (source.hasNonNull(member)) {
                fields.set(field, source.get(member));
            }
        });
        if (source.hasNonNull("Time")) {
            fields.put(
                    "time", Instant.ofEpochSecond(source.get("Time").asLong()).toString());
        }
        return fields;
    }

    /** Builds the resource for the pool that received the request. */
    public static Table resource(Tenancy tenancy, String resourceName, TableSpec spec) {
        spec.poolRef = tenancy.reference();
        Table table = new Table();
        table.setMetadata(new ObjectMetaBuilder()
                .withNamespace(tenancy.namespace())
                .withName(resourceName)
                .withLabels(Map.of(Labels.MANAGED_BY, Labels.OPERATOR))
                .build());
        table.setSpec(spec);
        table.setStatus(null);
        return table;
    }
}
