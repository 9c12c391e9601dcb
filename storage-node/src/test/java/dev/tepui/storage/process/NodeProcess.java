package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.MemberLauncher;
import dev.tepui.testing.ProjectFiles;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs a storage node in a separate process. Each node has its own loopback address, so all use the standard ports. */
public final class NodeProcess implements AutoCloseable {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    final String address;
    final Path data;
    private final Path log;
    private final Map<String, String> environment = new HashMap<>();
    private ChildProcess process;

    /** Creates a node without starting it. Its data and log are under {@code root}. */
    public NodeProcess(Path root, String name, String address) {
        this.address = address;
        this.data = root.resolve(name);
        this.log = root.resolve(name + ".log");
        environment.put("TEPUI_NODE", name);
        environment.put("TEPUI_GROUPS", "3");
        environment.put("TEPUI_ADDRESS", address);
        environment.put("TEPUI_DATA_DIR", data.toString());
    }

    /** Sets an environment variable. */
    public NodeProcess with(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /** Returns the data directory. */
    public Path data() {
        return data;
    }

    /** Starts the process, or restarts it after it has exited. */
    public NodeProcess start() {
        process = launcher().start(environment, Path.of("").toAbsolutePath(), log);
        return this;
    }

    /**
     * Uses the packaged node and its AOT cache if {@code build/test} has prepared them, otherwise this JVM's classes.
     */
    private static MemberLauncher launcher() {
        ProjectFiles project = ProjectFiles.find();
        List<String> options = new ArrayList<>(List.of("-Dlogback.configurationFile="
                + Path.of("src/main/resources/logback.xml").toAbsolutePath()));
        if (Boolean.getBoolean("tepui.packaged")) {
            options.addAll(project.fastStartOptions());
            return new MemberLauncher(project, project.storageNodeClassPath(), List.of(), options);
        }
        options.add("-XX:TieredStopAtLevel=1");
        return new MemberLauncher(project, System.getProperty("java.class.path"), List.of(), options);
    }

    /** Returns the current Raft log file. Call only while the node is stopped. */
    Path raftLog() throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("raft").resolve("log"))) {
            return files.filter(file ->
                            file.toString().endsWith(".log") && file.toFile().length() > 0)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /** Whether the process runs. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Kills the process like {@code kill -9}. */
    public void kill() throws InterruptedException {
        process.kill();
        exitCode();
    }

    /** Stops the process as the kubelet stops a pod, and returns the exit code. */
    public int terminate() throws InterruptedException {
        process.terminate();
        return exitCode();
    }

    int exitCode() throws InterruptedException {
        if (!process.awaitExit(Duration.ofSeconds(40))) {
            process.kill();
            throw new AssertionError("still running:\n" + log());
        }
        return process.exitCode();
    }

    /** Returns the process's log output. */
    public String log() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return "no log: " + e;
        }
    }

    /** Resident memory in MiB, as the kernel counts it. */
    long residentMib() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"))) {
            if (line.startsWith("VmRSS:")) {
                return Long.parseLong(line.replaceAll("\\D", "")) / 1024;
            }
        }
        throw new AssertionError("no VmRSS");
    }

    /** Calls the admin port. */
    HttpResponse<String> admin(String method, String path, String body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create("http://" + address + ":8020" + path))
                .timeout(Duration.ofSeconds(15))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build());
    }

    /** Returns whether the node reports ready. */
    public boolean isReady() {
        try {
            return admin("GET", "/ready", "").statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Waits until the node is ready and its pool has the newest version. A new pool raises its version only after it
     * has become ready, and rejects newer features until then.
     */
    public void awaitNewestVersion() {
        await("node " + address + " is ready and has the newest pool version")
                .atMost(PoolOfProcesses.PATIENCE)
                .failFast(() -> assertThat(isAlive()).as(this::log).isTrue())
                .until(() -> isReady() && metric("tepui_pool_version") == PoolVersion.NEWEST);
    }

    /** Returns a metric without labels, or NaN if the node does not export it. */
    double metric(String name) throws IOException, InterruptedException {
        Matcher line = Pattern.compile("^" + name + " (\\S+)$", Pattern.MULTILINE)
                .matcher(admin("GET", "/metrics", "").body());
        return line.find() ? Double.parseDouble(line.group(1)) : Double.NaN;
    }

    /** Whether the node is the leader of a group other than the catalogue. */
    boolean leadsADataGroup() throws IOException, InterruptedException {
        return Pattern.compile("tepui_raft_role\\{group=\"\\d+\",role=\"LEADER\",} 1")
                .matcher(admin("GET", "/metrics", "").body())
                .find();
    }

    /** Sends an API request. Returns the response body, with the HTTP status added as {@code "status"}. */
    JsonObject api(String operation, JsonObject body) throws IOException, InterruptedException {
        return call("DynamoDB_20120810." + operation, body);
    }

    /** Like {@link #api}, for DynamoDB Streams. */
    JsonObject streams(String operation, JsonObject body) throws IOException, InterruptedException {
        return call("DynamoDBStreams_20120810." + operation, body);
    }

    private JsonObject call(String target, JsonObject body) throws IOException, InterruptedException {
        HttpResponse<String> response = send(HttpRequest.newBuilder(URI.create("http://" + address + ":8000/"))
                .timeout(Duration.ofSeconds(15))
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Target", target)
                .POST(HttpRequest.BodyPublishers.ofString(body.encode()))
                .build());
        return new JsonObject(response.body()).put("status", response.statusCode());
    }

    private static HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        if (process != null) {
            process.kill();
        }
    }
}
