package dev.tepui.e2e.pool;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.kube.network.Subnet;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.e2e.process.FaultyDisk;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.MemberLauncher;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A bootstrapped, ready pool whose members are local processes, in cells of three. It uses fsync and the memory
 * settings of a pod, but runs without Kubernetes and the operator, so the pool creates its tables itself. Each member
 * has its own loopback address. The object store is a directory. It has three groups unless the caller sets
 * {@code TEPUI_GROUPS}.
 */
public final class StandalonePool implements AutoCloseable {
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final int API_PORT = 8000;
    private static final int ADMIN_PORT = 8020;
    private static final int LAMBDA_PORT = 8040;
    private static final Duration START_WITHIN = Duration.ofSeconds(60);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(20);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** One storage node. */
    private record Member(String zone, int cell, String address) {
        String name() {
            return "standalone-" + zone + "-" + cell;
        }
    }

    private final Path directory;
    private final Function<List<String>, Map<String, String>> settings;
    private final Subnet subnet;
    private final List<Member> members = new ArrayList<>();
    private final List<ChildProcess> processes = new ArrayList<>();
    private final Map<Member, FaultyDisk> disks = new HashMap<>();
    private Consumer<ChildProcess> onStart = process -> {};
    private List<String> launcher = List.of();
    private Function<String, Path> dataDirectories;
    private Duration startUp;

    private StandalonePool(Path directory, int size, Function<List<String>, Map<String, String>> settings) {
        this.directory = directory;
        this.settings = settings;
        this.dataDirectories = directory::resolve;
        this.subnet = Subnet.claim(directory.resolve("addresses"));
        addMembers(size);
    }

    private void addMembers(int count) {
        for (int i = 0; i < count; i++) {
            String zone = ZONES.get(members.size() % ZONES.size());
            int cell = members.size() / ZONES.size();
            members.add(new Member(zone, cell, subnet.addressOf(cell == 0 ? zone : zone + cell)));
        }
    }

    /**
     * Starts a pool and waits until every member is ready and the pool is at its newest format version.
     *
     * @param project a checkout that has been built
     * @param directory the directory for data and logs, created if it does not exist
     * @param size the number of members: one, or a multiple of three
     */
    public static StandalonePool start(ProjectFiles project, Path directory, int size) {
        return start(project, directory, size, List.of());
    }

    /** Starts a pool with additional JVM options for each member. */
    public static StandalonePool start(ProjectFiles project, Path directory, int size, List<String> jvmOptions) {
        return start(project, directory, size, jvmOptions, addresses -> Map.of());
    }

    /**
     * Starts a pool with additional environment variables for each member, which may depend on the members' addresses.
     */
    public static StandalonePool start(
            ProjectFiles project,
            Path directory,
            int size,
            List<String> jvmOptions,
            Function<List<String>, Map<String, String>> settings) {
        StandalonePool pool = prepare(directory, size, settings);
        try {
            pool.start(project, jvmOptions);
            return pool;
        } catch (RuntimeException e) {
            pool.close();
            throw e;
        }
    }

