package dev.tepui.operator.observe;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes the PVCs that are not bound to a volume yet, grouped by storage class. */
public final class MissingVolumes {
    private MissingVolumes() {}

    /** A sentence for each storage class. */
    public static List<String> of(ObservedPool observed) {
        Map<String, List<String>> byClass = observed.claims().values().stream()
                .filter(claim -> claim.getStatus() != null
                        && "Pending".equals(claim.getStatus().getPhase()))
                .collect(Collectors.groupingBy(
                        MissingVolumes::storageClass,
                        TreeMap::new,
                        Collectors.mapping(claim -> claim.getMetadata().getName(), Collectors.toList())));
        return byClass.entrySet().stream()
                .map(entry -> "Pending PVCs " + entry.getKey() + ": " + String.join(", ", entry.getValue()) + ".")
                .toList();
    }

    private static String storageClass(PersistentVolumeClaim claim) {
        String name = claim.getSpec().getStorageClassName();
        return name == null ? "without a storage class (the cluster has no default class)" : "of storage class " + name;
    }
}
