package dev.tepui.operator.observe;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeList;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads the cluster's volumes, which an operator without cluster-wide permissions cannot. */
public final class PersistentVolumes {
    private static final long PAGE_SIZE = 500;
    private static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";

    private PersistentVolumes() {}

    /** Returns the result of a call on a cluster-scoped resource; empty if it is null or not permitted. */
    public static <T> Optional<T> ifPermitted(Supplier<T> call) {
        try {
            return Optional.ofNullable(call.get());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Lists in pages, because a cluster may have many. */
    static List<PersistentVolume> list(Predicate<PersistentVolume> filter, KubernetesClient client) {
        List<PersistentVolume> found = new ArrayList<>();
        ListOptions options = new ListOptionsBuilder().withLimit(PAGE_SIZE).build();
        do {
            PersistentVolumeList page = client.persistentVolumes().list(options);
            page.getItems().stream().filter(filter).forEach(found::add);
            options.setContinue(page.getMetadata().getContinue());
        } while (options.getContinue() != null && !options.getContinue().isEmpty());
        return found;
    }

    /** How many volumes a class can provide. The empty name stands for the volumes without a class. */
    static VolumeSupply supply(String className, Quantity size, KubernetesClient client) {
        return ifPermitted(() -> {
                    StorageClass found = className.isEmpty()
                            ? null
                            : client.resources(StorageClass.class)
                                    .withName(className)
                                    .get();
                    return found != null && !NO_PROVISIONER.equals(found.getProvisioner())
                            ? VolumeSupply.DYNAMIC
                            : new VolumeSupply(
                                    found != null || className.isEmpty(),
                                    list(volume -> isAvailable(volume, className, size), client)
                                            .size(),
                                    true);
                })
                .orElse(VolumeSupply.UNKNOWN);
    }

    private static boolean isAvailable(PersistentVolume volume, String className, Quantity size) {
        return volume.getStatus() != null
                && "Available".equals(volume.getStatus().getPhase())
                && className.equals(Objects.requireNonNullElse(volume.getSpec().getStorageClassName(), ""))
                && volume.getSpec().getCapacity().get("storage").compareTo(size) >= 0;
    }
}