    /** Returns a pool whose members have not started, so that the caller can set up their disks first. */
    public static StandalonePool prepare(
            Path directory, int size, Function<List<String>, Map<String, String>> settings) {
        try {
            Files.createDirectories(directory.resolve("objects"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new StandalonePool(directory, size, settings);
    }

    /** Gives a member a disk with injectable faults, from its next start on. */
    public FaultyDisk attachFaultyDisk(int index) {
        return disks.computeIfAbsent(
                members.get(index),
                member -> FaultyDisk.create(directory.resolve(member.name() + ".disk"), dataDirectory(index)));
    }

    /**
     * Gives each member that starts from now on an equal share of the CPU, as Kubernetes does for pods, if Linux has
     * autogroups enabled. Otherwise one member's garbage collector competes with every thread of the others.
     */
    public void shareCpuEqually() {
        launcher = List.of("setsid");
    }

    /** Sets the data directory for each member's name. Call it before the pool starts. */
    public void placeData(Function<String, Path> byName) {
        dataDirectories = byName;
    }

    /** Returns the directory of a bucket in the object store, and creates it. */
    public Path bucket(String name) throws IOException {
        return Files.createDirectories(directory.resolve("objects").resolve(name));
    }

    /** The data directory of a member. */
    public Path dataDirectory(int index) {
        return dataDirectories.apply(members.get(index).name());
    }

    /** Starts the members of a {@link #prepare prepared} pool, and waits until it is ready at its newest version. */
    public void start(ProjectFiles project, List<String> jvmOptions) {
        long started = System.nanoTime();
        for (Member member : members) {
            processes.add(start(member, project, jvmOptions));
        }
        if (members.size() > 1) {
            awaitAll("GET", "/live", "");
            awaitAll("POST", "/v1/form", "{\"poolId\":\"standalone\"}");
        }
        awaitAll("GET", "/ready", "");
        startUp = Duration.ofNanos(System.nanoTime() - started);
        awaitNewestVersion();
    }

    /** How long it took until every member was ready. */
    public Duration startUp() {
        return startUp;
    }

    private ChildProcess start(Member member, ProjectFiles project, List<String> jvmOptions) {
        Map<String, String> environment = new HashMap<>(environment(member));
        environment.put("TEPUI_GROUPS", "3");
        environment.put("TEPUI_PORT_LAMBDA", Integer.toString(LAMBDA_PORT));
        environment.put("TEPUI_CREDENTIALS_FILE", credentialsFile().toString());
        environment.putAll(settings.apply(members.stream().map(Member::address).toList()));
        if (disks.containsKey(member)) {
            environment.putAll(disks.get(member).environment());
        }
        ChildProcess process = new MemberLauncher(project, project.storageNodeClassPath(), launcher, jvmOptions)
                .start(environment, directory, log(member));
        onStart.accept(process);
        return process;
    }

    /** Sets an action for each member process that starts from now on. */
    public void onStart(Consumer<ChildProcess> action) {
        onStart = action;
    }

    private Path log(Member member) {
        return directory.resolve(member.name() + ".log");
    }

    /**
     * Stops a member gracefully and restarts it on its data, with the binary of the given checkout.
     *
     * @param index the index of the member, as in {@link #addresses}
     * @return the new process, which may not be ready yet and may never become ready
     */
    public ChildProcess restart(int index, ProjectFiles project, List<String> jvmOptions) {
        processes.get(index).stop(STOP_WITHIN);
        ChildProcess started = start(members.get(index), project, jvmOptions);
        processes.set(index, started);
        return started;
    }

    /** Starts another cell, to which groups then begin to move. */
    public void addCell(ProjectFiles project, List<String> jvmOptions) {
        addMembers(ZONES.size());
        for (int i = processes.size(); i < members.size(); i++) {
            processes.add(start(members.get(i), project, jvmOptions));
        }
        awaitAll("GET", "/live", "");
        String placement = "{\"members\":\"%s\",\"cells\":%d}".formatted(memberList(), members.size() / ZONES.size());
        await(0, "PUT", "/v1/members", placement);
    }

    /** Waits until the pool uses all cells, has at least this many groups, and has none to split or move. */
    public void awaitPlacement(int groups, Duration patience) {
        BooleanSupplier isSettled = () -> {
            JsonNode placement = parse(status(0)).path("placement");
            return placement.path("groups").size() >= groups
                    && placement.path("cells").asInt() == members.size() / ZONES.size()
                    && placement.path("left").asInt() == 0
                    && !placement.has("split");
        };
        processes.getFirst().awaitUntil("all groups are in their places", isSettled, patience);
    }

    /** Kills a member and waits until it has exited. {@link #restart} starts it again. */
    public void kill(int index) {
        processes.get(index).kill();
        processes.get(index).onExit().join();
    }

    /** Kills a member and deletes its data, as the loss of its volume would. */
    public void loseVolume(int index) throws IOException {
        kill(index);
        DirectoryTree.delete(dataDirectory(index));
    }

    /** Whether a member responds to a GET of its admin API with status 200. */
    public boolean responds(int index, String path) {
        return isOk("GET", admin(index, path), "");
    }

    /** Waits until a restarted member is ready. */
    public void awaitReady(int index) {
        await(index, "GET", "/ready", "");
    }

    /**
     * Waits until the pool is at the newest version that its members support. A new pool reaches it shortly after it is
     * ready.
     */
    private void awaitNewestVersion() {
        for (int i = 0; i < members.size(); i++) {
            int member = i;
            processes
                    .get(i)
                    .awaitUntil("the pool has its newest version", () -> isNewest(status(member)), START_WITHIN);
        }
    }

    private static boolean isNewest(String status) {
        JsonNode version = parse(status).path("poolVersion");
        return version.path("current").equals(version.path("known"));
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A member's JSON response to {@code GET /v1/status}. */
    public String status(int index) {
        return admin(index, "GET", "/v1/status", "").body();
    }

    /** Sends a request to a member's admin API. */
    public HttpResponse<String> admin(int index, String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(admin(index, path))
                .timeout(Duration.ofSeconds(15))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Replaces the Secrets that sinks and migrations refer to by name. Members load them within a second. */
    public void setCredentials(Map<String, Map<String, String>> secrets) {
        try {
            Path next = directory.resolve("external-credentials.next");
            JSON.writeValue(next.toFile(), Map.of("secrets", secrets));
            Files.move(next, credentialsFile(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path credentialsFile() {
        return directory.resolve("external-credentials.json").toAbsolutePath();
    }

    /** The complete log of a member. */
    public String log(int index) {
        try {
            return Files.readString(log(members.get(index)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String memberList() {
        return members.stream()
                .sorted(Comparator.comparing(Member::zone))
                .map(member -> member.zone() + "/" + member.address())
                .collect(Collectors.joining(","));
    }

    private Map<String, String> environment(Member member) {
        return Map.of(
                "TEPUI_POOL",
                "standalone",
                "TEPUI_ZONE",
                member.zone(),
                "TEPUI_NODE",
                member.name(),
                "TEPUI_ADDRESS",
                member.address(),
                "TEPUI_MEMBERS",
                memberList(),
                "TEPUI_DATA_DIR",
                dataDirectories.apply(member.name()).toString(),
                "TEPUI_OBJECT_STORE",
                "file://" + directory.resolve("objects").toAbsolutePath(),
                "TEPUI_ARCHIVE_SECONDS",
                "1",
                "TEPUI_FORM",
                members.size() == 1 ? "auto" : "operator");
    }

    private void awaitAll(String method, String path, String body) {
        for (int i = 0; i < members.size(); i++) {
            await(i, method, path, body);
        }
    }

    private void await(int index, String method, String path, String body) {
        URI uri = admin(index, path);
        String what = method + " " + uri + " returns status 200; logs are in " + directory;
        processes.get(index).awaitUntil(what, () -> isOk(method, uri, body), START_WITHIN);
    }

    private URI admin(int index, String path) {
        return URI.create("http://" + members.get(index).address() + ":" + ADMIN_PORT + path);
    }

    private static boolean isOk(String method, URI uri, String body) {
        HttpRequest request = HttpRequest.newBuilder(uri)
                .timeout(Duration.ofSeconds(5))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** The addresses at which the members serve the DynamoDB API. Any member accepts any request. */
    public List<InetSocketAddress> addresses() {
        return members.stream()
                .map(member -> new InetSocketAddress(member.address(), API_PORT))
                .toList();
    }

    /** The address at which a member serves the Lambda Runtime API. */
    public InetSocketAddress lambdaAddress(int index) {
        return new InetSocketAddress(members.get(index).address(), LAMBDA_PORT);
    }

    /** The members' processes. */
    public List<ChildProcess> processes() {
        return List.copyOf(processes);
    }

    @Override
    public void close() {
        disks.values().forEach(FaultyDisk::heal);
        processes.forEach(ChildProcess::terminate);
        processes.forEach(process -> process.stop(STOP_WITHIN));
        subnet.close();
    }
}
