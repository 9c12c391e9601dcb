package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.access.StoredCallers;
import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.feature.importexport.bulk.BulkPutRequest;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.BulkProgress;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Destinations;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** StartBulkPutItems: starts a bulk put. Clients poll DescribeBulkOperation for completion. */
public record StartBulkPutItems(Tables tables, Backups backups, BulkDescription description) implements Operation {
    /** Both leave room for the rest of the object names. Source: observed on the service. */
    private static final int INPUT_PREFIX_MAX_BYTES = 948;

    private static final int OUTPUT_PREFIX_MAX_BYTES = 824;

    /** DynamoDB has no limit, but every member keeps the token in memory for 90 days. */
    private static final int TOKEN_MAX_LENGTH = 4096;

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        BulkPutRequest request = BulkPutRequest.of(call.request());
        return tables.latest()
                .thenCompose(catalogue -> {
                    Job earlier = BulkPut.withToken(catalogue, call.account().qualify(request.token()), now());
                    return earlier == null
                            ? begin(call, request, catalogue)
                            : CompletableFuture.completedFuture(earlier);
                })
                .thenApply(job -> {
                    checkParameters(call);
                    if (!((BulkPut) job.work()).request().equals(request.json())) {
                        throw ApiError.idempotentParameterMismatch();
                    }
                    return out -> description.write(out, job);
                });
    }

    private long now() {
        return backups.poolTime().agreedMillis();
    }

    private CompletionStage<Job> begin(Call call, BulkPutRequest request, Catalogue catalogue) {
        Table table = catalogue.get(call.tableName());
        if (table == null || table.status() != Table.Status.ACTIVE) {
            throw ApiError.tableNotFound(request.table());
        }
        call.table(table.name());
        checkParameters(call);
        call.scope()
                .checkDestinations(
                        Destinations.ofPrefix(
                                request.input().bucket(), request.input().prefix()),
                        Destinations.ofFolder(
                                request.output().bucket(), request.output().prefix()));
        if (!backups.hasObjectStore()) {
            throw invalid("Bulk puts need an object store: set spec.objectStore of the StoragePool");
        }
        BulkPut put = new BulkPut(
                table.name(),
                table.id(),
                call.account().qualify(request.token()),
                request.tier(),
                request.json(),
                StoredCallers.encode(call.caller()),
                BulkProgress.NONE);
        Job job = Job.begun(
                now(), backups.random().getAsInt(), put, backups.groups().count());
        return backups.groups()
                .write(Replica.CATALOGUE, new Command.BeginBulkPut(job), call.attempt("begin"))
                .thenApply(reply -> {
                    if (reply instanceof Reply.JobIs(Job begun)) {
                        return begun;
                    }
                    throw ApiErrorMapper.of(reply);
                });
    }

    private static void checkParameters(Call call) {
        Structure request = call.request();
        Structure input = request.structure("InputS3Configuration");
        Structure output = request.structure("OutputS3Configuration");
        if (output.stringList("OutputType").isEmpty()) {
            throw invalid("OutputS3Configuration.OutputType cannot be empty");
        }
        if (!output.has("S3Bucket")) {
            throw invalid("OutputS3Configuration.S3Bucket is invalid");
        }
        checkLocation(input, "InputS3Configuration", INPUT_PREFIX_MAX_BYTES);
        checkLocation(output, "OutputS3Configuration", OUTPUT_PREFIX_MAX_BYTES);
        Stream.of(input, output).forEach(call.scope()::checkBucketOwner);
        checkEncryption(output.string("S3SseAlgorithm"), output.has("S3SseKmsKeyId"));
        if (request.string("ClientToken").length() > TOKEN_MAX_LENGTH) {
            throw invalid("ClientToken must not be longer than " + TOKEN_MAX_LENGTH + " characters");
        }
    }

    private static void checkLocation(Structure location, String name, int prefixMaxBytes) {
        String prefix = location.string("S3KeyPrefix");
        if (prefix != null && prefix.getBytes(StandardCharsets.UTF_8).length > prefixMaxBytes) {
            throw invalid(name + ".S3KeyPrefix is invalid");
        }
    }

    private static void checkEncryption(String algorithmOrNull, boolean hasKey) {
        if ("KMS".equals(algorithmOrNull)) {
            // Encryption is configured on the bucket itself.
            throw hasKey
                    ? ApiError.unsupported("S3SseAlgorithm=KMS")
                    : invalid("OutputS3Configuration.S3SseKmsKeyId cannot be empty");
        }
        if (hasKey) {
            throw invalid(
                    algorithmOrNull == null
                            ? "OutputS3Configuration.S3SseAlgorithm is required when S3SseKmsKeyId is provided"
                            : "Cannot provide OutputS3Configuration.S3SseKmsKeyId when"
                                    + " OutputS3Configuration.S3SseAlgorithm is 'AES256'");
        }
    }

    private static ApiError invalid(String message) {
        return ApiError.validation("Invalid Request: " + message);
    }
}
