package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.bench.load.SingleRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Partition keys, ordered so that adjacent keys (including the last and the first) belong to different replication
 * groups.
 *
 * @param keys the keys, the same number from each group
 * @param groups the number of groups, at least three
 */
public record Partitions(List<String> keys, int groups) {
    /** Enough for a few keys in each of a pool's twelve groups. */
    private static final int TRIED = 96;

    /** The number of writes per key; it exceeds a group's background activity. */
    private static final int WRITES = 12;

    private static final int ADMIN_PORT = 8020;
    private static final Pattern APPLIED =
            Pattern.compile("^tepui_raft_applied_index\\{group=\"([^\"]+)\",?} ([0-9.E]+)$", Pattern.MULTILINE);
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Duration SEEN_WITHIN = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(5);

    /** The minimum that guarantees that a transaction on three adjacent keys spans three groups. */
    private static final int GROUPS_MIN = 3;

    /** Partitions whose groups are not known yet: each counts as a group of its own. */
    public static Partitions unrelated() {
        List<String> keys = tried();
        return new Partitions(keys, keys.size());
    }

    private static List<String> tried() {
        return IntStream.range(0, TRIED).mapToObj(i -> "partition-" + i).toList();
    }

    /**
     * Determines each partition's group by writing to it and checking which Raft log grows, because key placement is
     * internal to the pool.
     *
     * @param put builds a request that writes an item to the partition with the given number
     */
    public static Partitions ofPool(Target pool, LongFunction<byte[]> put) throws IOException {
        List<String> tried = tried();
        Map<String, List<String>> byGroup = new TreeMap<>();
        for (int i = 0; i < tried.size(); i++) {
            Map<String, Double> before = applied(pool);
            for (int n = 0; n < WRITES; n++) {
                SingleRequest.send(pool.address(), put.apply(i));
            }
            byGroup.computeIfAbsent(grown(pool, before), group -> new ArrayList<>())
                    .add(tried.get(i));
        }
        return interleaved(List.copyOf(byGroup.values()));
    }

    private static Partitions interleaved(List<List<String>> byGroup) {
        if (byGroup.size() < GROUPS_MIN) {
            throw new IllegalStateException("the benchmark needs three groups, but the pool has " + byGroup.size());
        }
        int each = byGroup.stream().mapToInt(List::size).min().orElseThrow();
        List<String> keys = IntStream.range(0, each)
                .boxed()
                .flatMap(i -> byGroup.stream().map(group -> group.get(i)))
                .toList();
        return new Partitions(keys, byGroup.size());
    }

    /** Returns a partition whose group contains none of the partitions in {@link #others}. */
    public String first() {
        return keys.getFirst();
    }

    /** Returns the partitions outside the group of {@link #first}. */
    public Partitions others() {
        List<String> others = IntStream.range(0, keys.size())
                .filter(i -> i % groups != 0)
                .mapToObj(keys::get)
                .toList();
        return new Partitions(others, groups - 1);
    }

    /** The partition of the n-th request. */
    public String of(long n) {
        return keys.get((int) (n % keys.size()));
    }

    /** Returns the number of complete rounds over all partitions before the n-th request. */
    public long round(long n) {
        return n / keys.size();
    }

    /** Returns the group whose log has grown by at least the number of writes. */
    private static String grown(Target pool, Map<String, Double> before) throws IOException {
        long deadline = System.nanoTime() + SEEN_WITHIN.toNanos();
        while (System.nanoTime() < deadline) {
            Map<String, Double> now = applied(pool);
            Optional<String> group = now.keySet().stream()
                    .filter(each -> now.get(each) - before.getOrDefault(each, 0.0) >= WRITES)
                    .findFirst();
            if (group.isPresent()) {
                return group.get();
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw new IOException("no Raft log of " + pool.name() + " grew by " + WRITES + " writes");
    }

    private static Map<String, Double> applied(Target pool) throws IOException {
        URI metrics = URI.create("http://" + pool.address().getHostString() + ":" + ADMIN_PORT + "/metrics");
        try {
            String text = HTTP.send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
            return APPLIED.matcher(text)
                    .results()
                    .collect(Collectors.toMap(
                            found -> found.group(1),
                            found -> Double.valueOf(found.group(2)),
                            Double::max,
                            HashMap::new));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
