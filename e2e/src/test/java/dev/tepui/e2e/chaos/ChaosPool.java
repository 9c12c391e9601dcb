package dev.tepui.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.kube.kubelet.SmallVolumes;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.FaultyDisk;
import dev.tepui.e2e.process.MissingPrerequisiteException;
import dev.tepui.e2e.process.ProcessUsage;
import dev.tepui.e2e.scenario.MemberMetrics;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Three members with the memory of a default pod, and at most one fault at a time. One thread injects and ends faults,
 * and any thread may read the state.
 */
final class ChaosPool implements Endpoints, AutoCloseable {
    private static final List<Integer> MEMBERS = List.of(0, 1, 2);
    private static final long VOLUME_BYTES = 4L << 30;
    private static final long FILLER_BYTES = 128 << 20;
    private static final long MEMORY_LIMIT_KIB = 1 << 20;
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);
    private static final Duration RECOVERS_WITHIN = Duration.ofMinutes(3);

    private final ProjectFiles build;
    private final Path directory;
    private final Journal journal;
    private final StandalonePool pool;
    private final SmallVolumes volumes;
    private final List<String> jvmOptions;
    private final List<FaultyDisk> disks;
    private final Map<URI, DynamoDbClient> clients = new HashMap<>();

    /** Null unless a fault has been injected from which the pool has not recovered. */
    private volatile Fault fault;

    /** The process that experienced the fault. Its successor has no reason to exit. */
    private volatile ChildProcess affectedProcess;

    private volatile int affected;
    private volatile long healthyQuorumSinceNanos = System.nanoTime();

    ChaosPool(ProjectFiles build, List<String> moreJvmOptions, Path directory, Journal journal) {
        this.build = build;
        this.directory = directory;
        this.journal = journal;
        pool = StandalonePool.prepare(
                directory,
                MEMBERS.size(),
                addresses -> Map.of("TEPUI_ACCELERATOR", "true", "TEPUI_CACHE_STALENESS_MILLIS", "1000"));
        pool.shareCpuEqually();
        volumes = new SmallVolumes("tepui-" + endpoint(0).getHost());
        disks = MEMBERS.stream().map(pool::attachFaultyDisk).toList();
        jvmOptions = new ArrayList<>(build.fastStartOptions());
        jvmOptions.addAll(moreJvmOptions);
        jvmOptions.add("-XX:+HeapDumpOnOutOfMemoryError");
        for (int member : MEMBERS) {
            clients.put(endpoint(member), DynamoDbClients.withoutRetries(endpoint(member), CLIENT_TIMEOUT));
        }
    }

    void start() throws IOException {
        try {
            for (int member : MEMBERS) {
                volumes.mountOfSize(Files.createDirectories(pool.dataDirectory(member)), VOLUME_BYTES);
            }
        } catch (MissingPrerequisiteException e) {
            journal.add("this run has no full disks: " + e.getMessage());
        }
        pool.start(build, jvmOptions);
    }

    void inject(Round round) {
        List<Integer> led = MEMBERS.stream()
                .map(member -> MemberMetrics.groupsLedBy(endpoint(member)).size())
                .toList();
        affected = led.indexOf(round.onLeader() ? Collections.max(led) : Collections.min(led));
        affectedProcess = process(affected);
        fault = round.fault();
        journal.add("injecting fault=" + fault + " member=" + name(affected) + " groupsLed=" + led);
        switch (fault) {
            case STOP -> affectedProcess.stop(GRACE_PERIOD);
            case KILL -> pool.kill(affected);
            case HUNG_SYNCS -> disks.get(affected).hangSyncs();
            case HUNG_READS -> disks.get(affected).hangReads();
            case SLOW_DISK -> disks.get(affected).setLatency(round.diskLatency());
            case FULL_DISK -> fill(pool.dataDirectory(affected));
            case ALL_DISKS_STALL -> {
                healthyQuorumSinceNanos = Long.MAX_VALUE;
                disks.forEach(FaultyDisk::hangSyncs);
            }
            default -> throw new IllegalArgumentException(fault.name());
        }
    }

    /** Shrinks the volume first, because the filler takes memory. */
    private void fill(Path volume) {
        if (volumes.isMounted(volume)) {
            volumes.resize(volume, VOLUME_BYTES - volume.toFile().getUsableSpace() + FILLER_BYTES);
            volumes.fill(volume, 0);
        }
    }

    /** Repairs the disks, and starts the affected member if it has exited. */
    void endFault() {
        journal.add("ending fault=" + fault);
        healDisks();
        volumes.resize(pool.dataDirectory(affected), VOLUME_BYTES);
        volumes.free(pool.dataDirectory(affected));
        restartIfExited();
    }

    /** Ends the hang or latency of every disk. */
    void healDisks() {
        disks.forEach(FaultyDisk::heal);
        healthyQuorumSinceNanos = healthyQuorumSinceNanos();
    }

    private synchronized void restartIfExited() {
        if (!process(affected).isAlive()) {
            assertNoUnexpectedExit();
            journal.add("starting member=" + name(affected) + " exitCode="
                    + process(affected).exitCode());
            pool.restart(affected, build, jvmOptions);
        }
    }

    /** Waits until every member is ready, and has applied what any member has applied by now. */
    void awaitRecovery() {
        Map<String, Long> target = new HashMap<>();
        healthyMembers()
                .forEach(member -> MemberMetrics.appliedIndexes(member)
                        .forEach((group, index) -> target.merge(group, index, Math::max)));
        assertThat(target).as("applied indexes of the healthy members").isNotEmpty();
        await("all members are ready and have applied " + target)
                .atMost(RECOVERS_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    restartIfExited();
                    return MEMBERS.stream().allMatch(member -> hasCaughtUp(member, target));
                });
        fault = null;
    }

    private boolean hasCaughtUp(int member, Map<String, Long> target) {
        Map<String, Long> applied = MemberMetrics.appliedIndexes(endpoint(member));
        return pool.responds(member, "/ready")
                && target.keySet().stream().allMatch(group -> applied.getOrDefault(group, -1L) >= target.get(group));
    }

    /** Fails if a member has exited, unless its fault explains the exit code. */
    synchronized void assertNoUnexpectedExit() {
        for (int member : MEMBERS) {
            ChildProcess process = process(member);
            if (!process.isAlive() && !isExpected(process)) {
                List<String> log = pool.log(member).lines().toList();
                throw new AssertionError("%s exited with code %d. Its log ends with:%n%s"
                        .formatted(
                                name(member),
                                process.exitCode(),
                                String.join("\n", log.subList(Math.max(0, log.size() - 5), log.size()))));
            }
        }
    }

    private boolean isExpected(ChildProcess exited) {
        Fault current = fault;
        return exited == affectedProcess && current != null && current.explains(exited.exitCode());
    }

    /**
     * Fails if Kubernetes would have killed a member for its memory. A control group cannot enforce that here, because
     * it would be charged for the files on the volume, which is a tmpfs.
     */
    void assertWithinMemoryLimit() {
        for (int member : MEMBERS) {
            assertThat(ProcessUsage.peakResidentKib(process(member)))
                    .as("peak resident KiB of %s", name(member))
                    .isLessThan(MEMORY_LIMIT_KIB);
        }
    }

    void dumpThreads() {
        pool.processes().stream().filter(ChildProcess::isAlive).forEach(ChildProcess::dumpThreads);
    }

    /** Since when two members have been healthy, as {@link System#nanoTime}. The current time if they are not. */
    long healthyQuorumSinceNanos() {
        return Math.min(healthyQuorumSinceNanos, System.nanoTime());
    }

    @Override
    public List<URI> healthyMembers() {
        return endpoints(member -> fault == null || member != affected);
    }

    /** Includes a member with a faulty disk, because clients keep their connections to it. */
    @Override
    public List<URI> runningMembers() {
        return endpoints(member -> member != affected || pool.responds(member, "/live"));
    }

    @Override
    public URI affectedMember() {
        return endpoint(affected);
    }

    /** An SDK client that does not retry. */
    DynamoDbClient client(URI member) {
        return clients.get(member);
    }

    @Override
    public Path bucket() {
        return directory.resolve("objects").resolve(BUCKET);
    }

    private List<URI> endpoints(Predicate<Integer> filter) {
        return MEMBERS.stream().filter(filter).map(this::endpoint).toList();
    }

    private URI endpoint(int member) {
        InetSocketAddress address = pool.addresses().get(member);
        return URI.create("http://" + address.getHostString() + ":" + address.getPort());
    }

    private ChildProcess process(int member) {
        return pool.processes().get(member);
    }

    private Path name(int member) {
        return pool.dataDirectory(member).getFileName();
    }

    @Override
    public void close() {
        clients.values().forEach(DynamoDbClient::close);
        IntStream.range(0, pool.processes().size()).forEach(pool::kill);
        try (pool) {
            volumes.close();
        }
    }
}
