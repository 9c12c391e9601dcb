package dev.tepui.storage.simulation.workload;

import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Exports the present state of other workloads' tables. An export completes even if its table is deleted or replaced.
 */
final class Exports implements Workload {
    private final Scenario scenario;

    Exports(Scenario scenario) {
        this.scenario = scenario;
    }

    /** {@code members} are further members of the request. */
    static Response start(Scenario scenario, String table, String members) {
        return scenario.client
                .persistently(
                        "ExportTableToPointInTime",
                        "{'TableArn': '%s', 'S3Bucket': 'files', 'ClientToken': '%s'%s}",
                        scenario.client.account().tableArn(table),
                        scenario.newId("export"),
                        members)
                .expecting(
                        "TableNotFoundException",
                        "PointInTimeRecoveryUnavailableException",
                        "InvalidExportTimeException");
    }

    @Override
    public void run() {
        List<CompletableFuture<Void>> running = new ArrayList<>();
        scenario.repeat(() -> scenario.recoverable.forEach(
                table -> running.add(scenario.loop.main().spawn("export", () -> export(table)))));
        running.forEach(CompletableFuture::join);
    }

    private void export(String table) {
        Jobs.run(scenario, "Export", () -> start(scenario, table, ""))
                .filter(job -> !job.path("TableId")
                        .asText()
                        .equals(scenario.tables.describe(table).text("/Table/TableId")))
                .ifPresent(job -> scenario.loop.reach(Situation.EXPORT_OUTLIVED_TABLE));
    }
}
