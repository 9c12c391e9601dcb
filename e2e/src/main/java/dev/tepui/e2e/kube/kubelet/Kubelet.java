package dev.tepui.e2e.kube.kubelet;

import dev.tepui.e2e.kube.event.EventRecorder;
import dev.tepui.e2e.kube.loop.ChangeHandler;
import dev.tepui.e2e.kube.loop.ObjectKey;
import dev.tepui.e2e.kube.loop.ReconcileLoop;
import dev.tepui.e2e.kube.network.PodNetwork;
import dev.tepui.e2e.kube.network.ZoneTraffic;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.e2e.process.MissingPrerequisiteException;
import dev.tepui.testing.ChildProcess;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the pods that are bound to the nodes of its zones, as child processes. Thread-safe.
 *
 * <p>Differences from a real kubelet, all visible in a pod's events: one container per pod, no init containers, HTTP
 * and TCP probes only, no limits enforced, and no mounts: mount paths in environment and arguments are replaced.
 */
public final class Kubelet implements AutoCloseable {

    private static final long GRACE_SECONDS_DEFAULT = 30;
    private static final String PODS = "pods";

    private final KubeletSettings settings;
    private final PodNetwork network;
    private final ZoneNodes nodes;
    private final PodRunner.Host host;

    private final VolumeExpansion expansion;

    /** Guarded by its own monitor. */
    private final SmallVolumes smallVolumes;

    private final Set<String> zones;
    private final ReconcileLoop<String> networkLoop = new ReconcileLoop<>("pod-network", what -> updateNetwork());

    /** Guarded by this. */
    private final Map<ObjectKey, PodRunner> runners = new HashMap<>();

    private final Set<String> zonesDown = new HashSet<>();

    /** Namespaces whose volumes outlive their claims. */
    private final Set<String> retained = ConcurrentHashMap.newKeySet();

    private final List<SharedIndexInformer<?>> informers = new ArrayList<>();
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<Service> services;
    private boolean closed;

    private Kubelet(KubernetesClient client, KubeletSettings settings, PodNetwork network, List<String> zones) {
        this.settings = settings;
        this.network = network;
        this.zones = Set.copyOf(zones);
        this.nodes = new ZoneNodes(client);
        this.host = new PodRunner.Host(
                settings,
                ConfigurationSource.of(client),
                new PodReports(client),
                new EventRecorder(client, "kubelet"),
                network);
        this.smallVolumes = new SmallVolumes(network.name());
        this.expansion = new VolumeExpansion(
                client,
                (claim, bytes) ->
                        onVolumes(volumes -> volumes.resize(claimDirectory(claim.namespace(), claim.name()), bytes)));
        DirectoryTree.delete(settings.work());
        zones.forEach(nodes::register);
        this.services = client.services().inAnyNamespace().runnableInformer(0);
        this.pods = client.pods().inAnyNamespace().runnableInformer(0);
        services.addEventHandler(new ChangeHandler<>(service -> networkLoop.mark("services")));
        pods.addEventHandler(podHandler());
        informers.add(services);
        informers.add(pods);
        services.run();
        pods.run();
        informers.add(client.configMaps().inAnyNamespace().inform(new ChangeHandler<ConfigMap>(this::refresh)));
        informers.add(client.secrets().inAnyNamespace().inform(new ChangeHandler<Secret>(this::refresh)));
        informers.add(client.persistentVolumeClaims().inAnyNamespace().inform(claimHandler()));
        networkLoop.mark(PODS);
    }

    /**
     * Registers one node per zone and starts running their pods. Existing pods are started as after a node reboot.
     *
     * @param client the API client; the caller closes it after the kubelet
     */
    public static Kubelet start(
            KubernetesClient client, KubeletSettings settings, PodNetwork network, List<String> zones) {
        return new Kubelet(client, settings, network, zones);
    }

