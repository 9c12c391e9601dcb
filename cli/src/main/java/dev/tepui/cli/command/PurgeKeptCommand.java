package dev.tepui.cli.command;

import dev.tepui.admin.text.Shell;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.KeptScreen;
import dev.tepui.crd.kept.KeptList;
import dev.tepui.crd.kept.PurgeRequest;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Purges all kept tables or backups of a name, through a request to the operator. */
abstract class PurgeKeptCommand extends ClusterCommand {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Parameters(paramLabel = "NAME", description = "The name in the DynamoDB API, or the ID to select one of several.")
    private String name;

    @Option(
            names = "--tenant",
            paramLabel = "NAME",
            description = "For the owner of a shared pool: the namespace that the data belongs to.")
    private String tenant;

    @Option(names = "--yes", description = "Confirms without a prompt.")
    private boolean confirmed;

    @Command(name = "table", description = "Deletes the kept tables of a name now, after a confirmation.")
    static final class OfTable extends PurgeKeptCommand {}

    @Command(name = "backup", description = "Deletes the kept backups of a name now, after a confirmation.")
    static final class OfBackup extends PurgeKeptCommand {}

    @Override
    int run(Cluster cluster, Terminal terminal) throws IOException {
        String kind = spec().name();
        List<KeptList> selected = cluster.kept(entry -> entry.kind().equalsIgnoreCase(kind)
                && (name.equals(entry.id()) || name.equals(entry.name()) && Objects.equals(tenant, entry.tenant())));
        if (selected.isEmpty()) {
            throw new CommandException("No " + kind + " " + name + " is kept for the namespace "
                    + Objects.requireNonNullElse(tenant, cluster.namespace())
                    + ". List what is kept with: kubectl tepui kept");
        }
        if (!confirmed) {
            terminal.note(KeptScreen.of(selected));
            terminal.confirm("Delete this data in " + cluster.server() + " permanently?", name, "--yes");
        }
        selected.forEach(list -> purge(cluster, list));
        terminal.result(Map.of("pools", selected), "Purged the " + kind + " " + name + ".");
        return ExitCode.OK;
    }

    private static void purge(Cluster cluster, KeptList list) {
        PurgeRequest request = new PurgeRequest(list.pool(), list.ids());
        Secret secret = cluster.client().resource(request.toSecret()).create();
        try {
            cluster.client()
                    .resource(secret)
                    .waitUntilCondition(Objects::isNull, TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (KubernetesClientTimeoutException e) {
            throw new CommandException(
                    ExitCode.TIMEOUT,
                    "The purge is not confirmed yet. Check that the operator and the pool " + list.pool()
                            + " are running. To withdraw the request, run: "
                            + Shell.command(
                                    "kubectl delete --namespace", cluster.namespace(), "secret/" + Names.of(secret)));
        }
    }
}
