package dev.tepui.cli.view;

import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.crd.volume.VolumeSelection;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The PersistentVolumes that are kept after the deletion of their PVCs. */
public record KeptVolumes(List<PersistentVolume> volumes) {
    /** @param keptUntil null if the volume is kept until it is purged */
    public record Entry(String name, String claim, String pool, String deletedAt, String keptUntil) {}

    /** Selects the kept volumes of a namespace, which need not exist. */
    public static KeptVolumes among(List<PersistentVolume> all, String namespace) {
        return new KeptVolumes(all.stream()
                .filter(volume -> VolumeSelection.isIn(namespace, volume))
                .filter(volume -> new VolumeRetention(volume).isKept() && new VolumeRetention(volume).isReleased())
                .sorted(Comparator.comparing(VolumeSelection::claimOf).thenComparing(Names::of))
                .toList());
    }

    public KeptVolumes ofPool(String name) {
        return new KeptVolumes(volumes.stream()
                .filter(volume -> name.equals(VolumeLabels.get(volume, VolumeLabels.POOL)))
                .toList());
    }

    public List<Entry> entries() {
        return volumes.stream()
                .map(volume -> new Entry(
                        Names.of(volume),
                        VolumeSelection.claimOf(volume),
                        VolumeLabels.get(volume, VolumeLabels.POOL),
                        volume.getStatus().getLastPhaseTransitionTime(),
                        new VolumeRetention(volume)
                                .deadline()
                                .map(Instant::toString)
                                .orElse(null)))
                .toList();
    }

    /** One row for each volume, below a heading; the empty string if there are none. */
    public String text() {
        TextTable table = new TextTable().row("VOLUME", "PVC", "POOL", "DELETED", "KEPT UNTIL");
        entries()
                .forEach(entry -> table.row(
                        entry.name(),
                        entry.claim(),
                        entry.pool(),
                        entry.deletedAt(),
                        Objects.requireNonNullElse(entry.keptUntil(), "you purge it")));
        return volumes.isEmpty() ? "" : table.text();
    }
}
