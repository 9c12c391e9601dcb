package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.feature.importexport.bulk.BulkPutRequest;
import dev.tepui.storage.model.catalogue.BulkProgress;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.BulkUsage;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.BulkOperationArn;
import java.util.Map;

/**
 * Writes bulk puts as the API shows them.
 *
 * @param region the region in ARNs
 */
record BulkDescription(ApiModel model, String region) {
    private static final String BYTES = "BulkPutBytes";

    String arn(Job job) {
        return BulkOperationArn.of(region, job.account(), job.id());
    }

    /** The job's status as DynamoDB names it. */
    static String status(Job job) {
        return switch (job.status()) {
            case RUNNING -> BulkPut.CANCELLED.equals(job.stopReason()) ? "CANCELLING" : "IN_PROGRESS";
            case COMPLETED -> job.counts().errors() == 0 ? "COMPLETED" : "COMPLETED_WITH_ERRORS";
            case FAILED -> BulkPut.CANCELLED.code().equals(job.failure().code()) ? "CANCELLED" : "FAILED";
        };
    }

    /** Writes an element of BulkOperationsSummaryList. */
    void writeSummary(JsonOutput out, Job job) {
        writeState(out.beginObject(), job);
        out.endObject();
    }

    private void writeState(JsonOutput out, Job job) {
        out.member("BulkOperationArn", arn(job))
                .member("BulkOperationStatus", status(job))
                .name("StartTime")
                .epochSeconds(job.beganAtMillis());
        if (job.status() != Job.Status.RUNNING) {
            out.name("EndTime").epochSeconds(job.endedAtMillis());
        }
    }

    /** Writes an object with the member BulkOperationDescription. */
    void write(JsonOutput out, Job job) {
        BulkPut put = (BulkPut) job.work();
        BulkProgress progress = put.progress();
        writeState(out.beginObject().name("BulkOperationDescription").beginObject(), job);
        out.name("TableDetails")
                .beginArray()
                .beginObject()
                .member("TableName", Account.localName(put.tableName()))
                .member("TableId", put.tableId())
                .endObject()
                .endArray();
        BulkPutRequest.of(BulkPutRequest.storedIn(put, model)).writeParameters(out);
        Job.Counts counts = progress.counts();
        out.member("ProcessedItemCount", counts.read()).member("FailedItemCount", counts.errors());
        if (progress.input() != null) {
            out.member("TotalInputBytes", progress.input().bytes()).member("ProcessedInputBytes", counts.bytes());
        }
        if (job.status() != Job.Status.RUNNING) {
            writeUsage(out, Account.localName(put.tableName()), progress.usage());
        }
        if (job.failure() != null) {
            out.member("FailureCode", job.failure().code())
                    .member(
                            "FailureMessage",
                            Account.withLocalNames(job.failure().message()));
        }
        out.endObject().endObject();
    }

    private static void writeUsage(JsonOutput out, String table, BulkUsage usage) {
        out.name("BulkOperationUsage")
                .beginArray()
                .beginObject()
                .member("TableName", table)
                .member(BYTES, usage.tableBytes() + usage.secondaryIndexBytes())
                .name("Table")
                .beginObject()
                .member(BYTES, usage.tableBytes())
                .endObject();
        writeIndexes(out, "GlobalSecondaryIndexes", BYTES, usage.globalBytes());
        writeIndexes(out, "LocalSecondaryIndexes", BYTES, usage.localBytes());
        writeIndexes(out, "VectorIndexes", "BulkPutVectorBytes", usage.vectorBytes());
        out.endObject().endArray();
    }

    private static void writeIndexes(JsonOutput out, String kind, String unit, Map<String, Long> indexes) {
        if (!indexes.isEmpty()) {
            out.name(kind).beginObject();
            indexes.forEach((index, bytes) -> out.name(index)
                    .beginObject()
                    .member(unit, bytes.longValue())
                    .endObject());
            out.endObject();
        }
    }
}
