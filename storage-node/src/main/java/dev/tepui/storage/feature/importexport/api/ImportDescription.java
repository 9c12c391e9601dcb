package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.StructureJson;
import dev.tepui.storage.wire.shape.Structure;

/** Writes imports as DescribeImport and ListImports show them. */
record ImportDescription(ImportExportJobs exchanges) {
    private static final String IN_PROGRESS = "IN_PROGRESS";

    /**
     * Whether clients see the import as ended. The job ends when the items are loaded, but the table is CREATING until
     * its indexes are backfilled, and a client that has seen the end must be able to use it.
     */
    private boolean isOver(Job job) {
        if (job.status() == Job.Status.RUNNING) {
            return false;
        }
        Table table = exchanges.tables().current().get(exchanges.tableOf(job));
        return table == null
                || table.number() != job.work().table()
                || table.status() != Table.Status.LOADING && table.status() != Table.Status.CREATING;
    }

    private String tableArn(Job job) {
        return exchanges.tableArn(exchanges.tableOf(job));
    }

    /**
     * Writes an object with the member ImportTableDescription.
     *
     * @param catalogueOrNull the catalogue in which to look up the table
     */
    void write(JsonOutput out, Job job, Catalogue catalogueOrNull) {
        Structure request = exchanges.request(job);
        boolean isOver = isOver(job);
        out.beginObject().name("ImportTableDescription").beginObject();
        out.member("ImportArn", tableArn(job) + "/import/" + job.id())
                .member("ImportStatus", isOver ? ImportExportJobs.status(job) : IN_PROGRESS)
                .member("TableArn", tableArn(job))
                .member("TableId", catalogueOrNull == null ? null : tableId(job, catalogueOrNull))
                .member("ClientToken", request.string("ClientToken"));
        writeStructure(out, request, "S3BucketSource");
        out.member("ErrorCount", job.counts().errors()).member("InputFormat", request.string("InputFormat"));
        writeStructure(out, request, "InputFormatOptions");
        String compression = request.string("InputCompressionType");
        out.member("InputCompressionType", compression == null ? "NONE" : compression);
        writeStructure(out, request, "TableCreationParameters");
        writeTimes(out, job, isOver);
        if (isOver) {
            out.member("ProcessedSizeBytes", job.counts().bytes());
        }
        out.member("ProcessedItemCount", job.counts().read())
                .member("ImportedItemCount", job.counts().items());
        if (isOver || job.status() == Job.Status.RUNNING) {
            ImportExportJobs.writeFailure(out, job);
        }
        out.endObject().endObject();
    }

    private static void writeTimes(JsonOutput out, Job job, boolean isOver) {
        out.name("StartTime").epochSeconds(job.beganAtMillis());
        if (isOver) {
            out.name("EndTime").epochSeconds(job.endedAtMillis());
        }
    }

    private String tableId(Job job, Catalogue catalogue) {
        Table table = catalogue.get(exchanges.tableOf(job));
        return table != null && table.number() == job.work().table() ? table.id() : null;
    }

    private static void writeStructure(JsonOutput out, Structure request, String member) {
        if (request.has(member)) {
            StructureJson.write(out.name(member), request.structure(member));
        }
    }

    /** Writes an element of ImportSummaryList. */
    void writeSummary(JsonOutput out, Job job) {
        Structure request = exchanges.request(job);
        boolean isOver = isOver(job);
        out.beginObject()
                .member("ImportArn", tableArn(job) + "/import/" + job.id())
                .member("ImportStatus", isOver ? ImportExportJobs.status(job) : IN_PROGRESS)
                .member("TableArn", tableArn(job));
        writeStructure(out, request, "S3BucketSource");
        out.member("InputFormat", request.string("InputFormat"));
        writeTimes(out, job, isOver);
        out.endObject();
    }
}
