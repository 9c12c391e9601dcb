package dev.tepui.cli.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.definition.CreateTableShape;
import dev.tepui.storage.node.standalone.DeclaredTable.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The table definitions of AWS's own tools, and the conversion of those of the AWS CLI. Pure. */
final class AwsDefinitions {
    static final String SIMPLE_TABLE = "AWS::Serverless::SimpleTable";
    static final String GLOBAL_TABLE = "AWS::DynamoDB::GlobalTable";

    /** The resource types of CloudFormation and SAM that define a table. */
    static final Set<String> TYPES = Set.of("AWS::DynamoDB::Table", GLOBAL_TABLE, SIMPLE_TABLE);

    static final String ON_DEMAND = "PAY_PER_REQUEST";

    /** The members of a request without which the table would behave differently. */
    static final List<String> NEEDED = List.of(
            "TableName",
            "AttributeDefinitions",
            "KeySchema",
            "LocalSecondaryIndexes",
            "GlobalSecondaryIndexes",
            "VectorIndexes",
            "BillingMode",
            "ProvisionedThroughput",
            "StreamSpecification",
            "TimeToLiveSpecification");

    /** The other members that the server applies. They are omitted if a template computes them. */
    static final List<String> OPTIONAL = CreateTableShape.withSimpleMembers(
            "OnDemandThroughput", "WarmThroughput", "PointInTimeRecoverySpecification", "SSESpecification", "Tags");

    /** The members of CreateTable that need another region. */
    private static final List<String> REGIONAL = List.of("GlobalTableSourceArn", "GlobalTableSettingsReplicationMode");

    /** The members of a description, at any depth, that only report a state. */
    private static final List<String> STATE = List.of(
            "ArchivalSummary",
            "Backfilling",
            "CreationDateTime",
            "GlobalTableVersion",
            "IndexArn",
            "IndexSizeBytes",
            "IndexStatus",
            "ItemCount",
            "LastDecreaseDateTime",
            "LastIncreaseDateTime",
            "LatestStreamArn",
            "LatestStreamLabel",
            "NumberOfDecreasesToday",
            "RestoreSummary",
            "Status",
            "TableArn",
            "TableId",
            "TableSizeBytes",
            "TableStatus");

    private AwsDefinitions() {}

    /**
     * Converts the input of {@code create-table}, or the table in the output of {@code describe-table}, to the members
     * of a CreateTable request. Like the AWS CLI, rejects an unknown member of the input.
     */
    static ObjectNode ofApi(String source, ObjectNode table, boolean isDescription, Consumer<String> notices) {
        ObjectNode request = table.deepCopy();
        if (isDescription) {
            convertDescription(request);
        }
        for (String name : unknownMembers(request, "ResourcePolicy")) {
            if (!isDescription && !REGIONAL.contains(name)) {
                throw new RejectedException(source, "unknown field " + name);
            }
            notices.accept(source + ": " + name + ": ignored, because the server does not support it.");
            request.remove(name);
        }
        request.putIfAbsent("BillingMode", request.textNode("PROVISIONED"));
        return request;
    }

    /** The members that are not needed, optional or the given one. */
    static List<String> unknownMembers(ObjectNode request, String other) {
        return request.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !NEEDED.contains(name) && !OPTIONAL.contains(name) && !name.equals(other))
                .toList();
    }

    private static void convertDescription(ObjectNode table) {
        for (String name : List.of("BillingMode", "TableClass")) {
            if (table.remove(name + "Summary") instanceof ObjectNode summary && summary.has(name)) {
                table.set(name, summary.get(name));
            }
        }
        if (table.remove("SSEDescription") instanceof ObjectNode encryption && encryption.has("KMSMasterKeyArn")) {
            table.putObject("SSESpecification")
                    .put("Enabled", true)
                    .set("KMSMasterKeyId", encryption.get("KMSMasterKeyArn"));
        }
        removeState(table, table.path("BillingMode").asText().equals(ON_DEMAND));
    }

    /** The description of an on-demand table has zero provisioned units. */
    private static void removeState(JsonNode value, boolean isOnDemand) {
        if (value instanceof ObjectNode members) {
            members.remove(STATE);
            if (isOnDemand) {
                members.remove("ProvisionedThroughput");
            }
        }
        value.forEach(element -> removeState(element, isOnDemand));
    }
}
