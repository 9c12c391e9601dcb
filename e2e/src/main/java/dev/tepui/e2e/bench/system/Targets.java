package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.cluster.LocalCluster;
import dev.tepui.e2e.cluster.LocalClusterOptions;
import dev.tepui.e2e.kafka.KafkaBroker;
import dev.tepui.e2e.pool.JoinedPools;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.MissingToolException;
import dev.tepui.e2e.process.SystemTool;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.Ports;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Starts the benchmark targets. Each server is a separate process with the heap size that its users would give it. Each
 * measurement gets a new server; when nothing is measured, one server of each kind is shared.
 */
public final class Targets implements AutoCloseable {
    public static final String ECHO = "echo";
    static final String ECHO_FRAMES = "frame echo";
    public static final String ONE_MEMBER = "Tepui, one member";
    public static final String THREE_MEMBERS = "Tepui, three members";
    public static final String DYNALITE = "dynalite";

    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration START_WITHIN = Duration.ofSeconds(60);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(20);
    private static final Duration TRAINED_WITHIN = Duration.ofMinutes(5);

    private final ProjectFiles project;
    private final Path work;
    private final boolean shares;
    private final Map<String, Target> shared = new HashMap<>();
    private final Map<ProjectFiles, List<String>> memberOptions = new HashMap<>();
    private String variantList = System.getenv().getOrDefault("VARIANTS", "");
    private int restartablePools;

    private Targets(ProjectFiles project, Path work, boolean shares) {
        this.project = project;
        this.work = work;
        this.shares = shares;
    }

    /**
     * Starts a new target for each call; the caller closes it. {@code work} is an empty directory for data and logs.
     */
    public static Targets each(ProjectFiles project, Path work) {
        return new Targets(project, work, false);
    }

    /**
     * Starts one target of each kind on first use and closes it with this object. Its JVM runs without the optimizing
     * compiler.
     */
    public static Targets shared(ProjectFiles project, Path work) {
        return new Targets(project, work, true);
    }

    /** Closes the shared targets. */
    @Override
    public void close() {
        shared.values().forEach(Target::close);
        shared.clear();
    }

    private Target target(String name, Supplier<Target> start) {
        return shares ? shared.computeIfAbsent(name, unused -> start.get()).nonClosing() : start.get();
    }

    private List<String> jvmOptions() {
        return shares ? List.of("-XX:TieredStopAtLevel=1") : List.of();
    }

    /** Members that are measured start with an AOT cache, as in the image. */
    private List<String> memberOptions() {
        return memberOptions(project);
    }

    private List<String> memberOptions(ProjectFiles checkout) {
        Path directory = work.resolve("aot-" + memberOptions.size());
        return memberOptions.computeIfAbsent(
                checkout, key -> shares ? key.fastStartOptions() : trainAotCache(key, directory));
    }

    /** See {@link Variant#parse}. */
    public Variant variant(String text) {
        return Variant.parse(text, project);
    }

    /** The variants that the environment variable {@code VARIANTS} lists, separated by spaces. */
    public List<Variant> variants() {
        return Stream.of(variantList.split(" +"))
                .filter(text -> !text.isEmpty())
                .map(this::variant)
                .toList();
    }

    /** The first of the {@link #variants}, or this build if there is none. */
    public Variant firstVariant() {
        return variants().stream().findFirst().orElseGet(() -> variant(""));
    }

    public List<Variant> thisBuildAndVariants() {
        return Stream.concat(Stream.of(variant("")), variants().stream()).toList();
    }

    /** Makes the benchmarks that measure a single build measure this one. */
    public void dropVariants() {
        variantList = "";
    }

    /** The bare HTTP server of the storage node, which responds to each POST with the request body. */
    public Target echo() {
        return echo(ECHO, "dev.tepui.storage.api.http.EchoServer");
    }

    /** An echo server for the DAX protocol, which returns each packet as a response. */
    public Target frameEcho() {
        return echo(ECHO_FRAMES, "dev.tepui.storage.feature.dax.server.FrameEchoServer");
    }