    /**
     * Stops every process as in a node shutdown. The pods remain in the API server and run again after the next start.
     */
    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::close);
        networkLoop.close();
        expansion.close();
        List<PodRunner> running;
        synchronized (this) {
            closed = true;
            running = List.copyOf(runners.values());
        }
        running.forEach(runner -> runner.forget(grace(runner.pod())));
        running.forEach(runner -> runner.done().join());
        synchronized (smallVolumes) {
            smallVolumes.close();
        }
    }

    /** Process id of a pod; empty while it has no process. */
    public Optional<Long> pid(String namespace, String pod) {
        return runner(namespace, pod).flatMap(PodRunner::process).map(ChildProcess::pid);
    }

    /** Kills the process of a pod (SIGKILL); it is restarted after the usual backoff. */
    public void killPod(String namespace, String pod) {
        runner(namespace, pod).flatMap(PodRunner::process).ifPresent(ChildProcess::kill);
    }

    /** Kills all processes of all zones at once; they are restarted after the usual backoff. */
    public void killAll() {
        snapshot().stream().flatMap(runner -> runner.process().stream()).forEach(ChildProcess::kill);
    }

    /** Simulates a power failure: kills all processes of a zone and starts none until {@link #restoreZone}. */
    public void killZone(String zone) {
        synchronized (this) {
            zonesDown.add(zone);
        }
        in(zone).forEach(PodRunner::hold);
        nodes.report(zone, false);
    }

    /** Undoes {@link #killZone}. */
    public void restoreZone(String zone) {
        synchronized (this) {
            zonesDown.remove(zone);
        }
        in(zone).forEach(PodRunner::release);
        nodes.report(zone, true);
    }

    /** Freezes the process of a pod: it keeps its connections but does not respond. */
    public void pause(String namespace, String pod) {
        runner(namespace, pod).flatMap(PodRunner::process).ifPresent(ChildProcess::pause);
    }

    /** Undoes {@link #pause}. */
    public void resume(String namespace, String pod) {
        runner(namespace, pod).flatMap(PodRunner::process).ifPresent(ChildProcess::resume);
    }

    /** Simulates a lost disk: kills the process of a pod, deletes the content of its PVCs, and restarts it. */
    public void deleteData(String namespace, String pod) {
        PodRunner runner = existing(namespace, pod);
        whileStopped(runner, () -> directories(runner).forEach(DirectoryTree::delete));
    }

    /**
     * Partitions a zone from the network: all traffic between its processes and the pods of other zones, the operator
     * and clients (also through Services) is silently dropped. The processes keep running and this kubelet still
     * reaches them; unlike in a multi-machine cluster, it also keeps reporting their status.
     *
     * @throws MissingPrerequisiteException if this machine does not support it, see {@link ZoneTraffic}
     */
    public void partitionZone(String zone) {
        network.traffic()
                .isolate(
                        zone,
                        in(zone).map(runner -> network.addressOfPod(ObjectKey.of(runner.pod())))
                                .toList());
    }

    /** Undoes {@link #partitionZone}. */
    public void healZone(String zone) {
        network.traffic().restore(zone);
    }

    /**
     * Kills the process of a pod and restarts it with its own wall clock, which {@link #setClock} sets.
     *
     * @throws MissingPrerequisiteException if this machine does not support it, see {@link PodClock}
     */
    public void installFakeClock(String namespace, String pod) {
        PodRunner runner = existing(namespace, pod);
        PodClock clock = new PodClock(runner.work());
        whileStopped(runner, () -> runner.use(Optional.of(clock)));
    }

    /**
     * Sets a pod's own wall clock to this machine's time plus {@code offset}. The process keeps running and sees the
     * change within a second.
     */
    public void setClock(String namespace, String pod, Duration offset) {
        existing(namespace, pod)
                .clock()
                .orElseThrow(() -> new IllegalStateException("pod " + pod + " has no simulated clock"))
                .set(offset);
    }

    /**
     * Undoes {@link #installFakeClock} by killing and restarting the process. Does nothing if the pod has no clock of
     * its own.
     */
    public void removeFakeClock(String namespace, String pod) {
        PodRunner runner = existing(namespace, pod);
        if (runner.clock().isPresent()) {
            whileStopped(runner, () -> runner.use(Optional.empty()));
        }
    }

    /**
     * Kills the process of a pod and restarts it with each volume on its own small file system. The data is preserved.
     *
     * @param mebibytes the free space in addition to the existing data
     * @throws MissingPrerequisiteException if this machine does not support it, see {@link SmallVolumes}
     */
    public void shrinkVolumes(String namespace, String pod, int mebibytes) {
        PodRunner runner = existing(namespace, pod);
        onVolumes(volumes -> whileStopped(
                runner, () -> directories(runner).forEach(directory -> volumes.mount(directory, mebibytes))));
    }

    /**
     * Kills the process of a pod and restarts it with volumes that are limited to the size of their PVCs and expand
     * with them. The data is preserved.
     *
     * @throws MissingPrerequisiteException if this machine does not support it, see {@link SmallVolumes}
     */
    public void limitVolumes(String namespace, String pod) {
        PodRunner runner = existing(namespace, pod);
        onVolumes(volumes -> whileStopped(
                runner,
                () -> claims(runner.pod())
                        .forEach(claim -> volumes.mountOfSize(
                                claimDirectory(namespace, claim), expansion.requestedBytes(namespace, claim)))));
    }

    /** Fills the small volumes of a pod until only {@code spareBytes} are free. */
    public void fillVolumes(String namespace, String pod, long spareBytes) {
        onVolumes(volumes ->
                directories(existing(namespace, pod)).forEach(directory -> volumes.fill(directory, spareBytes)));
    }

    /** Frees the space that {@link #fillVolumes} used. */
    public void freeVolumes(String namespace, String pod) {
        onVolumes(volumes -> directories(existing(namespace, pod)).forEach(volumes::free));
    }

    /**
     * Undoes {@link #shrinkVolumes} by killing and restarting the process. Does nothing if the volumes are not small.
     */
    public void growVolumes(String namespace, String pod) {
        PodRunner runner = existing(namespace, pod);
        onVolumes(volumes -> {
            if (directories(runner).anyMatch(volumes::isMounted)) {
                whileStopped(runner, () -> directories(runner).forEach(volumes::unmount));
            }
        });
    }

    private void onVolumes(Consumer<SmallVolumes> action) {
        synchronized (smallVolumes) {
            action.accept(smallVolumes);
        }
    }

    /** Kills the process, runs the action, and restarts the process unless its zone is down. */
    private void whileStopped(PodRunner runner, Runnable action) {
        runner.holdAndWait();
        try {
            action.run();
        } finally {
            if (!isDown(runner.pod())) {
                runner.release();
            }
        }
    }

    private PodRunner existing(String namespace, String pod) {
        return runner(namespace, pod)
                .orElseThrow(() -> new IllegalArgumentException("no pod " + namespace + "/" + pod));
    }

    /** Returns the directories of a pod's PVCs. */
    private Stream<Path> directories(PodRunner runner) {
        Pod pod = runner.pod();
        return claims(pod).map(claim -> claimDirectory(pod.getMetadata().getNamespace(), claim));
    }

    /** Directory of a volume claim; exists once a pod has used it. */
    public Path claimDirectory(String namespace, String claim) {
        return PodVolumes.claimDirectory(settings.claims(), namespace, claim);
    }

    static Duration grace(Pod pod) {
        return Duration.ofSeconds(Optional.ofNullable(pod.getMetadata().getDeletionGracePeriodSeconds())
                .or(() -> Optional.ofNullable(pod.getSpec().getTerminationGracePeriodSeconds()))
                .orElse(GRACE_SECONDS_DEFAULT));
    }

    private ResourceEventHandler<Pod> podHandler() {
        return new ResourceEventHandler<>() {
            @Override
            public void onAdd(Pod pod) {
                podSeen(pod);
            }

            @Override
            public void onUpdate(Pod before, Pod after) {
                if (!before.getMetadata().getUid().equals(after.getMetadata().getUid())) {
                    podGone(before);
                }
                podSeen(after);
            }

            @Override
            public void onDelete(Pod pod, boolean finalStateUnknown) {
                podGone(pod);
            }
        };
    }

    private synchronized void podSeen(Pod pod) {
        networkLoop.mark(PODS);
        String node = pod.getSpec().getNodeName();
        if (closed || node == null || zones.stream().map(ZoneNodes::name).noneMatch(node::equals)) {
            return;
        }
        ObjectKey key = ObjectKey.of(pod);
        PodRunner runner = runners.get(key);
        if (runner == null || !runner.uid().equals(pod.getMetadata().getUid())) {
            CompletableFuture<Void> predecessor =
                    runner == null ? CompletableFuture.completedFuture(null) : runner.done();
            runner = new PodRunner(host, pod, network.addressOfPod(key), isDown(pod));
            runners.put(key, runner);
            warnOfUnsupported(pod);
            runner.start(predecessor);
        } else {
            runner.update(pod);
        }
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            runner.stop(grace(pod));
        }
    }

    private synchronized void podGone(Pod pod) {
        networkLoop.mark(PODS);
        PodRunner runner = runners.get(ObjectKey.of(pod));
        if (runner != null && runner.uid().equals(pod.getMetadata().getUid())) {
            runner.stop(grace(pod));
            runner.done().thenRun(() -> forget(ObjectKey.of(pod), runner));
        }
    }

    private synchronized void forget(ObjectKey key, PodRunner runner) {
        runners.remove(key, runner);
    }

    private void warnOfUnsupported(Pod pod) {
        boolean extra = pod.getSpec().getContainers().size() > 1
                || pod.getSpec().getInitContainers() != null
                        && !pod.getSpec().getInitContainers().isEmpty();
        if (extra) {
            host.events().warning(pod, "Unsupported", "the local kubelet runs only the first container of a pod");
        }
    }

    private void refresh(HasMetadata changed) {
        snapshot().stream()
                .filter(runner -> runner.pod()
                        .getMetadata()
                        .getNamespace()
                        .equals(changed.getMetadata().getNamespace()))
                .forEach(PodRunner::refresh);
    }

    private ResourceEventHandler<PersistentVolumeClaim> claimHandler() {
        return new ResourceEventHandler<>() {
            @Override
            public void onAdd(PersistentVolumeClaim claim) {
                // The directory is made when a pod first uses it.
            }

            @Override
            public void onUpdate(PersistentVolumeClaim before, PersistentVolumeClaim after) {
                expansion.claimChanged(after);
            }

            @Override
            public void onDelete(PersistentVolumeClaim claim, boolean finalStateUnknown) {
                claimGone(ObjectKey.of(claim));
            }
        };
    }

    /**
     * Makes the volumes of a namespace outlive their PVCs and pass to the next PVCs of the same names. This simulates
     * the reclaim policy Retain and an administrator who rebinds the volumes.
     */
    public void retainVolumes(String namespace) {
        retained.add(namespace);
    }

    /** Deletes a deleted PVC's data once no process uses it. */
    private void claimGone(ObjectKey claim) {
        if (retained.contains(claim.namespace())) {
            return;
        }
        CompletableFuture<?>[] users = snapshot().stream()
                .filter(runner -> runner.pod().getMetadata().getNamespace().equals(claim.namespace()))
                .filter(runner -> claims(runner.pod()).anyMatch(claim.name()::equals))
                .map(PodRunner::done)
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(users)
                .thenRun(() -> DirectoryTree.delete(claimDirectory(claim.namespace(), claim.name())));
    }

    private static Stream<String> claims(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .map(Volume::getPersistentVolumeClaim)
                .filter(source -> source != null)
                .map(source -> source.getClaimName());
    }

    private void updateNetwork() {
        Collection<Pod> addressed = pods.getStore().list().stream()
                .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
                .toList();
        network.update(addressed, services.getStore().list());
    }

    private synchronized boolean isDown(Pod pod) {
        return zonesDown.stream().map(ZoneNodes::name).anyMatch(pod.getSpec().getNodeName()::equals);
    }

    private synchronized List<PodRunner> snapshot() {
        return List.copyOf(runners.values());
    }

    private Stream<PodRunner> in(String zone) {
        return snapshot().stream()
                .filter(runner ->
                        ZoneNodes.name(zone).equals(runner.pod().getSpec().getNodeName()));
    }

    private synchronized Optional<PodRunner> runner(String namespace, String pod) {
        return Optional.ofNullable(runners.get(new ObjectKey(namespace, pod)));
    }
}
