package dev.tepui.storage.feature.undo;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.Operation.ResponseBody;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * DescribeChangeJob: returns the progress of a job, and the result of a completed one. An undo's result comes with one
 * page of the keys that it has skipped.
 *
 * @param reading runs the reads from the object store
 */
record DescribeChangeJob(Tables tables, ChangeReports reports, Executor reading) implements Operation {
    static final String NAME = "DescribeChangeJob";

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return tables.latest().thenCompose(catalogue -> {
            Table table = StartChangeJob.tableOf(call, catalogue);
            return call.authorize(
                    () -> List.of(ItemPlan.ofFullScan(table, null)), () -> describe(call.request(), catalogue, table));
        });
    }

    private CompletionStage<ResponseBody> describe(Structure request, Catalogue catalogue, Table table) {
        Job job = catalogue.jobs().get(request.string("JobId"));
        if (job == null
                || !(job.work() instanceof ChangeJob work)
                || !work.archive().table().equals(table.id())) {
            throw ApiError.resourceNotFound("Job not found: " + request.string("JobId"));
        }
        String afterPage = Objects.requireNonNullElse(request.string("NextToken"), "");
        CompletionStage<ResponseBody> result = job.status() == Job.Status.COMPLETED
                ? CompletableFuture.supplyAsync(() -> result(job, work, KeyCodec.of(table), afterPage), reading)
                : CompletableFuture.completedFuture(out -> {});
        return result.thenApply(members -> out -> {
            out.beginObject()
                    .member("JobId", job.id())
                    .member("Kind", work.kind().name())
                    .member("Status", job.status().name())
                    .member(
                            "Message",
                            job.failure() == null ? null : job.failure().message())
                    .member("FromTime", work.fromMillis() / 1_000)
                    .member("ToTime", work.toMillis() / 1_000)
                    .member("ProgressPercent", percent(job, work))
                    .member(
                            "ProcessedItems",
                            work.progress().values().stream()
                                    .mapToLong(ChangeJob.Progress::items)
                                    .sum());
            members.write(out);
            out.endObject();
        });
    }

    private static int percent(Job job, ChangeJob work) {
        int running = work.progress().entrySet().stream()
                .filter(part -> !job.done().contains(part.getKey()))
                .mapToInt(part -> part.getValue().percent())
                .sum();
        return (100 * job.done().size() + running) / job.parts();
    }

    private ResponseBody result(Job job, ChangeJob work, KeyCodec keys, String afterPage) {
        try {
            ChangeReport report = reports.of(job);
            return switch (work.kind()) {
                case SUMMARY ->
                    out -> writeSteps(out, new Histogram(work.fromMillis(), work.toMillis()), report.counts());
                case VERSIONS ->
                    out -> writeSamples(
                            out.member(ChangeJobWork.OMITTED, report.count(ChangeJobWork.OMITTED))
                                    .name("Versions"),
                            report,
                            keys);
                case DRY_RUN, UNDO -> ofUndo(job.id(), report, keys, afterPage);
            };
        } catch (ObjectStoreException failure) {
            throw new Groups.UnavailableException(
                    "cannot read the job's result from the object store: " + failure.kind());
        }
    }

    private ResponseBody ofUndo(String job, ChangeReport report, KeyCodec keys, String afterPage) {
        NavigableSet<String> pages = reports.skippedPages(job).tailSet(afterPage, false);
        List<Bytes> skipped = pages.isEmpty() ? List.of() : reports.skipped(job, pages.first());
        return out -> {
            for (Outcome outcome : Outcome.values()) {
                out.member(outcome.member, report.count(outcome.member));
            }
            writeSamples(out.name("Samples"), report, keys);
            out.name("SkippedKeys").beginArray();
            skipped.forEach(position -> out.item(keys.decode(position)));
            out.endArray().member("NextToken", pages.size() > 1 ? pages.first() : null);
        };
    }

    private static void writeSteps(JsonOutput out, Histogram histogram, Map<String, long[]> counts) {
        out.member("StepSeconds", histogram.stepMillis() / 1_000).name("Steps").beginArray();
        for (int step = 0; step < histogram.steps(); step++) {
            out.beginObject().member("Time", histogram.startOf(step) / 1_000);
            for (String kind : new TreeSet<>(counts.keySet())) {
                out.member(kind, counts.get(kind)[step]);
            }
            out.endObject();
        }
        out.endArray();
    }

    private static void writeSamples(JsonOutput out, ChangeReport report, KeyCodec keys) {
        out.beginArray();
        for (ChangeReport.Sample sample : report.samples()) {
            out.beginObject()
                    .member("Time", sample.atMillis() / 1_000)
                    .name("Key")
                    .item(keys.decode(sample.position()));
            if (sample.before() != null) {
                out.name("OldImage").item(sample.before());
            }
            if (sample.after() != null) {
                out.name("NewImage").item(sample.after());
            }
            out.endObject();
        }
        out.endArray();
    }
}
