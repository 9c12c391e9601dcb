package dev.tepui.operator.plan.pool;

import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.observe.MemberPod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A model of a StatefulSet and its controller. Pods are replaced from the highest ordinal down to the partition, each
 * once those above it are ready. A replaced pod is missing for one step.
 */
final class SimulatedZone {
    private final String name;
    private final List<String> pods;
    private final List<String> templates;
    private final List<Boolean> starting;
    private String current;
    private String wanted;
    private int partition;

    SimulatedZone(String name, int cells, String template) {
        this.name = name;
        this.pods =
                IntStream.range(0, cells).mapToObj(cell -> name + "-" + cell).toList();
        this.current = template;
        this.wanted = template;
        this.partition = cells;
        this.templates = new ArrayList<>(Collections.nCopies(cells, template));
        this.starting = new ArrayList<>(Collections.nCopies(cells, false));
    }

    String pod(int cell) {
        return pods.get(cell);
    }

    String template(int cell) {
        return templates.get(cell);
    }

    boolean isStarting(int cell) {
        return starting.get(cell);
    }

    /** Whether a pod has a template that was rolled back. */
    boolean isStray(int cell) {
        return !template(cell).equals(wanted) && !template(cell).equals(current);
    }

    /** The desired StatefulSet of a zone. */
    static StatefulSet wanted(String name, int cells, String template) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withName(name)
                .withGeneration(1L)
                .addToAnnotations(Annotations.TEMPLATE_FINGERPRINT, template)
                .endMetadata()
                .withNewSpec()
                .withReplicas(cells)
                .withNewUpdateStrategy()
                .withType("RollingUpdate")
                .endUpdateStrategy()
                .endSpec()
                .build();
    }

    void apply(StatefulSet applied) {
        Map<String, String> annotations = applied.getMetadata().getAnnotations();
        wanted = annotations.get(Annotations.TEMPLATE_FINGERPRINT);
        partition = applied.getSpec().getUpdateStrategy().getRollingUpdate().getPartition();
    }

    /** The StatefulSet with its current status. */
    StatefulSet observed(Set<String> ready) {
        int readyPods = count(cell -> ready.contains(pod(cell)));
        int updated = count(cell -> !isStarting(cell) && template(cell).equals(wanted));
        if (updated == templates.size() && readyPods == templates.size()) {
            current = wanted;
        }
        return new StatefulSetBuilder(wanted(name, templates.size(), wanted))
                .editSpec()
                .editUpdateStrategy()
                .withNewRollingUpdate()
                .withPartition(partition)
                .endRollingUpdate()
                .endUpdateStrategy()
                .endSpec()
                .withNewStatus()
                .withObservedGeneration(1L)
                .withReplicas(templates.size())
                .withReadyReplicas(readyPods)
                .withUpdatedReplicas(updated)
                .withCurrentRevision(current)
                .withUpdateRevision(wanted)
                .endStatus()
                .build();
    }

    MemberPod observedPod(int cell, Set<String> ready) {
        return new MemberPod(
                template(cell),
                ready.contains(pod(cell)),
                isStarting(cell),
                false,
                false,
                false,
                Optional.empty(),
                null,
                null,
                null,
                List.of());
    }

    /** The controller recreates a deleted pod with the template that the partition gives it. */
    void delete(int cell) {
        templates.set(cell, cell >= partition ? wanted : current);
        starting.set(cell, true);
    }

    /** One step of the controller of Kubernetes 1.35.0, which replaces no pod while any is unready. */
    void stepWithMaxUnavailable(Set<String> ready) {
        if (count(cell -> ready.contains(pod(cell))) == templates.size()) {
            step(ready);
        } else {
            Collections.fill(starting, false);
        }
    }

    /** One step of the controller: replaced pods start, and the next pod may be replaced. */
    void step(Set<String> ready) {
        Collections.fill(starting, false);
        for (int cell = templates.size() - 1; cell >= partition; cell--) {
            if (!template(cell).equals(wanted)) {
                templates.set(cell, wanted);
                starting.set(cell, true);
                return;
            }
            if (!ready.contains(pod(cell))) {
                return;
            }
        }
    }

    private int count(IntPredicate which) {
        return (int) IntStream.range(0, templates.size()).filter(which).count();
    }
}
