package dev.tepui.e2e.pool;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Two standalone pools that are configured as peer regions. All traffic between them passes through
 * {@link SimulatedLink}s, which can add latency or be partitioned.
 */
public final class JoinedPools implements AutoCloseable {
    /** The regions, in the order of their pools. */
    public static final List<String> REGIONS = List.of("us-east-1", "eu-west-1");

    private static final int PORT = 8030;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ProjectFiles project;
    private final Path directory;
    private final List<String> jvmOptions;

    /** The link to each region. */
    private final Map<String, SimulatedLink> links = new TreeMap<>();

    private final Map<String, StandalonePool> pools = new TreeMap<>();

    private JoinedPools(ProjectFiles project, Path directory, List<String> jvmOptions) {
        this.project = project;
        this.directory = directory;
        this.jvmOptions = jvmOptions;
    }

    /**
     * Starts both pools and waits until every member is ready, like {@link StandalonePool#start}.
     *
     * @param members the number of members per pool, one or three
     */
    public static JoinedPools start(ProjectFiles project, Path directory, int members, List<String> jvmOptions) {
        return start(project, directory, members, jvmOptions, Map.of());
    }

    /** The same with more environment variables for every member. */
    public static JoinedPools start(
            ProjectFiles project,
            Path directory,
            int members,
            List<String> jvmOptions,
            Map<String, String> environment) {
        JoinedPools joined = new JoinedPools(project, directory, jvmOptions);
        try {
            joined.startPools(members, environment);
            return joined;
        } catch (RuntimeException e) {
            joined.close();
            throw e;
        }
    }

    private void startPools(int members, Map<String, String> environment) {
        REGIONS.forEach(region -> links.put(region, new SimulatedLink()));
        prepare();
        List<CompletableFuture<StandalonePool>> starting = new ArrayList<>();
        for (String region : REGIONS) {
            Map<String, String> settings = new TreeMap<>(environment);
            settings.put("TEPUI_REGION", region);
            settings.put("TEPUI_REGIONS_DIR", files(region).toString());
            starting.add(CompletableFuture.supplyAsync(() -> StandalonePool.start(
                    project, directory.resolve(region), members, jvmOptions, addresses -> settings)));
        }
        RuntimeException failure = null;
        for (int i = 0; i < REGIONS.size(); i++) {
            try {
                pools.put(REGIONS.get(i), starting.get(i).join());
            } catch (CompletionException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        pools.forEach((region, pool) -> links.get(region)
                .setTargets(pool.addresses().stream()
                        .map(member -> new InetSocketAddress(member.getAddress(), PORT))
                        .toList()));
    }

    /** Writes the certificates and the peer list, which is the same in every region. */
    private void prepare() {
        ObjectNode list = JSON.createObjectNode();
        ArrayNode peers = list.putArray("peers");
        try {
            for (String region : REGIONS) {
                SelfSignedCertificate.createIn(files(region), List.of("dns:" + region + ".regions.tepui.dev"));
                InetSocketAddress way = links.get(region).address();
                peers.addObject()
                        .put("region", region)
                        .put("endpoint", way.getHostString() + ":" + way.getPort())
                        .put("ca", Files.readString(files(region).resolve("ca.crt")));
            }
            for (String region : REGIONS) {
                Files.writeString(files(region).resolve("peers.json"), list.toString());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path files(String region) {
        return directory.resolve("regions").resolve(region).toAbsolutePath();
    }

    /** The pool of a region. */
    public StandalonePool pool(String region) {
        return pools.get(region);
    }

    /** Kills a member (SIGKILL) and restarts it on its data. Does not wait until it is ready. */
    public void killMember(String region, int index) {
        ChildProcess member = pools.get(region).processes().get(index);
        member.kill();
        pools.get(region).restart(index, project, jvmOptions);
    }

    /** Sets the one-way latency between the regions. */
    public void setLatency(Duration oneWay) {
        links.values().forEach(line -> line.setLatency(oneWay));
    }

    /** Partitions the regions from each other until {@link #heal}. */
    public void partition() {
        links.values().forEach(SimulatedLink::cut);
    }

    /** Undoes {@link #partition}. */
    public void heal() {
        links.values().forEach(SimulatedLink::heal);
    }

    @Override
    public void close() {
        pools.values().forEach(StandalonePool::close);
        links.values().forEach(SimulatedLink::close);
    }
}
