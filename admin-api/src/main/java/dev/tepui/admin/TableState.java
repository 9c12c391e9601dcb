package dev.tepui.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.CUSTOM;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * A table in the catalogue of a pool.
 *
 * @param id the ID that the pool assigned to this table; a later table with the same name gets a different ID
 * @param status CREATING, ACTIVE or DELETING
 * @param resource the UID of the Table resource that owns it; null if no resource declared it
 * @param definition the CreateTable request as the pool stores it
 * @param createdAt the creation time, in fractional seconds since 1970
 * @param latestStreamArn the ARN of the most recent stream, even if it has ended; null if there is none
 * @param latestStreamLabel the last part of {@code latestStreamArn}; null if there is none
 * @param globalSecondaryIndexes all global secondary indexes, including those being deleted; empty if there are none
 * @param vectorIndexes all vector indexes, including those being deleted; empty if there are none
 * @param timeToLive the TTL state; null if no item has ever expired
 * @param streamSinks the stream sinks, excluding those being removed; never null
 * @param autoscaling the autoscaling settings that the resource declares, with indexes by name
 * @param scaledUnits all autoscaled capacity settings, regardless of their origin
 * @param continuousBackups the state of point-in-time recovery
 * @param restore the progress of a restore or import; null if none is in progress
 * @param restoreInPlace never null
 * @param policies problems with the resource policies; null if there is nothing to report
 * @param migration the live migration; null if there is none
 * @param tenant the quotas and the usage of its account; null for the tables of the pool's own namespace
 * @param replicas the existing and planned replicas in other regions; never null
 */
