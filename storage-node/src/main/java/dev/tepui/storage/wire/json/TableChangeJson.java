package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Reads a table change from an UpdateTable request, and writes a table change for the operator. */
public final class TableChangeJson {
    private static final List<String> UNSUPPORTED = List.of("GlobalTableSettingsReplicationMode");

    /** At least one of these must be present; attribute definitions alone change nothing. */
    private static final List<String> CHANGES = Stream.concat(
                    Stream.of(
                            "ProvisionedThroughput",
                            "BillingMode",
                            "StreamSpecification",
                            "SSESpecification",
                            "OnDemandThroughput",
                            "WarmThroughput"),
                    SimpleSettingsJson.MEMBERS.stream())
            .toList();

    private TableChangeJson() {}

    /** Returns the members of UpdateTable that change something, except those for replicas. */
    static Stream<String> members() {
        return Stream.concat(CHANGES.stream(), Stream.of("GlobalSecondaryIndexUpdates", "VectorIndexUpdates"));
    }

    /**
     * Reads the change that an UpdateTable request asks for. Attribute definitions are ignored unless indexes change,
     * because DynamoDB drops those that no index uses.
     *
     * @throws ApiError if UpdateTable would reject the request regardless of the table
     */
    public static TableChange read(Structure request) {
        for (String parameter : UNSUPPORTED) {
            Object value = request.get(parameter);
            if (value != null && !(value instanceof Collection<?> list && list.isEmpty())) {
                throw ApiError.unsupported(parameter);
            }
        }
        List<IndexChange> indexes = IndexChangesJson.read(request);
        if (indexes.isEmpty() && CHANGES.stream().noneMatch(request::has)) {
            throw ApiError.validation("At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, "
                    + "GlobalSecondaryIndexUpdates, SSESpecification, ReplicaUpdates, MultiAccountReplicaReady, "
                    + "ReplicaTransitRoleArn, MultiRegionConsistency, DeletionProtectionEnabled, OnDemandThroughput, "
                    + "WarmThroughput or TableClass is required");
        }
        if (request.get("GlobalSecondaryIndexUpdates") instanceof Collection<?> updates && updates.isEmpty()) {
            throw ApiError.invalidParameter("List of GlobalSecondaryIndexUpdates is empty");
        }
        BillingMode billingMode = CapacityJson.billingMode(request);
        if (billingMode == BillingMode.PAY_PER_REQUEST && request.has("ProvisionedThroughput")) {
            throw ApiError.validation(TableChange.THROUGHPUT_NOT_ALLOWED);
        }
        if (billingMode == BillingMode.PROVISIONED && !request.has("ProvisionedThroughput")) {
            throw ApiError.validation(TableChange.NO_THROUGHPUT);
        }
        return TableChange.builder()
                .billingMode(billingMode)
                .provisionedThroughput(CapacityJson.provisioned(request, null))
                .onDemandThroughput(CapacityJson.onDemand(request, null))
                .warmThroughput(CapacityJson.warm(request, null))
                .simple(SimpleSettingsJson.read(request))
                .stream(StreamJson.ofUpdate(request))
                .indexes(indexes)
                .attributes(indexes.isEmpty() ? List.of() : KeysJson.attributes(request))
                .build();
    }

    /**
     * Writes a change for the operator: the members of UpdateTable, UpdateTimeToLive and UpdateContinuousBackups, plus
     * {@code Tags} and {@code TagKeys} from TagResource and UntagResource. {@code PresentTags} and
     * {@code PresentReplicas} hold the table's current tags and replicas, for a resource that does not specify them.
     */
    public static void write(JsonOutput out, TableChange change, TableDefinition present) {
        out.beginObject();
        if (change.capacity().billingMode() != null) {
            out.member("BillingMode", change.capacity().billingMode().name());
        }
        if (change.capacity().provisionedThroughput() != null) {
            CapacityJson.writeProvisioned(out, change.capacity().provisionedThroughput());
        }
        CapacityJson.writeOnDemand(out, change.capacity().onDemandThroughput());
        CapacityJson.writeWarm(out, change.capacity().warmThroughput());
        StreamJson.write(out, change.stream());
        if (!change.indexes().isEmpty()) {
            KeysJson.write(out, change.attributes());
            IndexChangesJson.write(out, change.indexes());
        }
        TimeToLiveJson.write(out, change.timeToLive());
        ContinuousBackupsJson.write(out, change.continuousBackups());
        PolicyJson.write(out, change.policy());
        ReplicasJson.write(out, change.replica(), present.replicas());
        InsightsJson.write(out, change.insights() == null ? null : List.of(change.insights()));
        SimpleSettingsJson.write(out, change.simple());
        if (!change.tags().isEmpty()) {
            out.name("Tags");
            TagsJson.write(out, change.tags().added());
            out.name("TagKeys").beginArray();
            change.tags().removedKeys().forEach(out::string);
            out.endArray();
            out.name("PresentTags");
            TagsJson.write(out, present.options().tags());
        }
        out.endObject();
    }
}
