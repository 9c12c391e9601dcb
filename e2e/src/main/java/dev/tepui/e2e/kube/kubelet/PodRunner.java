package dev.tepui.e2e.kube.kubelet;

import dev.tepui.e2e.kube.event.EventRecorder;
import dev.tepui.e2e.kube.network.PodNetwork;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.testing.ChildProcess;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the whole lifecycle of one pod on a dedicated thread: start, probe, restart, stop and status reporting. Other
 * threads only set request flags (stop, hold, refresh) and wake the runner; all slow work happens on the runner's
 * thread.
 */
final class PodRunner {

    private static final Logger LOG = LoggerFactory.getLogger(PodRunner.class);

    /** The longest time for which a change on the API server or a failed status update can go unnoticed. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The kubelet services that the runner depends on. */
    record Host(
            KubeletSettings settings,
            ConfigurationSource configuration,
            PodReports reports,
            EventRecorder events,
            PodNetwork network) {}

    private final Host host;
    private final Container container;
    private final String address;
    private final Path work;
    private final PodVolumes volumes;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition woken = lock.newCondition();

    /** Guarded by the lock, as are all request fields below. */
    private Pod pod;

    private boolean wake;
    private boolean held;

    /** Whether the runner's thread has acknowledged the hold: no process is running or about to start. */
    private boolean holdAcknowledged;

    private Optional<PodClock> clock = Optional.empty();
    private boolean refresh;
    private Duration stopGrace;
    private boolean forget;

    private volatile ChildProcess process;

    // Only touched by the runner's thread.
    private ContainerView view;
    private boolean reported;
    private int crashes;

    PodRunner(Host host, Pod pod, String address, boolean held) {
        this.host = host;
        this.pod = pod;
        this.held = held;
        this.address = address;
        this.container = pod.getSpec().getContainers().getFirst();
        this.work = host.settings().work().resolve(pod.getMetadata().getUid());
        this.volumes = new PodVolumes(host.settings().claims(), work, host.configuration(), InstantSource.system());
        this.view = ContainerView.before(pod);
    }

    /** Starts the thread, which first waits until the previous pod with the same name has terminated. */
    void start(CompletableFuture<Void> predecessor) {
        Thread.ofPlatform().name("pod-" + pod.getMetadata().getName()).daemon().start(() -> {
            predecessor.join();
            run();
        });
    }

    /** Completes when the process has exited permanently and the pod is deleted. */
    CompletableFuture<Void> done() {
        return done;
    }

    String uid() {
        return pod().getMetadata().getUid();
    }

    Pod pod() {
        return with(() -> pod);
    }

    Optional<ChildProcess> process() {
        return Optional.ofNullable(process).filter(ChildProcess::isAlive);
    }

    /** Passes a newer version of the pod from the API server to the runner. */
    void update(Pod newer) {
        request(() -> pod = newer);
    }

    /** Notifies the runner that a ConfigMap or Secret has changed. */
    void refresh() {
        request(() -> refresh = true);
    }

    /** Terminates the pod. The grace period of the first call applies unless a later one is shorter. */
    void stop(Duration grace) {
        request(() -> stopGrace = stopGrace == null || grace.compareTo(stopGrace) < 0 ? grace : stopGrace);
    }

    /**
     * Stops the process without notifying the API server. Used when the kubelet shuts down and the pod should restart
     * later.
     */
    void forget(Duration grace) {
        request(() -> {
            forget = true;
            stopGrace = grace;
        });
    }

    /** Kills the process (SIGKILL) and starts none until {@link #release()}. */
    void hold() {
        request(() -> held = true);
        process().ifPresent(ChildProcess::kill);
    }