public record TableState(
        String name,
        String id,
        String status,
        String resource,
        ObjectNode definition,
        String arn,
        double createdAt,
        long itemCount,
        long sizeBytes,
        String latestStreamArn,
        String latestStreamLabel,
        @JsonInclude(NON_EMPTY) List<IndexState> globalSecondaryIndexes,
        @JsonInclude(NON_EMPTY) List<IndexState> vectorIndexes,
        TimeToLive timeToLive,
        @JsonInclude(NON_EMPTY) List<Sink> streamSinks,
        ObjectNode autoscaling,
        List<ScaledUnits> scaledUnits,
        ContinuousBackups continuousBackups,
        Restore restore,

        @JsonInclude(value = CUSTOM, valueFilter = InPlaceRestoreState.class)
        InPlaceRestoreState restoreInPlace,

        Policies policies,
        MigrationState migration,
        Tenant tenant,
        @JsonProperty("Replicas") @JsonInclude(NON_EMPTY) List<Replica> replicas) {

    /** A tenant's quotas, the number of its tables, and the bytes that count towards its storage quota. */
    public record Tenant(TenantEntry.Limits limits, int tables, long bytes) {}

    /**
     * A replica of the table in another region.
     *
     * @param status the replica status, as in DynamoDB
     * @param reason why it is not ACTIVE, or how it differs; null if there is nothing to report
     * @param oldestChangeAt the write time of the oldest unreplicated change, in seconds since 1970; null if none is
     *     pending
     * @param lastEqualAt the time before which all writes are known to be replicated, in seconds since 1970; null
     *     before the first anti-entropy run
     */
    public record Replica(
            @JsonProperty("RegionName") String region,
            @JsonProperty("ReplicaStatus") String status,
            @JsonProperty("ReplicaStatusDescription") String reason,
            @JsonProperty("OldestChangeAt") Double oldestChangeAt,
            @JsonProperty("LastEqualAt") Double lastEqualAt) {
        public boolean isActive() {
            return ACTIVE.equals(status);
        }

        public boolean hasFailed() {
            return "CREATION_FAILED".equals(status);
        }
    }

    /**
     * Problems with the resource policies of the table and its stream.
     *
     * @param refusal the reason why the declared policies are not in effect; null if they are
     * @param warnings possibly unintended effects of the policies; never null
     */
    public record Policies(String refusal, List<String> warnings) {
        public Policies {
            warnings = warnings == null ? List.of() : List.copyOf(warnings);
        }
    }

    /**
     * An autoscaled capacity setting, which the pool changes.
     *
     * @param index a global secondary index; null for the table itself
     * @param units READ or WRITE
     */
    public record ScaledUnits(String index, String units) {}

    /**
     * The state of point-in-time recovery.
     *
     * @param earliest the earliest recovery point, in seconds since 1970; null while there is none
     * @param latest the latest recovery point
     * @param failure the reason why no new recovery points are created; null if no problem is known
     * @param gaps the gaps before {@code earliest}, in ascending order. Recovery points may precede them. Null if there
     *     are none
     */
    public record ContinuousBackups(
            boolean enabled,
            Integer recoveryPeriodInDays,
            Double earliest,
            Double latest,
            String failure,
            List<RecoveryGap> gaps) {}

    /**
     * Recovery points that cannot be restored, in seconds since 1970.
     *
     * @param until the first recovery point after the gap
     */
    public record RecoveryGap(double from, double until) {}

    /**
     * The progress of a restore or import.
     *
     * @param sourceTableArn the source table; null for an import
     * @param sourceBackupArn the source backup; null for a restore from continuous backups
     * @param time the recovery point, in seconds since 1970
     * @param percent the progress in percent, including the indexes
     * @param failure the reason why it is stalled; null if no problem is known
     * @param estimate null until the job has made some progress
     */
    public record Restore(
            String sourceTableArn,
            String sourceBackupArn,
            Double time,
            Integer percent,
            String failure,
            @JsonInclude(NON_NULL) Estimate estimate) {}

    /** The mean rate of a long job so far, and the time that it still needs at that rate. */
    public record Estimate(long itemsPerSecond, long secondsLeft) {}

    /**
     * The state of the deletion of expired items.
     *
     * @param status ENABLING, ENABLED, DISABLING or DISABLED
     * @param attributeName null when DISABLED
     * @param deletedItems the number of items deleted since the table was created
     * @param lagSeconds the time since the next item to delete expired
     * @param lastSweepAt the time of the last deletion, in seconds since 1970; null if there has been none
     */
    public record TimeToLive(
            String status, String attributeName, long deletedItems, long lagSeconds, Long lastSweepAt) {}

    /**
     * A stream sink.
     *
     * @param definition the definition, with all defaults filled in
     * @param status STARTING or ACTIVE
     * @param oldestSeconds the age of the oldest undelivered change
     * @param lastFailure the reason why delivery fails; null if no problem is known
     * @param snapshot the progress of the initial snapshot; null if the sink has none
     */
    public record Sink(
            ObjectNode definition, String status, long oldestSeconds, String lastFailure, Snapshot snapshot) {
        public String name() {
            return definition.path("name").asText();
        }

        public boolean isActive() {
            return ACTIVE.equals(status);
        }
    }

    /** The progress of a sink's initial snapshot. */
    public record Snapshot(boolean completed, int percent) {}

    public static final String ACTIVE = "ACTIVE";
    public static final String DELETING = "DELETING";

    public TableState {
        globalSecondaryIndexes = globalSecondaryIndexes == null ? List.of() : List.copyOf(globalSecondaryIndexes);
        vectorIndexes = vectorIndexes == null ? List.of() : List.copyOf(vectorIndexes);
        streamSinks = streamSinks == null ? List.of() : List.copyOf(streamSinks);
        replicas = replicas == null ? List.of() : List.copyOf(replicas);
        restoreInPlace = restoreInPlace == null ? InPlaceRestoreState.NONE : restoreInPlace;
    }

    /** Whether the table has that ID, or had it until its last restore in place. */
    public boolean hasOrReplaces(String tableId) {
        return id.equals(tableId)
                || restoreInPlace.last() != null
                        && restoreInPlace.last().replaces().equals(tableId);
    }

    public boolean isActive() {
        return ACTIVE.equals(status);
    }

    public boolean isDeleting() {
        return DELETING.equals(status);
    }

    /** The table's global secondary indexes and vector indexes. */
    public List<IndexState> indexes() {
        return Stream.concat(globalSecondaryIndexes.stream(), vectorIndexes.stream())
                .toList();
    }

    /**
     * A global secondary index or a vector index.
     *
     * @param status CREATING, ACTIVE or DELETING
     * @param backfilling whether it is being backfilled with existing items
     * @param backfillPercent the progress of the backfill, 0 to 99; null if it is not backfilling
     * @param waitsForMemory whether the backfill is paused because members are almost out of memory for vectors
     * @param oldestSeconds the age of the oldest change that has not reached the index
     * @param estimate of the backfill; null if it is not backfilling, or too little is known
     */
    public record IndexState(
            String name,
            String status,
            boolean backfilling,
            Integer backfillPercent,
            @JsonInclude(NON_DEFAULT) boolean waitsForMemory,
            @JsonInclude(NON_DEFAULT) long oldestSeconds,
            long itemCount,
            long sizeBytes,
            String arn,
            @JsonInclude(NON_NULL) Estimate estimate) {

        public boolean isActive() {
            return ACTIVE.equals(status);
        }

        public boolean isDeleting() {
            return DELETING.equals(status);
        }
    }
}
