package dev.tepui.operator.plan.pool;

import dev.tepui.operator.naming.Annotations;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The rollout progress of one zone's StatefulSet. Kubernetes replaces pods from the highest ordinal down to the
 * partition, so the outdated pods have the lowest ordinals. The exception is a template that is rolled back during its
 * rollout: the lowest ordinals then never left the desired template.
 *
 * @param found the current StatefulSet; empty if it does not exist
 * @param strays the names of pods with a template revision that their StatefulSet no longer has
 */
record ZoneRollout(StatefulSet wanted, Optional<StatefulSet> found, Set<String> strays) {
    /** @param existing the existing StatefulSets, by name */
    static List<ZoneRollout> of(List<StatefulSet> desired, Map<String, StatefulSet> existing, Set<String> strays) {
        return desired.stream()
                .map(wanted -> new ZoneRollout(
                        wanted,
                        Optional.ofNullable(existing.get(wanted.getMetadata().getName())),
                        strays))
                .toList();
    }

    String name() {
        return wanted.getMetadata().getName();
    }

    /** The names of the pods that should currently exist, by ordinal. */
    List<String> pods() {
        return IntStream.range(0, replicas())
                .mapToObj(ordinal -> name() + "-" + ordinal)
                .toList();
    }

    int readyPods() {
        return status().map(StatefulSetStatus::getReadyReplicas).orElse(0);
    }

    /** Whether the partition holds back any outdated pods. */
    boolean holdsPodsOfAnotherRevision() {
        return !hasTemplateChange() && partition() > 0 && (isRolledBack() || isRolling() && outdated() > 0);
    }

    /** Whether any pods have a template that was rolled back. */
    boolean isRolledBack() {
        return isObserved()
                && !hasTwoRevisions()
                && updated() < statusReplicas()
                && pods().stream().anyMatch(strays::contains);
    }

    /**
     * The partition that releases the next pod, which is that pod's ordinal. After a rollback, it first releases all
     * pods that by their count should have the reverted template, and then the rest in case other pods have it.
     */
    int next() {
        if (isRolledBack()) {
            return partition() > updated() ? updated() : 0;
        }
        return outdated() - 1;
    }

    /** Whether the partition prevents a pod from getting the template. */
    boolean isHeldBack(int ordinal) {
        return ordinal < partition() && (isRolledBack() || isRolling() && ordinal < outdated());
    }

    /** Whether a pod may be about to restart because it was released. */
    boolean isReleased(int ordinal) {
        return ordinal >= partition()
                && (isRolledBack() && strays.contains(name() + "-" + ordinal) || updated() < replicas() - partition());
    }

    /** The partition at which only the pods that were already released restart. */
    int holdingPartition() {
        int wantedReplicas = wanted.getSpec().getReplicas();
        if (found.isEmpty()) {
            return wantedReplicas;
        }
        if (replicas() == 0) {
            // After hibernation, pods below the partition would start with the old template.
            return 0;
        }
        if (hasTemplateChange()) {
            return wantedReplicas;
        }
        if (isScaled() && hasTwoRevisions()) {
            // A released pod would wait for the new ones, and restart much later, whatever the state of its cell.
            return unreleased();
        }
        if (!isObserved() || isRolledBack()) {
            return partition();
        }
        return isRolling() ? Math.min(partition(), unreleased()) : wantedReplicas;
    }

    /** After scaling in, the status still counts the removed pods, which may be the only updated ones. */
    private int unreleased() {
        return statusReplicas() > replicas() ? Math.max(partition(), outdated()) : outdated();
    }

    /**
     * Whether pods are waiting to be released, as far as is known. The controller may not have observed the template
     * yet.
     */
    boolean waits() {
        boolean unseen = status().isPresent() && !isObserved() && replicas() == statusReplicas();
        return hasTemplateChange() && replicas() > 0
                || holdsPodsOfAnotherRevision() && !isRolledBack()
                || unseen && partition() > 0;
    }

    StatefulSet withPartition(int partition) {
        return new StatefulSetBuilder(wanted)
                .editSpec()
                .editUpdateStrategy()
                .withNewRollingUpdate()
                .withPartition(partition)
                .endRollingUpdate()
                .endUpdateStrategy()
                .endSpec()
                .build();
    }

    /** The state of a StatefulSet as it is, without a wanted change. */
    static ZoneRollout asFound(StatefulSet set) {
        return new ZoneRollout(set, Optional.of(set), Set.of());
    }

    /** Whether this reconciliation changes the number of pods. */
    boolean isScaled() {
        return wanted.getSpec().getReplicas() != replicas();
    }

    boolean hasTemplateChange() {
        return found.isPresent()
                && !Objects.equals(
                        Annotations.templateFingerprint(wanted), Annotations.templateFingerprint(found.get()));
    }

    /** Whether the status reflects the StatefulSet's current generation. */
    boolean isObserved() {
        return status().map(StatefulSetStatus::getObservedGeneration)
                .filter(seen -> seen >= found.orElseThrow().getMetadata().getGeneration())
                .isPresent();
    }

    private boolean isRolling() {
        return isObserved() && hasTwoRevisions();
    }

    /** Whether a pod has another template, or would be recreated with one below the partition. */
    boolean isUnfinished() {
        return hasTwoRevisions() || updated() < statusReplicas();
    }

    private boolean hasTwoRevisions() {
        return status().filter(status -> !Objects.equals(status.getCurrentRevision(), status.getUpdateRevision()))
                .isPresent();
    }

    /** The number of pods without the desired template. Missing pods count, because they may return unchanged. */
    private int outdated() {
        return Math.max(0, replicas() - updated());
    }

    private int updated() {
        return status().map(StatefulSetStatus::getUpdatedReplicas).orElse(0);
    }

    private int statusReplicas() {
        return status().map(StatefulSetStatus::getReplicas).orElse(0);
    }

    private int replicas() {
        return found.map(set -> set.getSpec().getReplicas()).orElse(0);
    }

    int partition() {
        return found.map(set -> set.getSpec().getUpdateStrategy())
                .map(strategy -> strategy.getRollingUpdate())
                .map(update -> update.getPartition())
                .orElse(0);
    }

    private Optional<StatefulSetStatus> status() {
        return found.map(StatefulSet::getStatus);
    }
}