    private Target echo(String name, String main) {
        int port = Ports.allocate();
        String classpath = project.storageNodeTestClassPath();
        List<String> arguments = new ArrayList<>(jvmOptions());
        arguments.addAll(project.storageNodeOptions());
        arguments.addAll(List.of("-cp", classpath, main, LOOPBACK, Integer.toString(port)));
        return target(name, () -> server(name, port, log -> ChildProcess.startJava(arguments, Map.of(), work, log)));
    }

    /**
     * A pool of {@code members} storage nodes, bootstrapped and ready, each with fsync and the pod's memory settings.
     */
    public Target tepui(int members) {
        String name = name(members);
        return target(name, () -> pool(name, members, List.of(), Map.of()));
    }

    /** A new pool of one member with one group. The caller closes it. */
    public Target singleMember() {
        return pool(ONE_MEMBER, 1, List.of(), Variant.AS_IN_A_POD);
    }

    /** The directory whose subdirectories are the buckets of {@link #tepui(int)}. */
    public Path objectStore(int members) {
        return work.resolve("tepui-" + members).resolve("objects");
    }

    /** Three members at the given security level, addressed on that level's client port. */
    public Target tepui(SecurityLevel protection) {
        return target(protection.title(), () -> {
            Path directory = work.resolve(protection.name());
            StandalonePool pool = StandalonePool.start(
                    project, directory, 3, memberOptions(), protection.with(Map.of("TEPUI_GROUPS", "1"), directory));
            List<InetSocketAddress> addresses = pool.addresses().stream()
                    .map(address -> new InetSocketAddress(address.getAddress(), protection.port()))
                    .toList();
            return new Target(protection.title(), addresses, pool.processes(), pool.startUp(), pool::close);
        });
    }

    /** A new pool of three members, which is never shared. The caller closes it. */
    public ReplicatedTarget restartableTepui(Variant variant) {
        List<String> options = memberOptions(variant.checkout());
        Path directory = work.resolve("restartable-" + restartablePools++);
        StandalonePool pool = StandalonePool.start(
                variant.checkout(), directory, 3, options, variant.security().with(variant.environment(), directory));
        Target target = new Target(THREE_MEMBERS, pool.addresses(), pool.processes(), pool.startUp(), pool::close);
        return new ReplicatedTarget(target, member -> {
            pool.restart(member, variant.checkout(), options);
            pool.awaitReady(member);
        });
    }

    /** A new pool of three members whose admin API and credentials are accessible. The caller closes it. */
    public StandalonePool sinkPool() {
        Path directory = work.resolve("sinks");
        return StandalonePool.start(
                project, directory, 3, memberOptions(), SecurityLevel.DEFAULT.with(Map.of(), directory));
    }

    /** Like {@link #sinkPool}, with one group and a CPU share for each member, of the {@link #firstVariant}. */
    public ManagedPool managedPool(String name, Map<String, String> settings) {
        return managedPool(name, 3, this::memberOptions, settings);
    }

    /** The same with a group for each cell. */
    public ManagedPool managedCells(String name, int cells) {
        return managedPool(name, 3 * cells, this::memberOptions, Map.of("TEPUI_GROUPS", Integer.toString(cells)));
    }

    /** Returns a new directory for data and logs. */
    public Path newDirectory(String name) throws IOException {
        return Files.createDirectories(work.resolve(name));
    }

    /** A local cluster whose members and operator have the shipped defaults, apart from these settings. */
    public LocalCluster cluster(Map<String, String> operatorSettings) throws IOException {
        return LocalCluster.start(
                LocalClusterOptions.product(newDirectory("cluster"), project, memberOptions(project)),
                Duration.ofSeconds(30),
                operatorSettings);
    }

    /** A pool with a group for each cell. So many members would compile for too long with the optimizing compiler. */
    public ManagedPool cells(int cells) {
        return managedPool(
                "cells-" + cells,
                3 * cells,
                ProjectFiles::fastStartOptions,
                Map.of("TEPUI_GROUPS", Integer.toString(cells)));
    }

