package dev.tepui.cli.command;

import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.view.KeptScreen;
import dev.tepui.cli.view.KeptVolumes;
import dev.tepui.crd.kept.KeptList;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;

@Command(name = "kept", description = "Lists the deleted data that can still be brought back, and until when.")
final class KeptCommand extends ClusterCommand {
    @Override
    int run(Cluster cluster, Terminal terminal) {
        List<KeptList> pools = cluster.kept(entry -> true);
        KeptVolumes volumes = KeptVolumes.among(visibleVolumes(cluster, terminal), cluster.namespace());
        String text = (KeptScreen.of(pools) + "\n" + volumes.text()).strip();
        terminal.result(
                new TreeMap<>(Map.of("pools", pools, "volumes", volumes.entries())),
                text.isEmpty() ? "Nothing is kept for the namespace " + cluster.namespace() + "." : text);
        return ExitCode.OK;
    }

    private static List<PersistentVolume> visibleVolumes(Cluster cluster, Terminal terminal) {
        try {
            return cluster.managedVolumes();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            terminal.note("Kept volumes are not shown, because you may not list PersistentVolumes.");
            return List.of();
        }
    }
}
