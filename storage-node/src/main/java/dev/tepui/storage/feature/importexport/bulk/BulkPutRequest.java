package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.feature.importexport.format.Compression;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.json.TableName;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * A StartBulkPutItems request with its defaults filled in.
 *
 * @param table the table's name, also if the client sent an ARN
 * @param maxWriteUnits the job's limit in write units per second; null if it has none
 */
public record BulkPutRequest(String table, String token, Input input, Output output, Long maxWriteUnits, String tier) {
    /** The name of the operation. */
    public static final String OPERATION = "StartBulkPutItems";

    /**
     * The objects to read.
     *
     * @param prefix null for the whole bucket
     * @param format DYNAMODB_JSON or ION
     */
    public record Input(String bucket, String prefix, String format, Compression compression) {
        /** The ARN of an object, as manifests and reports name it. */
        public String arnOf(String object) {
            return "arn:aws:s3:::" + bucket + "/" + object;
        }
    }

    /**
     * The location of the manifest and the reports.
     *
     * @param prefix may be null
     * @param encryption the S3SseAlgorithm, or null
     * @param types the OutputType, as it was sent
     */
    public record Output(String bucket, String prefix, String encryption, List<String> types) {
        /** The start of the names of all objects that a job writes. */
        public String folder(String job) {
            String start = prefix == null ? "" : prefix.replaceFirst("(?<!/)/++$", "") + "/";
            return start + "AWSDynamoDB/BulkOperation/" + Account.OWNER.id() + ":" + job;
        }

        /** Whether the client has asked for a kind of report. */
        public boolean wants(BulkReport.Kind kind) {
            return types.contains(kind.name());
        }
    }

    /** Reads a request that has passed validation. */
    public static BulkPutRequest of(Structure request) {
        Structure input = request.structure("InputS3Configuration");
        Structure output = request.structure("OutputS3Configuration");
        return new BulkPutRequest(
                TableName.of(request),
                request.string("ClientToken"),
                new Input(
                        input.string("S3Bucket"),
                        input.string("S3KeyPrefix"),
                        input.string("InputFormat"),
                        Compression.valueOf(Objects.requireNonNullElse(input.string("InputCompressionType"), "NONE"))),
                new Output(
                        output.string("S3Bucket"),
                        output.string("S3KeyPrefix"),
                        output.string("S3SseAlgorithm"),
                        output.stringList("OutputType")),
                request.number("MaxWriteRequestUnits"),
                Objects.requireNonNullElse(request.string("PerformanceTier"), "STANDARD"));
    }

    /** Parses the request that is stored in a job. */
    public static Structure storedIn(BulkPut job, ApiModel model) {
        return RequestReader.read(model.input(OPERATION), job.request().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the request as canonical JSON, which is the same for equivalent requests. */
    public String json() {
        JsonText out = new JsonText();
        writeParameters(out.beginObject().member("TableName", table));
        return new String(out.endObject().toBytes(), StandardCharsets.UTF_8);
    }

    /** Writes the members that a request and a description have in common. */
    public void writeParameters(JsonOutput out) {
        out.member("ClientToken", token)
                .name("InputS3Configuration")
                .beginObject()
                .member("S3Bucket", input.bucket())
                .member("S3KeyPrefix", input.prefix())
                .member("S3BucketOwner", Account.OWNER.id())
                .member("InputFormat", input.format())
                .member("InputCompressionType", input.compression().name())
                .endObject();
        out.name("OutputS3Configuration")
                .beginObject()
                .member("S3Bucket", output.bucket())
                .member("S3KeyPrefix", output.prefix())
                .member("S3BucketOwner", Account.OWNER.id())
                .member("S3SseAlgorithm", output.encryption())
                .name("OutputType")
                .beginArray();
        output.types().forEach(out::string);
        out.endArray().endObject().member("PerformanceTier", tier);
        if (maxWriteUnits != null) {
            out.member("MaxWriteRequestUnits", maxWriteUnits.longValue());
        }
    }
}
