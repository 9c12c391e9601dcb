package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Adjusts the replica regions in a table's definition. The same list can be applied in all regions. */
final class OtherRegions {
    private static final String MEMBER = "Replicas";
    private static final String STREAM = "StreamSpecification";
    private static final String DISCARD =
            " To discard them, annotate the Table with " + Annotations.DISCARD_UNREPLICATED_WRITES + "=true.";

    private OtherRegions() {}

    /**
     * Returns the desired definition in a form that the pool accepts: without its own region, and without any replicas
     * if the pool has no peers. A table with replicas has a stream, which uses disk space.
     */
    static ObjectNode supportedDefinition(ObservedTable observed, ObjectNode wanted) {
        if (!wanted.has(MEMBER)) {
            return wanted;
        }
        ObjectNode known = wanted.deepCopy();
        if (isMigrating(observed) || Tenancy.of(observed.table()).isTenant()) {
            return known.without(MEMBER);
        }
        StoragePool pool = observed.pool().get();
        ArrayNode others = known.putArray(MEMBER);
        for (JsonNode replica : wanted.get(MEMBER)) {
            if (!pool.getSpec().region.equals(replica.path("RegionName").asText())) {
                others.add(replica);
            }
        }
        // An empty list, which removes all replicas, is valid even without peers.
        return others.isEmpty() || PoolPeer.areWanted(pool) ? known : known.without(MEMBER);
    }

    /** Until a migration has ended, the pool would reject replicas, and the migration's removal with them. */
    private static boolean isMigrating(ObservedTable observed) {
        return observed.inPool().orElse(null) instanceof NodeResponse.Ok<TableState>(TableState state)
                && state.migration() != null
                && !state.migration().hasEnded();
    }

    /** The regions of a definition other than that of the pool. */
    static List<String> of(ObjectNode definition, StoragePool pool) {
        return definition
                .path(MEMBER)
                .valueStream()
                .map(replica -> replica.path("RegionName").asText())
                .filter(region -> !region.equals(pool.getSpec().region))
                .toList();
    }

    /** A global table always has a stream, so a disabled stream in its resource is ignored to avoid permanent drift. */
    static ObjectNode withoutDisabledStream(ObjectNode wanted, ObjectNode actual) {
        JsonNode regions = wanted.has(MEMBER) ? wanted.get(MEMBER) : actual.path(MEMBER);
        return regions.isEmpty() || wanted.path(STREAM).path("StreamEnabled").asBoolean(true)
                ? wanted
                : wanted.deepCopy().without(STREAM);
    }

    /**
     * Why the deletion waits: another region lacks writes that would be lost. The pool checks this again when it is
     * asked to delete the table, also for the writes that it has acknowledged since.
     */
    static Optional<TableDeletion> obstacleToDeletion(ObservedTable observed, TableState state) {
        if (!state.isActive() || Annotations.discardsUnreplicatedWrites(observed.table())) {
            return Optional.empty();
        }
        Optional<TableDeletion> blocked = state.replicas().stream()
                .filter(replica -> replica.oldestChangeAt() != null && !isReachable(observed, replica.region()))
                .findFirst()
                .map(replica -> new TableDeletion.Blocked(
                        ConditionReason.REPLICA_BEHIND,
                        "Region " + replica.region() + " is unreachable and lacks acknowledged writes. The table is"
                                + " deleted when they have been replicated." + DISCARD));
        return blocked.or(() -> laggingRegion(observed, state)
                .map(region -> new TableDeletion.Wait(
                        ConditionReason.DELETING,
                        "The table is deleted when region " + region + " has received its writes." + DISCARD)));
    }

    /** A reachable region that lacks writes from before the deletion. DeleteTable has waited for these already. */
    private static Optional<String> laggingRegion(ObservedTable observed, TableState state) {
        if (state.replicas().isEmpty() || Annotations.isDeletedBySdk(observed.table())) {
            return Optional.empty();
        }
        Instant deletedAt = Instant.parse(observed.table().getMetadata().getDeletionTimestamp());
        // Kubernetes timestamps have a resolution of one second.
        long before = deletedAt.getEpochSecond() + 1;
        return state.replicas().stream()
                .filter(replica ->
                        isBeingFilled(replica) || replica.oldestChangeAt() != null && replica.oldestChangeAt() < before)
                .map(TableState.Replica::region)
                .filter(region -> isReachable(observed, region))
                .findFirst();
    }

    private static boolean isBeingFilled(TableState.Replica replica) {
        return "CREATING".equals(replica.status()) && replica.reason() == null;
    }

    private static boolean isReachable(ObservedTable observed, String region) {
        return observed.pool().filter(pool -> isReachable(pool, region)).isPresent();
    }

    static boolean isReachable(StoragePool pool, String region) {
        return Optional.ofNullable(pool.getStatus()).map(status -> status.regions).stream()
                .flatMap(List::stream)
                .anyMatch(known -> region.equals(known.region()) && Boolean.TRUE.equals(known.reachable()));
    }
}