    /** Like {@link #hold()}, but blocks until no process of the pod is running. */
    void holdAndWait() {
        hold();
        lock.lock();
        try {
            while (!holdAcknowledged && !done.isDone()) {
                woken.awaitNanos(POLL_INTERVAL.toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "interrupted while stopping pod " + pod.getMetadata().getName(), e);
        } finally {
            lock.unlock();
        }
    }

    void release() {
        request(() -> {
            held = false;
            holdAcknowledged = false;
        });
    }

    /** Sets the clock for the pod's next process; empty for the system clock. */
    void use(Optional<PodClock> next) {
        request(() -> clock = next);
    }

    /** The clock that was set with {@link #use}. */
    Optional<PodClock> clock() {
        return with(() -> clock);
    }

    /** The pod's working directory, which is deleted with the pod. */
    Path work() {
        return work;
    }

    private void run() {
        try {
            while (!stopping()) {
                if (standsStill()) {
                    show(ContainerView.waiting(view, "NodeDown", "the node is down"));
                    await(Instant.now().plus(POLL_INTERVAL));
                } else if (attempt()) {
                    backOff();
                }
            }
        } catch (RuntimeException e) {
            LOG.error("the pod runner failed pod={}", pod().getMetadata().getName(), e);
        } finally {
            end();
        }
    }

    private boolean standsStill() {
        return with(() -> {
            holdAcknowledged = held;
            woken.signalAll();
            return held;
        });
    }

    /** Runs the process once, if it can and should start. Returns true if it ran and exited. */
    private boolean attempt() {
        if (finished()) {
            await(Instant.now().plus(POLL_INTERVAL));
            return false;
        }
        try {
            Map<String, Path> mounts = volumes.prepare(pod(), container);
            process = launch(mounts);
        } catch (UnsupportedPodException e) {
            return notStarted(e.reason(), e);
        } catch (KubernetesClientException | UncheckedIOException e) {
            return notStarted("CreateContainerError", e);
        }
        // A hold requested while the process was starting found no process to kill.
        if (with(() -> held)) {
            process.kill();
        }
        Instant started = Instant.now();
        show(view.running(started, view.restarts() + 1));
        host.events().normal(pod(), "Started", "Started container " + container.getName());
        watch(started);
        if (!process.isAlive()) {
            clock().ifPresent(used -> used.cleanUpAfterExit(process.pid()));
            show(view.ended(process.exitCode(), Instant.now()));
        }
        return true;
    }

    /**
     * Reports why the pod cannot start, then waits briefly or until the pod changes, because the missing dependency may
     * still appear.
     */
    private boolean notStarted(String reason, RuntimeException cause) {
        LOG.debug("cannot start the pod pod={}", pod().getMetadata().getName(), cause);
        host.events().warning(pod(), reason, String.valueOf(cause.getMessage()));
        show(ContainerView.waiting(view, reason, cause.getMessage()));
        await(Instant.now().plus(POLL_INTERVAL));
        return false;
    }

    private void watch(Instant started) {
        process.onExit().thenRun(() -> request(() -> {}));
        ProbeCall call = new ProbeCall(container, address, host.network().addressOfKubelet());
        try (PodProbes probes =
                new PodProbes(container, call, started, host.settings().probePeriodMax())) {
            watch(probes);
        }
    }

    private void watch(PodProbes probes) {
        while (process.isAlive() && !stopping()) {
            show(view.probed(probes.started(), probes.ready()));
            if (probes.ready()) {
                crashes = 0;
            }
            await(min(probes.due(), Instant.now().plus(POLL_INTERVAL)));
            refreshFiles();
            for (String problem : probes.runDueProbes(Instant.now())) {
                if (process.isAlive()) {
                    host.events().warning(pod(), "Unhealthy", problem);
                }
            }
            if (probes.mustRestart() && process.isAlive()) {
                String message = "Container " + container.getName() + " failed its probe, will be restarted";
                host.events().normal(pod(), "Killing", message);
                process.stop(grace());
            }
        }
    }

    private ChildProcess launch(Map<String, Path> mounts) {
        LocalImages.Launcher launcher = host.settings()
                .images()
                .launcher(container.getImage())
                .orElseThrow(() -> new UnsupportedPodException(
                        "ErrImagePull", "the local cluster has no binary for image " + container.getImage()));
        PodEnvironment environment = new PodEnvironment(pod(), container, address, mounts, host.configuration());
        Map<String, String> variables = environment.variables();
        clock().ifPresent(used -> variables.putAll(used.variables()));
        Path temporary = work.resolve("tmp");
        try {
            Files.createDirectories(temporary);
            Files.createDirectories(host.settings().logs());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<String> command = new ArrayList<>();
        if (container.getCommand() == null || container.getCommand().isEmpty()) {
            command.addAll(
                    launcher.command(new LocalImages.PodPaths(host.network().hostsFile(), temporary)));
        } else {
            command.addAll(environment.arguments(container.getCommand(), variables));
        }
        if (container.getArgs() != null) {
            command.addAll(environment.arguments(container.getArgs(), variables));
        }
        String log =
                pod().getMetadata().getNamespace() + "_" + pod().getMetadata().getName() + ".log";
        String zone = ZoneNodes.zone(pod().getSpec().getNodeName());
        return ChildProcess.start(
                host.network().traffic().commandInZone(zone, command),
                variables,
                work,
                host.settings().logs().resolve(log));
    }

    private void backOff() {
        if (stopping() || with(() -> held) || finished()) {
            return;
        }
        KubeletSettings settings = host.settings();
        Duration pause = settings.backOffFirst().multipliedBy(1L << Math.min(crashes, 10));
        pause = pause.compareTo(settings.backOffMax()) > 0 ? settings.backOffMax() : pause;
        crashes++;
        if (view.state().getTerminated() != null && crashes > 1) {
            host.events().warning(pod(), "BackOff", "Back-off restarting failed container " + container.getName());
            show(ContainerView.waiting(view, "CrashLoopBackOff", "back-off " + pause.toMillis() + " ms"));
        }
        Instant until = Instant.now().plus(pause);
        while (Instant.now().isBefore(until) && !stopping() && !with(() -> held)) {
            await(until);
        }
    }

    private void refreshFiles() {
        boolean wanted = with(() -> {
            boolean was = refresh;
            refresh = false;
            return was;
        });
        if (wanted || volumes.isRenewalDue()) {
            try {
                volumes.prepare(pod(), container);
            } catch (UnsupportedPodException e) {
                LOG.info(
                        "cannot refresh the mounted files, keeping them pod={} reason={}",
                        pod().getMetadata().getName(),
                        e.getMessage());
            } catch (KubernetesClientException e) {
                LOG.info(
                        "cannot refresh the mounted files, will retry pod={}",
                        pod().getMetadata().getName(),
                        e);
                with(() -> refresh = true);
            }
        }
    }

    private void end() {
        try {
            process().ifPresent(running -> {
                if (!with(() -> forget)) {
                    String message = "Stopping container " + container.getName();
                    host.events().normal(pod(), "Killing", message);
                }
                running.stop(with(() -> stopGrace == null ? Duration.ZERO : stopGrace));
                clock().ifPresent(used -> used.cleanUpAfterExit(running.pid()));
            });
            DirectoryTree.delete(work);
            if (!with(() -> forget)) {
                host.reports().deleted(pod());
            }
        } finally {
            done.complete(null);
        }
    }

    /** Reports the view if it differs from the last one, or if the last report failed. */
    private void show(ContainerView next) {
        boolean changed = !next.equals(view);
        view = next;
        if (changed || !reported) {
            Pod current = pod();
            reported = host.reports()
                    .report(current, view.status(current, address, Instant.now()))
                    .map(status -> {
                        request(() ->
                                pod = new PodBuilder(pod).withStatus(status).build());
                        return true;
                    })
                    .orElse(false);
        }
    }

    private boolean finished() {
        return view.state().getTerminated() != null
                && !ContainerView.restarts(pod(), view.state().getTerminated().getExitCode());
    }

    private boolean stopping() {
        return with(() -> stopGrace != null);
    }

    private Duration grace() {
        return Kubelet.grace(pod());
    }

    private static Instant min(Instant a, Instant b) {
        return a.isBefore(b) ? a : b;
    }

    private void request(Runnable change) {
        lock.lock();
        try {
            change.run();
            wake = true;
            woken.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private <T> T with(Supplier<T> read) {
        lock.lock();
        try {
            return read.get();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a request from another thread or for the deadline, whichever comes first. */
    private void await(Instant until) {
        lock.lock();
        try {
            Duration left = Duration.between(Instant.now(), until);
            if (!wake && left.isPositive()) {
                woken.awaitNanos(left.toNanos());
            }
            wake = false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stopGrace = Duration.ZERO;
        } finally {
            lock.unlock();
        }
    }
}
