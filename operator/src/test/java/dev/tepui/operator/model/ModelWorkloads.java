package dev.tepui.operator.model;

import dev.tepui.operator.naming.Annotations;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A model of StatefulSets, their controller, the garbage collector, the scheduler and the kubelets. Each acts after a
 * random delay. The garbage collector learns of new owners late, and the pods of a dead node stay terminating.
 */
final class ModelWorkloads {
    /** The objects are never changed, so a cache can keep them. */
    final SortedMap<String, StatefulSet> sets = new TreeMap<>();

    final SortedMap<String, ModelPod> pods = new TreeMap<>();
    final Set<String> deadZones = new TreeSet<>();

    /** The pods for which the cluster has no room. */
    final Set<String> withoutRoom = new TreeSet<>();

    /** The scheduler's reason for those pods. */
    String shortage = "1 Insufficient memory";

    /** How often each StatefulSet has been deleted without its pods. */
    final Map<String, Integer> recreations = new TreeMap<>();

    /** True while new pods cannot start, because an object that they need is missing. */
    boolean lacksDependency;

    private final ModelCluster cluster;
    private final ModelVolumes volumes;
    private final Map<String, String> imagesByRevision = new TreeMap<>();
    private int versions;

    ModelWorkloads(ModelCluster cluster, ModelVolumes volumes) {
        this.cluster = cluster;
        this.volumes = volumes;
    }

    /** Creates or updates a StatefulSet. Returns false if an immutable field differs. */
    boolean tryApply(StatefulSet wanted) {
        StatefulSet found = sets.get(wanted.getMetadata().getName());
        if (found != null
                && !found.getSpec()
                        .getVolumeClaimTemplates()
                        .equals(wanted.getSpec().getVolumeClaimTemplates())) {
            return false;
        }
        if (found != null
                && found.getSpec().equals(wanted.getSpec())
                && found.getMetadata()
                        .getAnnotations()
                        .equals(wanted.getMetadata().getAnnotations())) {
            return true;
        }
        imagesByRevision.putIfAbsent(
                Annotations.templateFingerprint(wanted),
                wanted.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getImage());
        StatefulSet next = new StatefulSet();
        next.setMetadata(found == null ? wanted.getMetadata() : found.getMetadata());
        next.setSpec(wanted.getSpec());
        next.setStatus(found == null ? new StatefulSetStatus() : found.getStatus());
        put(next, metadata -> {
            metadata.withAnnotations(wanted.getMetadata().getAnnotations())
                    .withGeneration(found == null ? 1 : metadata.getGeneration() + 1);
            if (found == null) {
                metadata.withUid("set-" + versions)
                        .withCreationTimestamp(cluster.now().toString());
            }
        });
        return true;
    }

    /** Patches the spec of a StatefulSet, if it exists. */
    void edit(String name, Consumer<StatefulSetSpec> change) {
        if (sets.containsKey(name)) {
            StatefulSet copy = new StatefulSetBuilder(sets.get(name)).build();
            change.accept(copy.getSpec());
            tryApply(copy);
        }
    }

    private void put(StatefulSet set, Consumer<ObjectMetaBuilder> edit) {
        ObjectMetaBuilder metadata = new ObjectMetaBuilder(set.getMetadata()).withResourceVersion("" + ++versions);
        edit.accept(metadata);
        sets.put(
                metadata.getName(),
                new StatefulSet(null, "StatefulSet", metadata.build(), set.getSpec(), set.getStatus()));
    }

    boolean isCurrent(StatefulSet cached) {
        return cached.equals(sets.get(cached.getMetadata().getName()));
    }

    void deleteWithoutPods(String name) {
        if (sets.containsKey(name) && !sets.get(name).isMarkedForDeletion()) {
            recreations.merge(name, 1, Integer::sum);
            put(
                    sets.get(name),
                    metadata -> metadata.withDeletionTimestamp(cluster.now().toString()));
        }
    }

    void deletePod(String name, String actor) {
        ModelPod pod = pods.get(name);
        if (pod != null && pod.deletedAt == null) {
            cluster.note("STOP " + name + " by " + actor);
            cluster.checks.beforeStop(pod, actor);
            pod.deletedAt = cluster.now();
        }
    }

    boolean runs(ModelPod podOrNull) {
        return podOrNull != null
                && !cluster.now().isBefore(podOrNull.startsAt)
                && !deadZones.contains(podOrNull.zone)
                && (podOrNull.deletedAt == null || !cluster.now().isAfter(podOrNull.deletedAt.plus(ModelCluster.TICK)));
    }

    void step() {
        for (StatefulSet set : List.copyOf(sets.values())) {
            if (!set.isMarkedForDeletion() && cluster.happens(80)) {
                control(set);
            }
        }
        collectGarbage();
        for (ModelPod pod : List.copyOf(pods.values())) {
            if (pod.deletedAt != null) {
                if (pod.volume == null || !deadZones.contains(pod.zone) && !runs(pod) && cluster.happens(60)) {
                    pods.remove(pod.name);
                }
            } else if (pod.volume == null) {
                schedule(pod);
            } else if (pod.startsAt.equals(Instant.MAX)) {
                start(pod);
            } else if (deadZones.contains(pod.zone) && cluster.happens(3)) {
                deletePod(pod.name, ModelChecks.FAULT);
            }
        }
        volumes.reclaim(claim -> pods.values().stream()
                .anyMatch(pod -> pod.volume != null && pod.claim().equals(claim)));
    }

