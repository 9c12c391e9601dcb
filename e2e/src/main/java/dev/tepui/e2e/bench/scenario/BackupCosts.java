package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;

/**
 * Benchmarks the duration of a table's backup and restore, compared with writing the same items, and the effect of a
 * backup on concurrent reads.
 */
public final class BackupCosts {
    private static final int CONNECTIONS = 16;

    /** The fraction of the highest closed-loop throughput. */
    private static final double STEADY = 0.3;

    private static final int ITEM_BYTES = 200;
    private static final String NOT_YET = "ContinuousBackupsUnavailableException";
    private static final Duration PATIENCE = Duration.ofHours(1);
    private static final IdleThreshold SETTLED = new IdleThreshold(0.1, Duration.ofSeconds(2), Duration.ofMinutes(5));
    private static final Pattern BACKUP_ARN = Pattern.compile("\"BackupArn\":\"([^\"]+)\"");

    private final Size size;
    private final MarkdownTable speeds = new MarkdownTable(
            "items of 200 bytes", "operation", "seconds", "MB/s", "CPU µs/item", "speed ÷ writing", "target");
    private final MarkdownTable reads =
            new MarkdownTable("items in the table", "GetItem strong", "requests/s", "p50 ms", "p99 ms");

    public BackupCosts(Size size) {
        this.size = size;
    }

    /** The results as Markdown. */
    public String run(Target pool) throws IOException {
        try (pool) {
            for (long items : size.items()) {
                measure(pool, Dataset.orders(items).named("orders-" + items));
            }
        }
        return speeds.toString() + reads;
    }

    /** A long-running step. */
    interface Step {
        void run() throws IOException;
    }

    private void measure(Target pool, Dataset data) throws IOException {
        DatasetLoader loading = new DatasetLoader(pool);
        loading.create(data);
        double writing = time(pool, data, "BatchWriteItem", 0, () -> loading.fill(data, 0));
        SETTLED.await(pool);
        String[] arn = new String[1];
        time(pool, data, "backup", writing, () -> arn[0] = backUp(pool, data));
        time(pool, data, "restore", writing, () -> restore(pool, data, arn[0]));
        read(pool, data);
    }

    private double time(Target pool, Dataset data, String what, double writing, Step step) throws IOException {
        Duration cpuBefore = pool.usage().cpu();
        long began = System.nanoTime();
        step.run();
        double seconds = (System.nanoTime() - began) / 1e9;
        Duration cpu = pool.usage().cpu().minus(cpuBefore);
        speeds.add(
                "%,d | %s | %.1f | %.1f | %.1f | %s | %s",
                data.items(),
                what,
                seconds,
                data.items() * ITEM_BYTES / 1e6 / seconds,
                cpu.toNanos() / 1e3 / data.items(),
                writing == 0 ? "" : String.format(Locale.ROOT, "%.1f", writing / seconds),
                what.equals("restore") ? "≥ 3" : "");
        return seconds;
    }

    /** Creates a backup, waits until it is available, and returns its ARN. */
    static String backUp(Target pool, Dataset data) throws IOException {
        String arn = begin(pool, data);
        SingleRequest.awaitResponse(pool.address(), describe(arn), BackupCosts::isAvailable, PATIENCE);
        return arn;
    }

    private static String begin(Target pool, Dataset data) throws IOException {
        Workload create = Workload.forOperation(
                "CreateBackup", n -> "{\"TableName\":\"" + data.table() + "\",\"BackupName\":\"measured\"}");
        Matcher arn = BACKUP_ARN.matcher(SingleRequest.sendWhile(pool.address(), create.request(0), NOT_YET));
        if (!arn.find()) {
            throw new IOException("the CreateBackup response has no ARN");
        }
        return arn.group(1);
    }

    private static Workload describe(String arn) {
        return Workload.forOperation("DescribeBackup", n -> "{\"BackupArn\":\"" + arn + "\"}");
    }

    private static boolean isAvailable(String response) {
        return response.contains("\"AVAILABLE\"");
    }

    /** Restores a backup into a new table, waits until that has all items, and returns it. */
    static Dataset restore(Target pool, Dataset data, String arn) throws IOException {
        Dataset restored = data.named("restored-" + data.items());
        Workload restore = Workload.forOperation(
                "RestoreTableFromBackup",
                n -> "{\"TargetTableName\":\"" + restored.table() + "\",\"BackupArn\":\"" + arn + "\"}");
        SingleRequest.send(pool.address(), restore.request(0));
        SingleRequest.awaitResponse(
                pool.address(),
                restored.describeTable(),
                response -> response.contains("\"TableStatus\":\"ACTIVE\"")
                        && response.contains("\"ItemCount\":" + data.items()),
                PATIENCE);
        return restored;
    }

    /** Measures reads at a steady rate, first without a backup and then for the duration of one. */
    private void read(Target pool, Dataset data) throws IOException {
        Workload get = Workload.getStrong(data);
        LoadGenerator generator = size.warmUp().warm(pool, get, CONNECTIONS);
        double rate = STEADY
                * generator.run(Load.closed(CONNECTIONS, size.measured())).perSecond();
        addReads(
                data,
                "no backup",
                rate,
                generator.run(Load.paced(CONNECTIONS, size.measured(), rate)).latencies());
        Histogram during = new Histogram(3);
        String arn = begin(pool, data);
        do {
            during.add(generator
                    .run(Load.paced(CONNECTIONS, size.measured(), rate))
                    .latencies());
        } while (!isAvailable(SingleRequest.send(pool.address(), describe(arn).request(0))));
        addReads(data, "during a backup", rate, during);
    }

    private void addReads(Dataset data, String when, double rate, Histogram micros) {
        reads.add(
                "%,d | %s | %,.0f | %.2f | %.2f",
                data.items(), when, rate, micros.getValueAtPercentile(50) / 1e3, micros.getValueAtPercentile(99) / 1e3);
    }

    /** Enables point-in-time recovery for a table. */
    static void enableRecovery(Target target, String table) throws IOException {
        Workload enable = Workload.forOperation(
                "UpdateContinuousBackups",
                n -> "{\"TableName\":\"" + table + "\",\"PointInTimeRecoverySpecification\":{"
                        + "\"PointInTimeRecoveryEnabled\":true}}");
        // A newly bootstrapped pool does not know yet that all members support the feature.
        SingleRequest.sendWhile(target.address(), enable.request(0), NOT_YET);
    }
}
