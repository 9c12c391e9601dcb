package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.shape.Structure;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;

/**
 * The destination, format and filter of an export, parsed from an ExportTableToPointInTime request.
 *
 * @param prefix may be null or empty
 * @param ofChanges whether the export is incremental
 * @param withOldItems whether changes include the old image
 */
public record ExportRequest(
        String bucket,
        String prefix,
        ExportLines.Format format,
        boolean ofChanges,
        boolean withOldItems,
        ExportFilter filter) {
    /** The server-side encryption that is reported by default. The bucket determines the actual encryption. */
    public static final String ENCRYPTION = "AES256";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    /** The result of an export, as reported in its summary. */
    public record ExportResult(String tableArn, String tableId, Times times, long items, long bytes) {}

    /**
     * The times of an export, in epoch milliseconds.
     *
     * @param from the start of the exported changes; 0 for a full export
     * @param to the point in time of the exported items, or the exclusive end of the exported changes
     */
    public record Times(long began, long ended, long from, long to) {}

    /** Reads an ExportTableToPointInTime request. */
    public static ExportRequest of(Structure request) {
        Structure changes = request.structure("IncrementalExportSpecification");
        String format = request.string("ExportFormat");
        return new ExportRequest(
                request.string("S3Bucket"),
                request.string("S3Prefix"),
                format == null ? ExportLines.Format.DYNAMODB_JSON : ExportLines.Format.valueOf(format),
                changes != null,
                changes != null && !"NEW_IMAGE".equals(changes.string("ExportViewType")),
                ExportFilter.of(request));
    }

    /** Returns the location of an export's files. */
    public ExportFolder folder(String export) {
        return new ExportFolder(prefix, export, ofChanges);
    }

    /** Returns the summary manifest of a completed export. */
    public byte[] summary(String export, ExportResult written) {
        Times times = written.times();
        JsonText out = new JsonText();
        out.beginObject()
                .member("version", ofChanges ? "2023-08-01" : "2020-06-30")
                .member("exportArn", written.tableArn() + "/export/" + export)
                .member("startTime", text(times.began()))
                .member("endTime", text(times.ended()))
                .member("tableArn", written.tableArn())
                .member("tableId", written.tableId());
        if (ofChanges) {
            out.member("exportFromTime", text(times.from())).member("exportToTime", text(times.to()));
        } else {
            out.member("exportTime", text(times.to()));
        }
        out.member("s3Bucket", bucket).name("s3Prefix");
        if (prefix == null) {
            out.nil();
        } else {
            out.string(prefix);
        }
        out.member("s3SseAlgorithm", ENCRYPTION)
                .name("s3SseKmsKeyId")
                .nil()
                .member("manifestFilesS3Key", folder(export).files())
                .member("billedSizeBytes", written.bytes())
                .member("itemCount", written.items())
                .member("outputFormat", format.name());
        if (ofChanges) {
            out.member("outputView", withOldItems ? "NEW_AND_OLD_IMAGES" : "NEW_IMAGE")
                    .member("exportType", "INCREMENTAL_EXPORT");
        }
        return out.endObject().toBytes();
    }

    /** Returns the content of a manifest's checksum file. */
    public static byte[] checksum(byte[] manifest) {
        return Base64.getEncoder().encode(Digests.md5(manifest));
    }

    private static String text(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis));
    }
}
