package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.AccountScope;
import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.feature.importexport.bulk.BulkPutRequest;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.json.StructureJson;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Structure;
import dev.tepui.storage.wire.shape.TableArn;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Starts and looks up export and import jobs. Thread-safe.
 *
 * @param region the region in ARNs
 */
record ImportExportJobs(Tables tables, Backups backups, ApiModel model, String region) {
    /** How long a client token identifies the first request that used it. Source: the API reference. */
    private static final long TOKEN_MILLIS = 8 * 3_600_000;

    private static final String TOKEN = "ClientToken";

    /** The ARN of a table. */
    String tableArn(String name) {
        return ResourceArns.ofTable(region, name);
    }

    long now() {
        return backups.poolTime().agreedMillis();
    }

    /** The request that is stored in a job. */
    Structure request(Job job) {
        return switch (job.work()) {
            case Job.Export export -> read("ExportTableToPointInTime", export.request());
            case Job.Import files -> read("ImportTable", files.request());
            case BulkPut put -> BulkPutRequest.storedIn(put, model);
            default -> throw new IllegalArgumentException("not an import or export: " + job.id());
        };
    }

    private Structure read(String operation, String request) {
        return RequestReader.read(model.input(operation), request.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The job that was already started with this request's client token; null if there is none.
     *
     * @param kind "export" or "import"
     */
    Job findByClientToken(Catalogue catalogue, Call call, String kind) {
        Structure request = call.request();
        String token = request.string(TOKEN);
        if (token == null) {
            return null;
        }
        for (Job job : catalogue.jobs().values()) {
            if (isOf(kind, job)
                    && job.account().equals(call.account())
                    && job.beganAtMillis() > now() - TOKEN_MILLIS
                    && token.equals(request(job).string(TOKEN))) {
                if (StructureJson.text(request(job)).equals(StructureJson.text(request))) {
                    return job;
                }
                throw ApiError.of(
                        kind.equals("export") ? ApiError.Type.EXPORT_CONFLICT : ApiError.Type.IMPORT_CONFLICT,
                        Character.toUpperCase(kind.charAt(0)) + kind.substring(1)
                                + " conflict: Duplicate request detected with conflicting parameters");
            }
        }
        return null;
    }

    /** Whether a job is an "export" or "import". */
    static boolean isOf(String kind, Job job) {
        return kind.equals("export") ? job.work() instanceof Job.Export : job.work() instanceof Job.Import;
    }

    /** Finds the job with this ARN. Fails if there is none. */
    CompletionStage<Job> find(AccountScope scope, String arn, String kind) {
        ImportExportArn name = ImportExportArn.parse(scope, arn, kind);
        return tables.latest().thenApply(catalogue -> {
            Job job = catalogue.jobs().get(name.id());
            if (job == null || !isOf(kind, job) || !tableOf(job).equals(name.table())) {
                boolean isExport = kind.equals("export");
                throw ApiError.of(
                        isExport ? ApiError.Type.EXPORT_NOT_FOUND : ApiError.Type.IMPORT_NOT_FOUND,
                        (isExport ? "Export" : "Import") + " not found: " + arn);
            }
            return job;
        });
    }

    /** The stored name of the table that a job reads or creates. */
    String tableOf(Job job) {
        return job.account()
                .qualify(
                        job.work() instanceof Job.Export export
                                ? export.tableArn().substring(export.tableArn().lastIndexOf('/') + 1)
                                : request(job)
                                        .structure("TableCreationParameters")
                                        .string("TableName"));
    }

    /** Starts a job with the given number of parts. An export gets {@link Reply.Moved} while a group is being split. */
    CompletionStage<Reply> begin(Call call, Job.Work work, int parts) {
        String obstacle = backups.unavailableReason();
        if (obstacle != null) {
            throw ApiErrorMapper.of(new Reply.Rejected(Reply.Rejected.Kind.BACKUPS_UNAVAILABLE, obstacle));
        }
        Job job = Job.begun(now(), backups.random().getAsInt(), work, parts);
        return backups.groups().write(Replica.CATALOGUE, new Command.BeginJob(job, null), call.attempt("begin"));
    }

    /** Returns the job that {@link #begin} has started, or throws the client's error. */
    static Job begun(Reply reply) {
        if (reply instanceof Reply.JobIs(var job)) {
            return job;
        }
        throw ApiErrorMapper.of(reply);
    }

    /** The job's status as DynamoDB names it. */
    static String status(Job job) {
        return job.status() == Job.Status.RUNNING ? "IN_PROGRESS" : job.status().name();
    }

    /** Writes the failure that ended or is delaying a job. */
    static void writeFailure(JsonOutput out, Job job) {
        if (job.failure() != null) {
            out.member("FailureCode", job.failure().code())
                    .member(
                            "FailureMessage",
                            Account.withLocalNames(job.failure().message()));
        }
    }

    /** The ARN of an export or import. {@code table} is the stored name. */
    private record ImportExportArn(String table, String id) {
        private static final Pattern FORM =
                Pattern.compile("arn:[^:]+:dynamodb:[^:]*:[^:]*:table/([^:/]+)/(export|import)/([^:/]+)");

        /** Parses the ARN of an "export" or "import". */
        static ImportExportArn parse(AccountScope scope, String arn, String kind) {
            Matcher matcher = FORM.matcher(arn);
            if (!matcher.matches()
                    || !TableArn.isName(matcher.group(1))
                    || !matcher.group(2).equals(kind)) {
                throw ApiError.validation(
                        "Invalid " + Character.toUpperCase(kind.charAt(0)) + kind.substring(1) + " ARN");
            }
            return new ImportExportArn(scope.accountIn(arn).qualify(matcher.group(1)), matcher.group(3));
        }
    }
}