    private void collectGarbage() {
        for (StatefulSet set : List.copyOf(sets.values())) {
            if (set.isMarkedForDeletion() && cluster.happens(70)) {
                pods.values().stream()
                        .filter(pod -> set.getMetadata().getUid().equals(pod.owner)
                                && !cluster.now().isBefore(pod.ownerKnownAt))
                        .forEach(pod -> pod.owner = null);
                sets.remove(set.getMetadata().getName());
            }
        }
        for (ModelPod pod : pods.values()) {
            StatefulSet set = sets.get(pod.statefulSet());
            if (pod.owner != null
                    && (set == null || !pod.owner.equals(set.getMetadata().getUid()))) {
                deletePod(pod.name, ModelChecks.GARBAGE_COLLECTOR);
            }
        }
    }

    private void control(StatefulSet set) {
        String name = set.getMetadata().getName();
        String wanted = set.getMetadata().getAnnotations().get(Annotations.TEMPLATE_FINGERPRINT);
        String current = Objects.requireNonNullElse(set.getStatus().getCurrentRevision(), wanted);
        int first = set.getSpec().getOrdinals() == null
                ? 0
                : set.getSpec().getOrdinals().getStart();
        int end = first + set.getSpec().getReplicas();
        int partition = first + partition(set);
        for (int ordinal = first; ordinal < end; ordinal++) {
            ensurePod(set, name + "-" + ordinal, ordinal < partition ? current : wanted);
        }
        List<ModelPod> own = new ArrayList<>();
        for (ModelPod pod : pods.values()) {
            if (pod.owner == null && pod.deletedAt == null && pod.statefulSet().equals(name)) {
                adopt(pod, set);
            }
            if (set.getMetadata().getUid().equals(pod.owner)) {
                own.add(pod);
            }
        }
        own.stream().filter(pod -> pod.ordinal() >= end).forEach(pod -> scaleDown(pod, set));
        own.reversed().stream()
                .filter(pod -> pod.ordinal() >= partition && pod.ordinal() < end)
                .filter(pod -> !pod.revision.equals(wanted) || !pod.isReady)
                .findFirst()
                .filter(pod -> !pod.revision.equals(wanted))
                .ifPresent(pod -> deletePod(pod.name, ModelChecks.ROLLOUT));
        report(set, own, current, wanted);
    }

    static int partition(StatefulSet set) {
        return Optional.ofNullable(set.getSpec().getUpdateStrategy().getRollingUpdate())
                .map(update -> update.getPartition())
                .orElse(0);
    }

    private void ensurePod(StatefulSet set, String name, String revision) {
        ModelPod pod = pods.get(name);
        if (pod == null || pod.volume == null) {
            volumes.create(
                    "data-" + name, set.getSpec().getVolumeClaimTemplates().getFirst());
        }
        if (pod == null && !volumes.claims.get("data-" + name).isMarkedForDeletion()) {
            String zone = set.getSpec().getTemplate().getSpec().getNodeName();
            pods.put(name, new ModelPod(name, zone, revision, imagesByRevision.get(revision)));
            adopt(pods.get(name), set);
        }
    }

    private void adopt(ModelPod pod, StatefulSet set) {
        pod.owner = set.getMetadata().getUid();
        pod.adoptedAt = cluster.now();
        pod.ownerKnownAt = cluster.now().plus(ModelCluster.TICK.multipliedBy(cluster.random.nextInt(3)));
    }

    private void scaleDown(ModelPod pod, StatefulSet set) {
        deletePod(pod.name, "scaling");
        if ("Delete"
                .equals(set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenScaled())) {
            cluster.deleteClaim(pod.claim());
        }
    }

    private void report(StatefulSet set, List<ModelPod> own, String current, String wanted) {
        StatefulSetStatus status = new StatefulSetStatus();
        status.setObservedGeneration(set.getMetadata().getGeneration());
        status.setReplicas(own.size());
        status.setReadyReplicas((int) own.stream().filter(pod -> pod.isReady).count());
        status.setUpdatedReplicas((int) own.stream()
                .filter(pod -> pod.deletedAt == null && pod.revision.equals(wanted))
                .count());
        status.setUpdateRevision(wanted);
        boolean isRolledOut = status.getUpdatedReplicas().equals(set.getSpec().getReplicas())
                && status.getReadyReplicas().equals(set.getSpec().getReplicas());
        status.setCurrentRevision(isRolledOut ? wanted : current);
        if (!status.equals(set.getStatus())) {
            put(new StatefulSet(null, null, set.getMetadata(), set.getSpec(), status), metadata -> {});
        }
    }

    private void schedule(ModelPod pod) {
        PersistentVolumeClaim claim = volumes.claims.get(pod.claim());
        if (claim == null || claim.isMarkedForDeletion()) {
            return;
        }
        String className = claim.getSpec().getStorageClassName();
        boolean classExists =
                ModelVolumes.DYNAMIC_CLASSES.contains(className) || ModelVolumes.STATIC_CLASS.equals(className);
        // The scheduler checks the class before any node, and the volumes of a node last.
        pod.unschedulable = classExists && (deadZones.contains(pod.zone) || withoutRoom.contains(pod.name))
                ? shortage
                : volumes.bind(pod.claim(), pod.zone).orElse(null);
        if (pod.unschedulable == null) {
            pod.volume = volumes.claims.get(pod.claim()).getSpec().getVolumeName();
            start(pod);
        }
    }

    private void start(ModelPod pod) {
        if (!lacksDependency) {
            pod.startsAt = cluster.now().plus(ModelCluster.TICK.multipliedBy(1 + cluster.random.nextInt(2)));
        }
    }
}
