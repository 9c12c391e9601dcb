package dev.tepui.operator.observe;

import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A volume that may hold the data of a pool's member.
 *
 * @param object the kind and name of its PVC, or of the PersistentVolume if that has no PVC
 * @param released whether its PVC was deleted, so that a new PVC of the same name would get another volume
 */
public record DataVolume(String object, String zone, int cell, boolean released) {
    private static final long PAGE_SIZE = 500;

    /**
     * Finds the volumes of a pool, ordered by PVC name. It bypasses the caches, because an informer that lags would
     * report that there are none.
     *
     * @param created when the StoragePool was created. A released volume that is younger was discarded empty, when the
     *     spec was corrected
     */
    static List<DataVolume> find(PoolNames pool, Instant created, KubernetesClient client) {
        return among(
                pool,
                created,
                client.persistentVolumeClaims()
                        .inNamespace(pool.namespace())
                        .list()
                        .getItems(),
                persistentVolumes(pool, client));
    }

    /**
     * A volume that a member would mount hides the released volumes that the member had before.
     *
     * @param volumes the PersistentVolumes whose claim reference is in the pool's namespace
     */
    static List<DataVolume> among(
            PoolNames pool, Instant created, List<PersistentVolumeClaim> claims, List<PersistentVolume> volumes) {
        Map<String, DataVolume> found = new TreeMap<>();
        for (PersistentVolume volume : volumes) {
            ObjectReference claim = volume.getSpec().getClaimRef();
            boolean released = claim.getUid() != null;
            boolean discarded = volume.isMarkedForDeletion()
                    || released
                            && Instant.parse(volume.getMetadata().getCreationTimestamp())
                                    .isAfter(created);
            if (!discarded && "Retain".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())) {
                of(pool, claim.getName(), volume, released)
                        .ifPresent(next -> found.merge(claim.getName(), next, (one, other) -> released ? one : other));
            }
        }
        for (PersistentVolumeClaim claim : claims) {
            String name = claim.getMetadata().getName();
            if (isOfAnotherWorkload(pool, claim)) {
                found.remove(name);
            } else if (!claim.isMarkedForDeletion() && !isEmpty(claim)) {
                of(pool, name, claim, false).ifPresent(volume -> found.put(name, volume));
            }
        }
        return List.copyOf(found.values());
    }

    /** Whether a PVC has never had a volume, and has no data source. */
    public static boolean isEmpty(PersistentVolumeClaim claim) {
        String volume = claim.getSpec().getVolumeName();
        boolean pending = claim.getStatus() == null
                || claim.getStatus().getPhase() == null
                || "Pending".equals(claim.getStatus().getPhase());
        boolean filled =
                claim.getSpec().getDataSource() != null || claim.getSpec().getDataSourceRef() != null;
        return pending && !filled && (volume == null || volume.isEmpty());
    }

    /** A StatefulSet labels its PVCs. A PVC without labels may have been restored from a snapshot by hand. */
    private static boolean isOfAnotherWorkload(PoolNames pool, PersistentVolumeClaim claim) {
        Map<String, String> labels = claim.getMetadata().getLabels();
        return labels != null && !labels.isEmpty() && !pool.name().equals(labels.get(Labels.POOL));
    }

    /** Empty unless the PVC's name is a {@link PoolNames#dataClaim} of the pool. */
    private static Optional<DataVolume> of(PoolNames pool, String claim, HasMetadata object, boolean released) {
        String prefix = Pattern.quote(PoolNames.DATA_VOLUME + "-" + pool.name());
        String description = object.getKind() + " " + object.getMetadata().getName();
        return Optional.of(Pattern.compile(prefix + "-(.+)-([0-9]{1,4})").matcher(claim))
                .filter(Matcher::matches)
                .map(name -> new DataVolume(description, name.group(1), Integer.parseInt(name.group(2)), released));
    }

    /** Lists in pages, because a cluster may have many. An operator without cluster-wide permissions finds none. */
    private static List<PersistentVolume> persistentVolumes(PoolNames pool, KubernetesClient client) {
        List<PersistentVolume> found = new ArrayList<>();
        ListOptions options = new ListOptionsBuilder().withLimit(PAGE_SIZE).build();
        try {
            do {
                PersistentVolumeList page = client.persistentVolumes().list(options);
                page.getItems().stream()
                        .filter(volume -> volume.getSpec().getClaimRef() != null
                                && pool.namespace()
                                        .equals(volume.getSpec().getClaimRef().getNamespace()))
                        .forEach(found::add);
                options.setContinue(page.getMetadata().getContinue());
            } while (options.getContinue() != null && !options.getContinue().isEmpty());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
        }
        return found;
    }
}
