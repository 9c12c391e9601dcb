package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.process.CloudVolume;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.e2e.process.MissingPrerequisiteException;
import dev.tepui.e2e.process.MissingToolException;
import dev.tepui.e2e.process.SystemTool;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.Ports;
import dev.tepui.testing.SearchPath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A PostgreSQL primary with two standbys on the loopback interface. A commit waits for the primary's sync and for that
 * of either standby, which is the durability of three members. Each server can have {@link PodVolumes}.
 */
public final class PostgresCluster implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Pattern RATE = Pattern.compile("^tps = ([0-9.]+)", Pattern.MULTILINE);
    private static final String SETTINGS = """
            listen_addresses = '127.0.0.1'
            unix_socket_directories = ''
            max_connections = 150
            shared_buffers = 256MB
            max_wal_size = 2GB
            wal_keep_size = 1GB
            synchronous_standby_names = 'ANY 1 (*)'
            """;

    /** The server does not run as root. A change of the user clears the parent death signal. */
    private static final List<String> AS_OWNER = "root".equals(System.getProperty("user.name"))
            ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "--pdeathsig=KILL")
            : List.of();

    private final Path binaries;
    private final Path directory;
    /** Null if the servers use the plain disk. */
    private final PodVolumes volumes;

    private final int port = Ports.allocate();
    private final List<ChildProcess> processes = new ArrayList<>();

    private PostgresCluster(Path binaries, boolean hasVolumes) throws IOException {
        this.binaries = binaries;
        // The benchmark's own directory is closed to the server's user.
        directory = Files.createTempDirectory("tepui-postgres");
        volumes = hasVolumes ? new PodVolumes(directory) : null;
        transferToOwner(directory);
    }

    private static Path transferToOwner(Path directory) {
        if (!AS_OWNER.isEmpty()) {
            SystemTool.run("chown", "65534", directory.toString());
        }
        return directory;
    }

    private Path dataOf(String server) {
        return volumes == null
                ? directory.resolve(server)
                : transferToOwner(volumes.of(server).root()).resolve("data");
    }

    /**
     * Returns the directory of the programs.
     *
     * @throws MissingToolException if they are not installed
     */
    public static Path binaries() {
        File[] releases = Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]);
        return Stream.concat(
                        SearchPath.directories(),
                        Stream.of(releases)
                                .sorted(Comparator.reverseOrder())
                                .map(release -> release.toPath().resolve("bin")))
                .filter(programs ->
                        Stream.of("initdb", "pgbench").map(programs::resolve).allMatch(Files::isExecutable))
                .findFirst()
                .orElseThrow(() -> new MissingToolException(
                        "PostgreSQL is not installed; run build/install-clients --nightly, or put"
                                + " its server programs on the PATH"));
    }

    /** Starts a cluster whose table {@code items} has the keys 1 to {@code items}, with rows of about 1 KiB. */
    static PostgresCluster start(long items, Path logs, boolean hasVolumes) throws IOException {
        PostgresCluster cluster = new PostgresCluster(binaries(), hasVolumes);
        try {
            cluster.bootstrap(items, logs);
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void bootstrap(long items, Path logs) throws IOException {
        Path primary = dataOf("primary");
        run("", "initdb", "--no-sync", "--no-locale", "--auth=trust", "--username=postgres", primary.toString());
        Files.writeString(primary.resolve("postgresql.conf"), SETTINGS, StandardOpenOption.APPEND);
        startServer("primary", port, logs);
        sql("""
                SET synchronous_commit = local;
                CREATE TABLE items AS SELECT id, 0::bigint AS requests, repeat(md5(id::text), 31) AS payload
                    FROM generate_series(1, %d) AS id;
                ALTER TABLE items ADD PRIMARY KEY (id);
                VACUUM ANALYZE items;""".formatted(items));
        for (String name : List.of("standby-1", "standby-2")) {
            run("", "pg_basebackup", "--dbname=" + url(port), "--checkpoint=fast", "-R", "--pgdata=" + dataOf(name));
            if (volumes != null) {
                // The page cache of the copy is outside the server's memory limit.
                volumes.of(name).remount();
            }
            startServer(name, Ports.allocate(), logs);
        }
        processes.getFirst().awaitUntil("both standbys replicate", this::hasBothStandbys, PATIENCE);
        settle();
    }

    private boolean hasBothStandbys() {
        return sql("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'")
                .equals("2");
    }

    private void startServer(String name, int serverPort, Path logs) {
        Path log = logs.resolve("postgres-" + name + ".log");
        List<String> command = command("postgres", "-D", dataOf(name).toString(), "--port=" + serverPort);
        ChildProcess server = ChildProcess.start(command, Map.of(), directory, log);
        if (volumes != null) {
            volumes.limitMemory(server);
        }
        processes.add(server);
        server.awaitUntil("PostgreSQL is ready; see " + log, () -> isReady(serverPort), PATIENCE);
    }

    private boolean isReady(int serverPort) {
        try {
            run("", "pg_isready", "--dbname=" + url(serverPort));
            return true;
        } catch (MissingPrerequisiteException starting) {
            return false;
        }
    }

    public PodVolumes volumes() {
        return volumes;
    }

    public String version() {
        return sql("SHOW server_version").split(" ")[0];
    }

    /** Runs a pgbench script with prepared statements for at least a second, and returns its rate per second. */
    public double measure(String script, Load load) throws IOException {
        String report = run(
                script,
                "pgbench",
                "--no-vacuum",
                "--protocol=prepared",
                "--file=-",
                "--client=" + load.connections(),
                "--time=" + Math.max(1, load.duration().toSeconds()),
                url(port));
        Matcher rate = RATE.matcher(report);
        if (!rate.find() || !hasBothStandbys()) {
            throw new IOException("pgbench reported no rate, or a standby was lost: " + report);
        }
        return Double.parseDouble(rate.group(1));
    }

    /** Like {@link VolumePool#settle}, and waits until the standbys have applied all commits. */
    public void settle() throws IOException {
        limit(CloudVolume.Limits.NONE);
        String behind = "SELECT count(*) FROM pg_stat_replication WHERE replay_lsn < '"
                + sql("SELECT pg_current_wal_flush_lsn()") + "'";
        processes
                .getFirst()
                .awaitUntil("the standbys have caught up", () -> sql(behind).equals("0"), PATIENCE);
        limit(CloudVolume.Limits.GP3);
    }

    private void limit(CloudVolume.Limits limits) {
        if (volumes != null) {
            volumes.limit(limits);
        }
    }

    /** A directory that the servers can read. */
    public Path directory() {
        return directory;
    }

    /** Saves a table for {@link #restore}. */
    public void dump(String table) {
        run("", "pg_dump", "--format=custom", "--compress=1", "--table=" + table, "--file=dump", url(port));
    }

    /** Restores the table of the last {@link #dump} with its primary key. */
    public void restore(boolean withIndexes) throws IOException {
        Files.write(
                directory.resolve("contents"),
                run("", "pg_restore", "--list", "dump")
                        .lines()
                        .filter(line -> withIndexes || !line.contains(" INDEX "))
                        .toList());
        run("", "pg_restore", "--use-list=contents", "--exit-on-error", "--dbname=" + url(port), "dump");
    }

    /** Copies a table into another over a connection, as the first copy of logical replication does. */
    public void copy(String from, String to) {
        sql("COPY %s TO PROGRAM '%s -X \"%s\" --command=\"COPY %s FROM STDIN\"'"
                .formatted(from, binaries.resolve("psql"), url(port), to));
    }

    /** Runs statements, and returns their output. */
    public String sql(String statements) {
        return run(statements, "psql", "-XAtq", "--set=ON_ERROR_STOP=1", url(port))
                .strip();
    }

    private static String url(int port) {
        return "postgresql://postgres@127.0.0.1:" + port + "/postgres?sslmode=disable&gssencmode=disable";
    }

    private String run(String input, String program, String... arguments) {
        return SystemTool.runWithInput(input, command(program, arguments).toArray(String[]::new));
    }

    private List<String> command(String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of("env", "--chdir=" + directory, "HOME=" + directory));
        command.addAll(AS_OWNER);
        command.add(binaries.resolve(program).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    @Override
    public void close() throws IOException {
        if (volumes == null) {
            processes.reversed().forEach(server -> server.stop(PATIENCE));
        } else {
            volumes.close();
        }
        DirectoryTree.delete(directory);
    }
}
