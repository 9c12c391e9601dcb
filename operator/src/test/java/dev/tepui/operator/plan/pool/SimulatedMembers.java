package dev.tepui.operator.plan.pool;

import dev.tepui.operator.observe.MemberPod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A model of a pool for rollout tests. Whether a member runs depends on its template, and it is ready while a majority
 * of its cell is running.
 */
final class SimulatedMembers {
    private static final List<String> ZONES = List.of("a", "b", "c", "d", "e");

    private final Map<String, SimulatedZone> zones;
    private final int cells;
    private final List<Pod> pods;
    /** The combinations of template and pod that do not run. */
    private final Set<String> broken = new HashSet<>();
    /** Pods whose members the operator does not reach. */
    private final Set<String> outOfReach = new HashSet<>();
    /** Pods whose members run but never respond in time. */
    private final Set<String> busy = new HashSet<>();
    /** Pods whose members are stalled, and serve no clients until they resume. */
    private final Set<String> still = new HashSet<>();
    /** Pods that have been ready since they started. They stay ready in Kubernetes while they respond. */
    private final Set<String> caughtUp = new HashSet<>();

    private boolean maxUnavailableGate;

    private record Pod(SimulatedZone zone, int cell) {
        String name() {
            return zone.pod(cell);
        }
    }

    SimulatedMembers(int zones, int cells, String template) {
        this.cells = cells;
        this.zones = ZONES.stream()
                .limit(zones)
                .collect(Collectors.toMap(name -> name, name -> new SimulatedZone(name, cells, template)));
        this.pods = ZONES.stream()
                .limit(zones)
                .flatMap(name -> IntStream.range(0, cells).mapToObj(cell -> new Pod(this.zones.get(name), cell)))
                .toList();
    }

    /** Makes the StatefulSets behave as in Kubernetes 1.35.0. */
    void enableMaxUnavailableGate() {
        maxUnavailableGate = true;
    }

    /** Makes each member fail with this template, with the given probability. */
    void breakSome(Random random, double chance, String template) {
        pods().filter(pod -> random.nextDouble() < chance).forEach(pod -> broken.add(template + pod.name()));
    }

    /**
     * Makes each member unreachable for the operator with the given probability, and for Kubernetes with half of it.
     */
    void hideSome(Random random, double chance) {
        pods().filter(pod -> random.nextDouble() < chance).forEach(pod -> {
            outOfReach.add(pod.name());
            if (random.nextBoolean()) {
                busy.add(pod.name());
            }
        });
    }

    /** Stalls each member with the given probability, and resumes all others. */
    void stopSome(Random random, double chance) {
        still.clear();
        pods().filter(pod -> random.nextDouble() < chance).forEach(pod -> still.add(pod.name()));
    }

    /** The cells that have a running majority and a member that is observed as ready. */
    Set<Integer> cellsThatServe() {
        return pods().filter(this::isSeenReady).map(Pod::cell).collect(Collectors.toSet());
    }

    long running() {
        return pods().filter(this::runs).count();
    }

    boolean isDone(String template) {
        return pods().allMatch(
                        pod -> isReady(pod) && pod.zone().template(pod.cell()).equals(template));
    }

    /** Runs one reconcile. Then some StatefulSet controllers make progress, and others lag. */
    void step(Random random, String template) {
        pods().filter(pod -> !runs(pod)).forEach(pod -> caughtUp.remove(pod.name()));
        pods().filter(this::isReady).forEach(pod -> caughtUp.add(pod.name()));
        Predicate<Pod> responses = pod -> runs(pod) && !still.contains(pod.name());
        Set<String> ready = names(responses.and(pod -> caughtUp.contains(pod.name()) && !busy.contains(pod.name())));
        Map<String, StatefulSet> existing = zones.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, zone -> zone.getValue().observed(ready)));
        List<StatefulSet> wanted = ZONES.stream()
                .filter(zones::containsKey)
                .map(name -> SimulatedZone.wanted(name, cells, template))
                .toList();
        Set<String> heard = names(responses.and(pod -> !outOfReach.contains(pod.name())));
        Set<String> serving = names(pod -> heard.contains(pod.name()) && isReady(pod));
        MemberStates members = new MemberStates(
                heard,
                serving,
                serving,
                names(pod -> !heard.contains(pod.name()) && !ready.contains(pod.name())),
                names(pod -> !runs(pod) && !pod.zone().isStarting(pod.cell())),
                names(pod -> pod.zone().isStray(pod.cell())),
                true,
                true);
        List<StatefulSet> rollout = Rollout.of(wanted, existing, true, members).statefulSets();
        Map<String, MemberPod> observed =
                pods().collect(Collectors.toMap(Pod::name, pod -> pod.zone().observedPod(pod.cell(), ready)));
        List<String> stalled = StalledPod.find(rollout, existing, observed).stream()
                .map(StalledPod::name)
                .toList();
        for (StatefulSet applied : rollout) {
            SimulatedZone zone = zones.get(applied.getMetadata().getName());
            zone.apply(applied);
            if (random.nextBoolean()) {
                if (maxUnavailableGate) {
                    zone.stepWithMaxUnavailable(ready);
                } else {
                    zone.step(ready);
                }
            }
        }
        pods().filter(pod -> stalled.contains(pod.name()))
                .forEach(pod -> pod.zone().delete(pod.cell()));
    }

    @Override
    public String toString() {
        return pods().map(pod -> pod.name()
                        + (runs(pod) ? " runs " : " does not run ")
                        + pod.zone().template(pod.cell()))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private Stream<Pod> pods() {
        return pods.stream();
    }

    private Set<String> names(Predicate<Pod> which) {
        return pods().filter(which).map(Pod::name).collect(Collectors.toSet());
    }

    private boolean runs(Pod pod) {
        return !pod.zone().isStarting(pod.cell()) && !broken.contains(pod.zone().template(pod.cell()) + pod.name());
    }

    private boolean serves(int cell) {
        return pods().filter(pod -> pod.cell() == cell && runs(pod) && !still.contains(pod.name()))
                        .count()
                > zones.size() / 2;
    }

    private boolean isReady(Pod pod) {
        return runs(pod) && !still.contains(pod.name()) && serves(pod.cell());
    }

    private boolean isSeenReady(Pod pod) {
        return isReady(pod) && !busy.contains(pod.name());
    }
}
