package dev.tepui.cli.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.definition.CreateTableShape;
import dev.tepui.crd.v1alpha1.BillingMode;
import dev.tepui.crd.v1alpha1.Migration;
import dev.tepui.crd.v1alpha1.MigrationCopy;
import dev.tepui.crd.v1alpha1.MigrationSource;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.util.List;
import java.util.Locale;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Computes the spec of the Table into which a source table migrates; pure. */
public final class MigrationManifest {
    /** The default of {@code spec.migration.copy.maxReadCapacityUnits}. */
    private static final long READ_UNITS = 1_000;

    /** The copy leaves the rest of a provisioned table's capacity to the application. */
    private static final int PROVISIONED_SHARE = 4;

    /** Leaves room for the suffixes of derived Secrets. */
    private static final int NAME_MAX_CHARS = 180;

    private static final ObjectMapper JSON = new ObjectMapper();

    private MigrationManifest() {}

    /** A valid resource name that resembles the table's name. */
    public static String resourceName(String tableName) {
        String name =
                tableName.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-", "");
        String cut = name.substring(0, Math.min(name.length(), NAME_MAX_CHARS)).replaceAll("-$", "");
        return cut.isEmpty() ? "table" : cut;
    }

    /** @param readUnitsOrNull the rate limit of the copy; null for one that suits the source */
    public static TableSpec spec(ObservedSource observed, MigrationSource source, Long readUnitsOrNull) {
        TableDescription table = observed.table();
        boolean provisioned = isProvisioned(table);
        ObjectNode members = ((ObjectNode) json(table))
                .retain(
                        "TableName",
                        "AttributeDefinitions",
                        "KeySchema",
                        "LocalSecondaryIndexes",
                        "GlobalSecondaryIndexes",
                        "VectorIndexes",
                        "ProvisionedThroughput",
                        "OnDemandThroughput",
                        "StreamSpecification");
        removeUnusedCapacity(members, provisioned);
        members.path("GlobalSecondaryIndexes").forEach(index -> removeUnusedCapacity((ObjectNode) index, provisioned));
        if (!observed.hasStream()) {
            members.remove("StreamSpecification");
        }
        // The model ignores the members that only describe a state, such as IndexStatus.
        TableSpec spec =
                JSON.convertValue(CreateTableShape.rename(members, CreateTableShape::fieldOf), TableSpec.class);
        spec.billingMode = provisioned ? BillingMode.PROVISIONED : BillingMode.PAY_PER_REQUEST;
        spec.deletionProtectionEnabled = Boolean.TRUE.equals(table.deletionProtectionEnabled()) ? true : null;
        spec.timeToLive = observed.timeToLive();
        spec.continuousBackups = observed.continuousBackups();
        spec.tags = observed.tags();
        long readUnits = readUnitsOrNull != null ? readUnitsOrNull : readUnits(table);
        spec.migration = new Migration(source, new MigrationCopy(readUnits, null, null), null, null, Migration.SOURCE);
        return spec;
    }

    private static long readUnits(TableDescription table) {
        return isProvisioned(table)
                ? Math.clamp(table.provisionedThroughput().readCapacityUnits() / PROVISIONED_SHARE, 1, READ_UNITS)
                : READ_UNITS;
    }

    /** A table that was never on demand has no billing mode summary, and an on-demand table reports zero units. */
    static boolean isProvisioned(TableDescription table) {
        boolean onDemand = table.billingModeSummary() != null
                && "PAY_PER_REQUEST".equals(table.billingModeSummary().billingModeAsString());
        return !onDemand
                && table.provisionedThroughput() != null
                && table.provisionedThroughput().readCapacityUnits() != null
                && table.provisionedThroughput().readCapacityUnits() > 0;
    }

    /** DescribeTable reports -1 for an on-demand limit that was removed. */
    private static void removeUnusedCapacity(ObjectNode tableOrIndex, boolean provisioned) {
        tableOrIndex.remove(List.of("WarmThroughput", provisioned ? "OnDemandThroughput" : "ProvisionedThroughput"));
        if (tableOrIndex.get("OnDemandThroughput") instanceof ObjectNode limits) {
            limits.removeIf(limit -> limit.asLong() < 1);
            if (limits.isEmpty()) {
                tableOrIndex.remove("OnDemandThroughput");
            }
        }
    }

    /** Converts a value of the SDK to the API's JSON, without empty lists and timestamps. */
    private static JsonNode json(Object value) {
        return switch (value) {
            case SdkPojo structure -> {
                ObjectNode members = JSON.createObjectNode();
                structure
                        .sdkFields()
                        .forEach(field -> members.set(field.memberName(), json(field.getValueOrDefault(structure))));
                yield members;
            }
            case List<?> list
            when !list.isEmpty() -> {
                ArrayNode elements = JSON.createArrayNode();
                list.forEach(element -> elements.add(json(element)));
                yield elements;
            }
            case String text -> JSON.valueToTree(text);
            case Number number -> JSON.valueToTree(number);
            case Boolean flag -> JSON.valueToTree(flag);
            case null, default -> JSON.nullNode();
        };
    }
}
