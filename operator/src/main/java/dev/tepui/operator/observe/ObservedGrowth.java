package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PoolShape;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the cluster reports about the room for a self-managed pool. A pool that need not grow reads nothing.
 *
 * @param steadyNodes the nodes that have accepted pods for some time; empty if they were not read
 * @param warnings a sentence for each kind of pod or volume that Kubernetes cannot provide
 */
public record ObservedGrowth(Optional<ClusterTopology> steadyNodes, List<String> warnings) {
    public static final ObservedGrowth NONE = new ObservedGrowth(Optional.empty(), List.of());

    private static final long LIST_MAX = 500;

    private static final Set<String> FAILURES =
            Set.of("FailedCreate", "ProvisioningFailed", "VolumeResizeFailed", "FileSystemResizeFailed");

    static ObservedGrowth of(ObservedPool observed, List<PoolLoad> loads, SteadyNodes nodes, KubernetesClient client) {
        StoragePool pool = observed.pool();
        if (!PoolAutoscaling.isSelfManaged(pool)) {
            return NONE;
        }
        boolean needsNodes =
                pool.getSpec().autoscaling.zones() != null || loads.getLast().isBusy();
        boolean isGrowing = observed.lacksCells()
                || PoolShape.of(pool).isChanging()
                || observed.claims().values().stream().anyMatch(DataVolume::isExpanding);
        return new ObservedGrowth(
                needsNodes ? nodes.read(client) : Optional.empty(), isGrowing ? warnings(observed, client) : List.of());
    }

    /** Only events report a ResourceQuota or a full storage back end. */
    private static List<String> warnings(ObservedPool observed, KubernetesClient client) {
        Set<String> own = Stream.concat(observed.statefulSets().values().stream(), observed.claims().values().stream())
                .map(object -> object.getMetadata().getUid())
                .collect(Collectors.toSet());
        List<Event> events = PersistentVolumes.ifPermitted(() -> client.v1()
                        .events()
                        .inNamespace(observed.pool().getMetadata().getNamespace())
                        .withField("type", "Warning")
                        .list(new ListOptionsBuilder().withLimit(LIST_MAX).build())
                        .getItems())
                .orElse(List.of());
        return FAILURES.stream()
                .sorted()
                .flatMap(reason -> events.stream()
                        .filter(event -> reason.equals(event.getReason())
                                && own.contains(event.getInvolvedObject().getUid()))
                        .max(Comparator.comparing(event -> event.getMetadata().getCreationTimestamp()))
                        .stream())
                .map(event -> event.getInvolvedObject().getName() + ": "
                        + event.getMessage().replaceFirst("[.]?$", "."))
                .toList();
    }
}
