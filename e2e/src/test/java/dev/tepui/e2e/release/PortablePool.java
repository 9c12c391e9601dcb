package dev.tepui.e2e.release;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.e2e.kube.kubelet.ShiftedClock;
import dev.tepui.e2e.kube.network.Subnet;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.MemberLauncher;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/**
 * Three members whose files can be opened on any machine and at any date. The members know each other by name, as pods
 * do, so that each run can use free addresses. Their clock starts at a given time, so that no retention period has
 * ended. The stored data depends on the names in this class, which must therefore never change.
 */
final class PortablePool implements AutoCloseable {
    /** The members, by their zones. */
    static final List<String> MEMBERS = List.of("a", "b", "c");

    /** The directory of the object store. Like the next two, it enables its feature if it is among the files. */
    static final String OBJECTS = "objects";

    static final String KEYS = "keys";
    static final String ACCESS = "access.json";

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ProjectFiles build;
    private final Path directory;
    private final ShiftedClock clock;
    private final Subnet subnet;
    private final Map<String, ChildProcess> running = new HashMap<>();

    /** Prepares members of a built checkout, without starting them. Their logs are in the directory. */
    PortablePool(ProjectFiles build, Path directory, Instant start) throws IOException {
        this.build = build;
        this.directory = directory;
        Files.createDirectories(files(directory));
        clock = new ShiftedClock(directory, start);
        subnet = Subnet.claim(directory.resolve("addresses"));
        List<String> hosts = new ArrayList<>(List.of("127.0.0.1 localhost " + localName()));
        MEMBERS.forEach(member -> hosts.add(subnet.addressOf(member) + " " + host(member)));
        Files.write(directory.resolve("hosts"), hosts);
    }

    /** Returns the parent of the members' data directories, the object store, the keys and the access file. */
    static Path files(Path directory) {
        return directory.resolve("files");
    }

    /** A JVM with a hosts file uses no other resolver, not even for the local host name. */
    private static String localName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "";
        }
    }

    private static String host(String member) {
        return "released-" + member + "-0.test";
    }

    /** The time of the members. */
    Instant now() {
        return clock.now();
    }

    /** Returns a client of a member for the account. */
    JsonClient client(String member, String account) {
        return new JsonClient(subnet.addressOf(member), account, this::now);
    }

    /** Sends a request to a member's admin API, which must succeed. */
    JsonNode admin(String member, String method, String path, String body) {
        return client(member, JsonClient.OWNER).admin(method, path, body);
    }

    JsonNode status(String member) {
        return admin(member, "GET", "/v1/status", "");
    }

    /** Starts a member on its data, and returns immediately. */
    void start(String member) {
        List<String> options = new ArrayList<>(build.fastStartOptions());
        options.add("-Djdk.net.hosts.file=" + directory.resolve("hosts"));
        options.add("-Dvertx.disableDnsResolver=true");
        // A member without the fast-start options unpacks the library of RocksDB, and leaves it when it is killed.
        options.add("-Djava.io.tmpdir=" + directory);
        MemberLauncher launcher = new MemberLauncher(build, build.storageNodeClassPath(), List.of(), options);
        running.put(member, launcher.start(environment(member), directory, directory.resolve(member + ".log")));
    }

    private Map<String, String> environment(String member) {
        Path files = files(directory);
        Map<String, String> variables = new HashMap<>(clock.variables());
        variables.put("TEPUI_POOL", "released");
        variables.put("TEPUI_ZONE", member);
        variables.put("TEPUI_NODE", "released-" + member + "-0");
        variables.put("TEPUI_HOST", host(member));
        variables.put("TEPUI_ADDRESS", subnet.addressOf(member));
        variables.put(
                "TEPUI_MEMBERS",
                MEMBERS.stream().map(zone -> zone + "/" + host(zone)).collect(Collectors.joining(",")));
        variables.put("TEPUI_GROUPS", "3");
        variables.put("TEPUI_DATA_DIR", files.resolve(member).toString());
        if (Files.exists(files.resolve(OBJECTS))) {
            variables.put("TEPUI_OBJECT_STORE", "file://" + files.resolve(OBJECTS));
            variables.put("TEPUI_ARCHIVE_SECONDS", "1");
        }
        if (Files.exists(files.resolve(KEYS))) {
            variables.put("TEPUI_ENCRYPTION_DIR", files.resolve(KEYS).toString());
        }
        if (Files.exists(files.resolve(ACCESS))) {
            variables.put("TEPUI_ACCESS_FILE", files.resolve(ACCESS).toString());
        }
        return variables;
    }

    /** Begins a wait that fails as soon as a member has exited, and ignores that a member does not listen yet. */
    ConditionFactory awaitThat(String condition) {
        return await(condition + "; the logs are in " + directory)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreException(UncheckedIOException.class)
                .failFast(
                        "a member has exited; the logs are in " + directory,
                        () -> !running.values().stream().allMatch(ChildProcess::isAlive));
    }

    void awaitReady(String member) {
        awaitThat("member " + member + " is ready").untilAsserted(() -> admin(member, "GET", "/ready", ""));
    }

    /** Waits until all members are ready and use the newest pool version of their build. */
    void awaitNewestVersion() {
        MEMBERS.forEach(this::awaitReady);
        MEMBERS.forEach(member -> awaitThat("member " + member + " has the newest pool version")
                .until(
                        () -> status(member).path("poolVersion"),
                        version -> version.path("current").equals(version.path("known"))));
    }

    /** Stops a member gracefully, which flushes its store. */
    void stop(String member) {
        running.get(member).terminate();
        awaitExit(member);
    }

    /** Sends SIGKILL to all these members before it waits for any. */
    void kill(List<String> members) {
        members.forEach(member -> running.get(member).kill());
        members.forEach(this::awaitExit);
    }

    private void awaitExit(String member) {
        if (!running.get(member).awaitExit(PATIENCE)) {
            throw new AssertionError("member " + member + " does not exit; the logs are in " + directory);
        }
        clock.cleanUpAfterExit(running.remove(member).pid());
    }

    @Override
    public void close() {
        try (subnet) {
            kill(List.copyOf(running.keySet()));
        }
    }
}
