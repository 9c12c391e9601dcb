package dev.tepui.e2e.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.e2e.process.FaultyDisk;
import dev.tepui.e2e.process.Metrics;
import dev.tepui.e2e.process.Prerequisites;
import dev.tepui.e2e.scenario.MemberMetrics;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Real members. A member that exits is started again, as a kubelet would do. */
final class SupervisedPool implements AutoCloseable {

    private static final Duration HEALS_WITHIN = Duration.ofMinutes(3);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Changes the files of a stopped member. */
    interface Change {
        void run() throws IOException;
    }

    /** An exit of a member that the test has not stopped. */
    record Exit(int member, int code) {}

    private final ProjectFiles project = ProjectFiles.find();
    private final ScheduledExecutorService kubelet = Executors.newSingleThreadScheduledExecutor();
    private final List<String> jvmOptions = new ArrayList<>(project.fastStartOptions());
    private final List<Exit> exits = new ArrayList<>();
    private final Set<Integer> stopped = new HashSet<>();
    private final StandalonePool pool;
    private final FiniteVolumes volumes;
    private final int size;

    SupervisedPool(Path directory, PoolSetup setup) throws IOException {
        size = setup.size();
        Map<String, String> settings = new HashMap<>();
        if (!setup.finiteVolumes()) {
            settings.put("TEPUI_DISK_RESERVE_BYTES", Long.toString(setup.reserveBytes()));
        }
        settings.put("TEPUI_GROUPS", Integer.toString(setup.groups()));
        // A short interval makes a pass fast beside clients.
        settings.put("TEPUI_VERIFICATION_INTERVAL_HOURS", "1");
        if (setup.encrypted()) {
            Path keys = Files.createDirectories(directory.resolve("pool-keys"));
            Files.writeString(keys.resolve("key-1"), Base64.getEncoder().encodeToString(new byte[32]));
            settings.put("TEPUI_ENCRYPTION_DIR", keys.toString());
            // Only the optimizing compiler uses the CPU's instructions for AES-GCM. For other code, it costs too much.
            Path directives = Files.writeString(directory.resolve("compiler.json"), """
                    [{match: "com/sun/crypto/provider/*.*", c2: {Exclude: false}},
                     {match: "*.*", c2: {Exclude: true}}]""");
            jvmOptions.addAll(List.of(
                    "-XX:TieredStopAtLevel=4",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:CompilerDirectivesFile=" + directives));
        }
        pool = StandalonePool.prepare(directory, size, addresses -> settings);
        volumes = new FiniteVolumes(
                "tepui-" + endpoint(0).getHost(),
                members().stream().map(this::volume).toList());
        try {
            if (setup.faultyDisks()) {
                Prerequisites.orSkip(() -> members().forEach(pool::attachFaultyDisk));
            }
            if (setup.finiteVolumes()) {
                Prerequisites.orSkip(volumes::mount);
            }
            pool.start(project, jvmOptions);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
        // On a faulty disk, a member may exit repeatedly. Without a backoff, its starts would take the others' CPU.
        kubelet.scheduleWithFixedDelay(this::startExited, 0, setup.faultyDisks() ? 2000 : 100, TimeUnit.MILLISECONDS);
    }

    private synchronized void startExited() {
        for (int member : members()) {
            if (!stopped.contains(member) && recordExit(member)) {
                pool.restart(member, project, jvmOptions);
            }
        }
    }

    /** Returns whether the member has exited. */
    private boolean recordExit(int member) {
        ChildProcess process = pool.processes().get(member);
        return !process.isAlive() && exits.add(new Exit(member, process.exitCode()));
    }

    synchronized List<Exit> exits() {
        return List.copyOf(exits);
    }

    List<Integer> members() {
        return IntStream.range(0, size).boxed().toList();
    }

    FaultyDisk disk(int member) {
        return pool.attachFaultyDisk(member);
    }

    FiniteVolumes volumes() {
        return volumes;
    }

    /** A split also purges a log, so that the volumes have Raft snapshots. */
    void splitFirstGroup() {
        assertThat(pool.admin(0, "POST", "/v1/groups/0/split", "").statusCode()).isEqualTo(202);
        pool.awaitPlacement(3, HEALS_WITHIN);
    }

    List<InetSocketAddress> addresses() {
        return pool.addresses();
    }

    URI endpoint(int member) {
        InetSocketAddress address = addresses().get(member);
        return URI.create("http://" + address.getHostString() + ":" + address.getPort());
    }

    DynamoDbClient clientOf(int member) {
        return DynamoDbClients.withoutRetries(endpoint(member));
    }

    boolean leads(int member, int group) {
        return MemberMetrics.groupsLedBy(endpoint(member)).contains(Integer.toString(group));
    }

    int leaderOf(int group) {
        return patiently("group " + group + " has one leader")
                .until(
                        () -> members().stream()
                                .filter(member -> leads(member, group))
                                .toList(),
                        leaders -> leaders.size() == 1)
                .getFirst();
    }

    double metric(int member, String name) {
        return Metrics.parse(pool.admin(member, "GET", "/metrics", "").body()).sum(name);
    }

    /** How often a member has purged the log of group 0. */
    long purges(int member) {
        return log(member)
                .lines()
                .filter(line -> line.contains("finished a purge of the Raft log group=0 status=ok"))
                .count();
    }

    long processId(int member) {
        return pool.processes().get(member).pid();
    }

    String log(int member) {
        return pool.log(member);
    }

    Path volume(int member) {
        return pool.dataDirectory(member);
    }

    void whileStopped(List<Integer> members, boolean gracefully, Change change) throws IOException {
        stop(members, gracefully);
        try {
            change.run();
        } finally {
            start(members);
        }
    }

    private synchronized void stop(List<Integer> members, boolean gracefully) {
        members.forEach(this::recordExit);
        stopped.addAll(members);
        for (int member : members) {
            if (gracefully) {
                pool.processes().get(member).stop(HEALS_WITHIN);
            }
            pool.kill(member);
        }
    }

    private synchronized void start(List<Integer> members) {
        members.forEach(member -> pool.restart(member, project, jvmOptions));
        stopped.removeAll(members);
    }

    /** Kills a member and restarts it on an empty volume. */
    void loseVolume(int member) throws IOException {
        whileStopped(
                List.of(member),
                false,
                () -> Stream.of(volume(member).toFile().listFiles())
                        .map(File::toPath)
                        .forEach(DirectoryTree::delete));
    }

    /** The table files of a member's store, oldest first. */
    List<Path> tables(int member) {
        return filesBelow(volume(member).resolve("store/db").toFile())
                .filter(file -> file.toString().endsWith(".sst"))
                .sorted()
                .toList();
    }

    /** A table file with items. {@code place} is its position among them, from 0 to 1. */
    Path largeTable(int member, double place) {
        List<Path> large = tables(member).stream()
                .filter(file -> file.toFile().length() >= 1 << 20)
                .toList();
        return large.get((int) (place * large.size()));
    }

    long bytesBelow(int member, String directory) {
        return filesBelow(volume(member).resolve(directory).toFile())
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    /** The files of a member that have any content, by name. */
    List<Path> files(int member) {
        return filesBelow(volume(member).toFile()).sorted().toList();
    }

    /** Unlike a walk, this tolerates files that disappear. */
    private static Stream<Path> filesBelow(File file) {
        File[] children = file.listFiles();
        return children != null
                ? Stream.of(children).flatMap(SupervisedPool::filesBelow)
                : Stream.of(file).filter(own -> own.length() > 0).map(File::toPath);
    }

    JsonNode status(int member) throws IOException {
        return JSON.readTree(pool.status(member));
    }

    JsonNode damage(int member) throws IOException {
        return status(member).at("/integrity/damage");
    }

    /** The damage that a member has found since a point in time, whether or not it is repaired. */
    List<JsonNode> damageSince(int member, long millis) throws IOException {
        return damage(member)
                .valueStream()
                .filter(damage -> damage.path("foundAtMillis").asLong() >= millis)
                .toList();
    }

    /** Makes a running member begin to check its files. */
    void requestVerification(int member) {
        requestVerification(member, System.currentTimeMillis());
    }

    private void requestVerification(int member, long sinceMillis) {
        pool.admin(member, "POST", "/v1/verify", "{\"sinceMillis\": " + sinceMillis + "}");
    }

    /** Waits until a member has checked all its files. */
    void scrub(int member) {
        scrub(member, System.currentTimeMillis());
    }

    /** Waits until all members have checked their files, which they do concurrently. */
    void scrubAll() {
        long now = System.currentTimeMillis();
        members()
                .forEach(member -> patiently("member " + member + " responds")
                        .untilAsserted(() -> requestVerification(member, now)));
        members().forEach(member -> scrub(member, now));
    }

    private void scrub(int member, long now) {
        patiently("member " + member + " has checked its files").until(() -> {
            JsonNode scrub = status(member).at("/integrity/scrub");
            boolean isDone = scrub.path("verifiedAtMillis").asLong() >= now;
            if (!isDone && scrub.path("startedAtMillis").asLong() < now) {
                requestVerification(member, now);
            }
            return isDone;
        });
    }

    /** Waits until all members are ready and have no damage. */
    void awaitHealthy() {
        patiently("the pool has healed").untilAsserted(this::assertHealthy);
    }

    void assertHealthy() throws IOException {
        for (int member : members()) {
            JsonNode status = status(member);
            assertThat(status.at("/integrity/damage").findValuesAsText("state"))
                    .as("member %d: %s", member, status.path("integrity"))
                    .allMatch("Repaired"::equals);
            assertThat(status.path("ready").asBoolean())
                    .as("member %d: %s", member, status)
                    .isTrue();
        }
    }

    /** Retries requests that fail. A failed assertion is not retried. */
    static void retry(String what, Runnable requests) {
        try {
            requests.run();
        } catch (SdkException failed) {
            patiently(what).ignoreExceptionsInstanceOf(SdkException.class).until(() -> {
                requests.run();
                return true;
            });
        }
    }

    /** Times a fault. */
    static void letPass(Duration duration) {
        await().pollDelay(duration).atMost(duration.plus(HEALS_WITHIN)).until(() -> true);
    }

    static ConditionFactory patiently(String what) {
        return await(what)
                .atMost(HEALS_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptions();
    }

    @Override
    public void close() {
        kubelet.close();
        IntStream.range(0, pool.processes().size()).forEach(pool::kill);
        try (pool) {
            volumes.close();
        }
    }
}