    private ManagedPool managedPool(
            String name, int members, Function<ProjectFiles, List<String>> optionsOf, Map<String, String> settings) {
        Variant variant = firstVariant();
        List<String> options = optionsOf.apply(variant.checkout());
        Map<String, String> environment = new HashMap<>(variant.environment());
        environment.putAll(settings);
        Path directory = work.resolve(name);
        StandalonePool pool =
                StandalonePool.prepare(directory, members, variant.security().with(environment, directory));
        try {
            pool.shareCpuEqually();
            pool.start(variant.checkout(), options);
        } catch (RuntimeException e) {
            pool.close();
            throw e;
        }
        return new ManagedPool(pool, variant.checkout(), options);
    }

    /** A new pool of three members on emulated cloud volumes. The caller closes it. */
    public VolumePool poolOnVolumes(Variant variant) throws IOException {
        List<String> options = memberOptions(variant.checkout());
        Path directory = work.resolve("disks-" + restartablePools++);
        PodVolumes volumes = new PodVolumes(directory);
        StandalonePool members =
                StandalonePool.prepare(directory, 3, variant.security().with(variant.environment(), directory));
        VolumePool pool =
                new VolumePool(variant.title(), new ManagedPool(members, variant.checkout(), options), volumes);
        try {
            members.placeData(name -> volumes.of(name).root().resolve("data"));
            members.onStart(volumes::limitMemory);
            members.start(variant.checkout(), options);
        } catch (RuntimeException e) {
            pool.close();
            throw e;
        }
        return pool;
    }

    /** A new PostgreSQL cluster with a table of this size. The caller closes it. */
    public PostgresCluster postgres(long items) throws IOException {
        return PostgresCluster.start(items, work, true);
    }

    /** A new PostgreSQL cluster on the plain disk. The caller closes it. */
    public PostgresCluster plainPostgres() throws IOException {
        return PostgresCluster.start(0, work, false);
    }

    /** A new Kafka broker. The caller closes it. */
    public KafkaBroker kafka() {
        // The broker shares the CPUs with the members and runs only for minutes, so skip the optimizing compiler.
        return KafkaBroker.start(project, work.resolve("kafka"), List.of("-XX:TieredStopAtLevel=1"));
    }

    /** A new etcd cluster of three members. The caller closes it. */
    public ReplicatedTarget etcd(Path binary) throws IOException {
        return EtcdCluster.start(binary, work.resolve("etcd"), 3);
    }

    /**
     * A dynalite server that stores its data in LevelDB, without fsync.
     *
     * @throws MissingToolException if dynalite or Node.js is not installed
     */
    public Target dynalite() {
        Path script = project.root().resolve("storage-node/target/dynalite/node_modules/dynalite/cli.js");
        if (!Files.exists(script)) {
            throw new MissingToolException("dynalite is not installed; run build/install-clients");
        }
        SystemTool.run("node", "--version");
        int port = Ports.allocate();
        List<String> command = List.of(
                "node", script.toString(), "--host=" + LOOPBACK, "--port=" + port, "--path=" + work.resolve(DYNALITE));
        return target(DYNALITE, () -> server(DYNALITE, port, log -> ChildProcess.start(command, Map.of(), work, log)));
    }

    /** A pool whose members serve DAX clients from their caches. The caller closes it. */
    public ManagedPool cachingCells(int cells, int groups) {
        return managedPool(
                "caching-" + cells,
                3 * cells,
                this::memberOptions,
                Map.of(
                        "TEPUI_ACCELERATOR",
                        "true",
                        "TEPUI_CACHE_STALENESS_MILLIS",
                        "1000",
                        "TEPUI_GROUPS",
                        "" + groups));
    }

    /** A Redis server without persistence. The caller closes it. */
    public Target redis() {
        SystemTool.run("redis-server", "--version");
        int port = Ports.allocate();
        List<String> command = List.of("redis-server", "--bind", LOOPBACK, "--port", "" + port, "--save", "");
        return server("Redis", port, log -> ChildProcess.start(command, Map.of(), work, log));
    }

