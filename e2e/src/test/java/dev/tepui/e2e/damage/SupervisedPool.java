package dev.tepui.e2e.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.project.ProjectFiles;
import dev.tepui.e2e.scenario.MemberMetrics;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Real members with small table files. A member that exits is started again, as a kubelet would do. */
final class SupervisedPool implements AutoCloseable {

    private static final Duration HEALS_WITHIN = Duration.ofMinutes(3);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Changes the files of a stopped member. */
    interface Change {
        void run() throws IOException;
    }

    private final ProjectFiles project = ProjectFiles.find();
    private final ScheduledExecutorService kubelet = Executors.newSingleThreadScheduledExecutor();
    private final List<String> jvmOptions = new ArrayList<>(project.fastStartOptions());
    private final StandalonePool pool;
    private final int size;

    SupervisedPool(Path directory, int size, boolean encrypted) throws IOException {
        this.size = size;
        // The reserve determines the size of table files.
        Map<String, String> settings =
                new HashMap<>(Map.of("TEPUI_DISK_RESERVE_BYTES", "16000000", "TEPUI_GROUPS", "2"));
        // A short interval makes a pass fast beside clients.
        settings.put("TEPUI_VERIFICATION_INTERVAL_HOURS", "1");
        if (encrypted) {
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
        pool = StandalonePool.start(project, directory, size, jvmOptions, addresses -> settings);
        kubelet.scheduleWithFixedDelay(this::startExited, 0, 100, TimeUnit.MILLISECONDS);
    }

    private synchronized void startExited() {
        IntStream.range(0, size)
                .filter(member -> !pool.processes().get(member).isAlive())
                .forEach(member -> pool.restart(member, project, jvmOptions));
    }

    /** A split also purges a log, so that the volumes have Raft snapshots. */
    void splitFirstGroup() {
        assertThat(pool.admin(0, "POST", "/v1/groups/0/split", "").statusCode()).isEqualTo(202);
        pool.awaitPlacement(3, HEALS_WITHIN);
    }

    List<InetSocketAddress> addresses() {
        return pool.addresses();
    }

    DynamoDbClient clientOf(int member) {
        InetSocketAddress address = addresses().get(member);
        return DynamoDbClients.withoutRetries(
                URI.create("http://" + address.getHostString() + ":" + address.getPort()));
    }

    boolean leads(int member, int group) {
        return MemberMetrics.groupsLedBy(
                        URI.create("http://" + addresses().get(member).getHostString()))
                .contains(Integer.toString(group));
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

    synchronized void whileStopped(List<Integer> members, boolean gracefully, Change change) throws IOException {
        for (int member : members) {
            if (gracefully) {
                pool.processes().get(member).stop(HEALS_WITHIN);
            }
            pool.kill(member);
        }
        change.run();
        startExited();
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

    /** Waits until a member has checked all its files. */
    void scrub(int member) {
        long now = System.currentTimeMillis();
        patiently("member " + member + " has checked its files").until(() -> {
            JsonNode scrub = status(member).at("/integrity/scrub");
            boolean isDone = scrub.path("verifiedAtMillis").asLong() >= now;
            if (!isDone && scrub.path("startedAtMillis").asLong() < now) {
                pool.admin(member, "POST", "/v1/verify", "{\"sinceMillis\": " + now + "}");
            }
            return isDone;
        });
    }

    /** Waits until all members are ready and have no damage. */
    void awaitHealthy() {
        patiently("the pool has healed").untilAsserted(() -> {
            for (int member = 0; member < size; member++) {
                JsonNode status = status(member);
                assertThat(status.at("/integrity/damage").findValuesAsText("state"))
                        .as("%s", status.path("integrity"))
                        .allMatch("Repaired"::equals);
                assertThat(status.path("ready").asBoolean()).as("%s", status).isTrue();
            }
        });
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
        IntStream.range(0, size).forEach(pool::kill);
        pool.close();
    }
}
