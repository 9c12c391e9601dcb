package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.feature.importexport.format.ExportFilter;
import dev.tepui.storage.feature.importexport.format.ExportRequest;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.StructureJson;
import dev.tepui.storage.wire.shape.Structure;

/** Writes exports as DescribeExport and ListExports show them. */
record ExportDescription(ImportExportJobs exchanges) {
    static String arn(Job job) {
        return ((Job.Export) job.work()).tableArn() + "/export/" + job.id();
    }

    /** Writes an object with the member ExportDescription. */
    void write(JsonOutput out, Job job) {
        Job.Export export = (Job.Export) job.work();
        Structure request = exchanges.request(job);
        ExportRequest wanted = ExportRequest.of(request);
        out.beginObject().name("ExportDescription").beginObject();
        out.member("ExportArn", arn(job))
                .member("ExportStatus", ImportExportJobs.status(job))
                .name("StartTime")
                .epochSeconds(job.beganAtMillis());
        if (job.status() != Job.Status.RUNNING) {
            out.name("EndTime").epochSeconds(job.endedAtMillis());
        }
        if (job.status() == Job.Status.COMPLETED) {
            out.member("ExportManifest", wanted.folder(job.id()).summary());
        }
        out.member("TableArn", export.tableArn())
                .member("TableId", export.archive().table());
        if (!wanted.ofChanges()) {
            out.name("ExportTime").epochSeconds(export.toMillis());
        }
        out.member("ClientToken", request.string("ClientToken"))
                .member("S3Bucket", wanted.bucket())
                .member("S3BucketOwner", request.string("S3BucketOwner"))
                .member("S3Prefix", wanted.prefix())
                .member("S3SseAlgorithm", ExportRequest.ENCRYPTION);
        ImportExportJobs.writeFailure(out, job);
        out.member("ExportFormat", wanted.format().name());
        if (job.status() == Job.Status.COMPLETED) {
            out.member("BilledSizeBytes", job.counts().bytes())
                    .member("ItemCount", job.counts().items());
        }
        out.member("ExportType", request.string("ExportType"));
        if (wanted.ofChanges()) {
            out.name("IncrementalExportSpecification").beginObject();
            out.name("ExportFromTime").epochSeconds(export.fromMillis());
            out.name("ExportToTime").epochSeconds(export.toMillis());
            out.member("ExportViewType", wanted.withOldItems() ? "NEW_AND_OLD_IMAGES" : "NEW_IMAGE")
                    .endObject();
        }
        if (request.has(ExportFilter.MEMBER)) {
            StructureJson.write(out.name(ExportFilter.MEMBER), request.structure(ExportFilter.MEMBER));
        }
        out.member("DestinationType", "S3").endObject().endObject();
    }

    /** Writes an element of ExportSummaries. */
    void writeSummary(JsonOutput out, Job job) {
        boolean ofChanges = ((Job.Export) job.work()).fromMillis() > 0;
        out.beginObject()
                .member("ExportArn", arn(job))
                .member("ExportStatus", ImportExportJobs.status(job))
                .member("ExportType", ofChanges ? "INCREMENTAL_EXPORT" : "FULL_EXPORT")
                .endObject();
    }
}
