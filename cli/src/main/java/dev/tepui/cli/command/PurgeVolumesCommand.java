package dev.tepui.cli.command;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.KeptVolumes;
import dev.tepui.crd.volume.VolumePatch;
import dev.tepui.crd.volume.VolumeRetention;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes to the volumes itself, because their pool, its namespace and the operator may be gone. */
@Command(
        name = "volumes",
        description = "Ends the retention of a pool's volumes whose PVCs were deleted, after a confirmation.")
final class PurgeVolumesCommand extends ClusterCommand {
    @Parameters(paramLabel = POOL, description = "The name of the StoragePool, which need not exist.")
    private String name;

    @Option(names = "--yes", description = "Confirms without a prompt.")
    private boolean confirmed;

    @Override
    int run(Cluster cluster, Terminal terminal) throws IOException {
        KeptVolumes kept =
                KeptVolumes.among(cluster.managedVolumes(), cluster.namespace()).ofPool(name);
        if (kept.volumes().isEmpty()) {
            throw new CommandException(
                    "No volume of the pool " + name + " is kept for the namespace " + cluster.namespace()
                            + ". Its PVCs must be deleted first. List what is kept with: kubectl tepui kept");
        }
        if (!confirmed) {
            terminal.note(kept.text());
            terminal.confirm("Delete these volumes in " + cluster.server() + " permanently?", name, "--yes");
        }
        for (PersistentVolume volume : kept.volumes()) {
            VolumePatch patch = new VolumeRetention(volume).purge();
            cluster.client()
                    .persistentVolumes()
                    .withName(patch.name())
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toJson());
            if (VolumeRetention.RETAIN.equals(patch.reclaimPolicy())) {
                terminal.note("The volume " + Names.of(volume)
                        + " has the reclaim policy Retain. Delete it and its disk yourself.");
            }
        }
        terminal.result(Map.of("volumes", kept.entries()), "Purged the volumes of the pool " + name + ".");
        return ExitCode.OK;
    }
}