    /** Two joined pools without mTLS, and without added latency between them. The caller closes them. */
    public JoinedPools regions(int members) {
        Path directory = work.resolve("regions");

        Map<String, String> access =
                SecurityLevel.SIGNATURES.with(Map.of(), directory).apply(List.of());
        return JoinedPools.start(project, directory, members, memberOptions(), access);
    }

    /** A pool with the given memory per member; a shared pool keeps a pod's memory settings. */
    public Target tepui(int members, MemberMemory memory) {
        return shares ? tepui(members) : pool(name(members), members, memory.jvmOptions(), memory.environment());
    }

    /** Measures the baseline cost of a vector search; see {@link VectorLoop}. */
    public VectorLoop vectorLoop(List<Long> vectors, Duration measured) throws IOException {
        return VectorLoop.measure(project, work, vectors, measured);
    }

    /** Creates an empty HNSW index in this process. */
    public LuceneHnsw graph() throws IOException {
        return new LuceneHnsw(Files.createTempDirectory(work, "graph"));
    }

    private static String name(int members) {
        return members == 1 ? ONE_MEMBER : THREE_MEMBERS;
    }

    private Target pool(String name, int members, List<String> options, Map<String, String> environment) {
        List<String> all =
                Stream.concat(memberOptions().stream(), options.stream()).toList();
        Path directory = work.resolve("tepui-" + members);
        StandalonePool pool = StandalonePool.start(
                project, directory, members, all, SecurityLevel.DEFAULT.with(environment, directory));
        return new Target(name, pool.addresses(), pool.processes(), pool.startUp(), pool::close);
    }

    /** Measures the baseline of Raft replication on this machine; see {@link RaftBaseline}. */
    public RaftBaseline raftFloor(Duration warmUp, Duration measured) throws IOException {
        return RaftBaseline.measure(project, work, warmUp, measured, jvmOptions());
    }

    /** Starts a server, given the file for its log, and waits until it accepts connections. */
    private Target server(String name, int port, Function<Path, ChildProcess> start) {
        InetSocketAddress address = new InetSocketAddress(LOOPBACK, port);
        Path log = work.resolve(name.replaceAll("\\W+", "-") + ".log");
        long started = System.nanoTime();
        ChildProcess process = start.apply(log);
        try {
            process.awaitUntil(name + " accepts connections; see " + log, () -> accepts(address), START_WITHIN);
        } catch (RuntimeException e) {
            process.kill();
            throw e;
        }
        return new Target(name, List.of(address), List.of(process), since(started), () -> process.stop(STOP_WITHIN));
    }

    private static boolean accepts(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, 1_000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static Duration since(long started) {
        return Duration.ofNanos(System.nanoTime() - started);
    }

    /**
     * Creates the AOT cache of the storage node, as the build of its image does. Runs the training for about a minute
     * and returns the JVM options that use its cache.
     */
    private static List<String> trainAotCache(ProjectFiles project, Path work) {
        try {
            Files.createDirectories(work);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Path cache = work.resolve("storage-node.aot");
        Path log = work.resolve("training.log");
        List<String> arguments = new ArrayList<>(project.storageNodeOptions());
        arguments.addAll(List.of(
                "@" + project.root().resolve("storage-node/training.options"),
                "-XX:AOTCacheOutput=" + cache,
                "-cp",
                project.storageNodeClassPath(),
                "dev.tepui.storage.node.training.TrainingRun",
                work.resolve("training").toString()));
        ChildProcess training = ChildProcess.startJava(arguments, project.storageNodeEnvironment(), work, log);
        if (!training.awaitExit(TRAINED_WITHIN) || training.exitCode() != 0) {
            training.kill();
            throw new IllegalStateException("the training run for the AOT cache failed; see " + log);
        }
        // A cache that cannot be used fails the start, instead of distorting the results.
        return List.of("-XX:AOTCache=" + cache, "-XX:AOTMode=on");
    }
}
