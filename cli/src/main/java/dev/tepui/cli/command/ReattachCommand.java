package dev.tepui.cli.command;

import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.Reattachment;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.crd.volume.VolumeSelection;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "reattach",
        description = {
            "Reattaches the retained volumes of a pool whose namespace or PVCs were deleted.",
            "Selects each member's last volume, and creates the namespace and the PVCs. Apply the manifests afterwards."
        })
final class ReattachCommand extends ClusterCommand {
    @Parameters(arity = "0..1", paramLabel = POOL, description = "The name of the StoragePool. Defaults to 'default'.")
    private String name = Names.DEFAULT_POOL;

    @Option(names = "--pool-id", paramLabel = "ID", description = "Selects an earlier pool of that name than the last.")
    private String poolId;

    @Option(names = "--dry-run", description = "Only shows the selection.")
    private boolean dryRun;

    @Override
    int run(Cluster cluster, Terminal terminal) {
        KubernetesClient client = cluster.client();
        VolumeSelection selection = VolumeSelection.of(
                cluster.namespace(),
                name,
                poolId,
                client.persistentVolumes().list().getItems());
        Reattachment reattachment = new Reattachment(selection, cluster.list(PersistentVolumeClaim.class));
        terminal.result(reattachment.summary(), reattachment.table());
        List<PersistentVolume> detached = reattachment.detached();
        if (dryRun) {
            return ExitCode.OK;
        }
        if (client.namespaces().withName(cluster.namespace()).get() == null) {
            client.resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(cluster.namespace())
                            .endMetadata()
                            .build())
                    .create();
        }
        for (PersistentVolume volume : detached) {
            client.persistentVolumes()
                    .withName(Names.of(volume))
                    .patch(PatchContext.of(PatchType.JSON_MERGE), new VolumeRetention(volume).reservation());
            if (selection.pool().isPresent() && reattachment.claimOf(volume).isEmpty()) {
                client.resource(selection.claimFor(volume, Names.claimLabels(name)))
                        .create();
            }
        }
        terminal.note("Reattached " + detached.size() + " volumes. " + reattachment.nextStep());
        return ExitCode.OK;
    }
}
