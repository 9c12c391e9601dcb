package dev.tepui.cli.view;

import dev.tepui.admin.text.Shell;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.crd.volume.PoolRecord;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeSelection;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code reattach} shows and does for a selection of volumes.
 *
 * @param claims the PVCs of the namespace
 */
public record Reattachment(VolumeSelection selection, List<PersistentVolumeClaim> claims) {
    /** The names of the volumes, for JSON and YAML. */
    public Map<String, List<String>> summary() {
        return new TreeMap<>(Map.of(
                "selected", selection.selected().stream().map(Names::of).toList(),
                "others", selection.others().stream().map(Names::of).toList()));
    }

    /** One row for each volume of the pool. */
    public String table() {
        TextTable table = new TextTable().row("VOLUME", "PVC", "GENERATION", "STATE", "POOL ID", "SELECTED");
        Stream.concat(selection.selected().stream(), selection.others().stream())
                .sorted(Comparator.comparing(VolumeSelection::claimOf).thenComparingInt(VolumeLabels::generation))
                .forEach(volume -> table.row(
                        Names.of(volume),
                        VolumeSelection.claimOf(volume),
                        VolumeLabels.get(volume, VolumeLabels.GENERATION),
                        VolumeLabels.get(volume, VolumeLabels.STATE),
                        VolumeLabels.get(volume, VolumeLabels.POOL_ID),
                        selection.selected().contains(volume) ? "yes" : "no"));
        return table.text();
    }

    /** The selected volumes that are not bound to their PVC yet. Throws if any volume cannot be reattached. */
    public List<PersistentVolume> detached() {
        if (!selection.ambiguous().isEmpty()) {
            throw new CommandException("Cannot determine the last volume of " + String.join(", ", selection.ambiguous())
                    + ". Label the outdated volumes with " + VolumeLabels.STATE + "=Superseded.");
        }
        if (selection.selected().isEmpty()) {
            throw new CommandException("No retained volume belongs to the pool " + selection.name()
                    + " of this namespace. Check --namespace, or see docs/total-loss.md.");
        }
        return selection.selected().stream().filter(this::lacksClaim).toList();
    }

    /** The PVC that has the name of a volume's last one. */
    public Optional<PersistentVolumeClaim> claimOf(PersistentVolume volume) {
        return claims.stream()
                .filter(claim -> Names.of(claim).equals(VolumeSelection.claimOf(volume)))
                .findFirst();
    }

    private boolean isDisplaced(PersistentVolume volume) {
        return claims.stream().anyMatch(claim -> VolumeSelection.isDisplaced(volume, claim));
    }

    private boolean lacksClaim(PersistentVolume volume) {
        if (isDisplaced(volume)) {
            return true;
        }
        String name = VolumeSelection.claimOf(volume);
        Optional<PersistentVolumeClaim> found = claimOf(volume);
        if (found.filter(PersistentVolumeClaim::isMarkedForDeletion).isPresent()) {
            throw new CommandException("The PVC " + name + " is still being deleted. Retry when it is gone.");
        }
        if (found.filter(claim -> !VolumeSelection.names(claim, volume)).isPresent()) {
            throw new CommandException("The PVC " + name + " exists with another volume. If you do not need the data of"
                    + " the present pool, delete its namespace, and retry.");
        }
        return found.isEmpty();
    }

    /** Sentences about the PVCs to delete or the manifests to apply, and about the members without a volume. */
    public String nextStep() {
        List<PersistentVolume> displaced =
                selection.selected().stream().filter(this::isDisplaced).toList();
        if (!displaced.isEmpty()) {
            return replacement(displaced);
        }
        return selection
                .pool()
                .map(this::nextStep)
                .orElse("Apply the StoragePool with the earlier zones, and the Tables.");
    }

    private String replacement(List<PersistentVolume> displaced) {
        List<PersistentVolumeClaim> empty =
                displaced.stream().flatMap(volume -> claimOf(volume).stream()).toList();
        String namespace = empty.getFirst().getMetadata().getNamespace();
        String delete = Shell.command("  kubectl delete --namespace", namespace);
        String deleteClaims = delete
                + empty.stream()
                        .map(claim -> Shell.command("", "pvc/" + Names.of(claim), "pod/" + VolumeLabels.podOf(claim)))
                        .collect(Collectors.joining());
        if (displaced.stream()
                .noneMatch(volume ->
                        VolumeSelection.isTooSmall(volume, claimOf(volume).orElseThrow()))) {
            return "The members get them when you delete their new PVCs, from which they have never served:\n"
                    + deleteClaims;
        }
        String annotate = Shell.command("  kubectl annotate --namespace", namespace, "storagepool/" + selection.name());
        String[] statefulSets = empty.stream()
                .map(VolumeLabels::podOf)
                .map(pod -> "statefulset/" + VolumeLabels.statefulSetOf(pod))
                .distinct()
                .toArray(String[]::new);
        return String.join(
                "\n",
                "The StatefulSets create PVCs that are too large for them. Replace these PVCs, from which the members"
                        + " have never served, while the StatefulSets are absent:",
                annotate + " " + ConditionType.PAUSED_ANNOTATION + "=true --overwrite",
                Shell.command(delete + " --cascade=orphan", statefulSets),
                deleteClaims,
                Shell.command("  kubectl tepui reattach --namespace", namespace, selection.name()),
                annotate + " " + ConditionType.PAUSED_ANNOTATION + "-");
    }

    private String nextStep(PoolRecord pool) {
        Set<String> attached =
                selection.selected().stream().map(VolumeSelection::claimOf).collect(Collectors.toSet());
        List<String> missing = pool.pods(selection.name()).stream()
                .filter(pod -> !attached.contains(VolumeLabels.claimOf(pod)))
                .toList();
        return (missing.isEmpty() ? "" : "These members get new volumes: " + String.join(", ", missing) + ". ")
                + "Apply the StoragePool with the zones "
                + pool.latestZones().stream().map(PoolZone::name).collect(Collectors.joining(", "))
                + ", and the Tables.";
    }
}
