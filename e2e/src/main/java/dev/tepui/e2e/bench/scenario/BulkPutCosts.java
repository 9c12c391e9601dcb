package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** Benchmarks a bulk put against writing the same items with BatchWriteItem, on one and on three members. */
public final class BulkPutCosts {
    private static final String BUCKET = "bulk";
    private static final int FILES = 10;
    private static final Duration PATIENCE = Duration.ofHours(1);
    private static final IdleThreshold SETTLED = new IdleThreshold(0.5, Duration.ofMillis(400), Duration.ofMinutes(2));
    private static final Pattern ARN = Pattern.compile("\"BulkOperationArn\":\"[^\"]+\"");

    /** A long-running step. */
    private interface Step {
        void run() throws IOException;
    }

    /** The duration of a step, and the CPU time of the members. */
    private record Cost(double seconds, Duration cpu) {}

    private final Targets targets;
    private final Size size;
    private final List<String> lines = new ArrayList<>();

    public BulkPutCosts(Targets targets, Size size) {
        this.targets = targets;
        this.size = size;
    }

    /** The results as Markdown. Each size is a round on the same pool, so the first one includes JIT compilation. */
    public String run() throws IOException {
        for (int members : List.of(1, 3)) {
            try (Target pool = targets.tepui(members)) {
                for (long items : size.items()) {
                    measure(pool, targets.objectStore(members).resolve(BUCKET), Dataset.orders(items));
                }
            }
        }
        return "| system | items of 200 bytes | operation | items/s | CPU µs/item | ÷ BatchWriteItem | target |\n"
                + "|---|---:|---|---:|---:|---:|---|\n" + String.join("\n", lines) + "\n";
    }

    private void measure(Target pool, Path bucket, Dataset items) throws IOException {
        Dataset batched = items.named("batched-" + items.items());
        Dataset bulk = items.named("bulk-" + items.items());
        DatasetLoader loader = new DatasetLoader(pool);
        loader.create(batched);
        loader.create(bulk);
        writeInput(Files.createDirectories(bucket.resolve(bulk.table())), bulk);
        Cost batches = time(pool, () -> loader.fill(batched, 0));
        add(pool, items, "BatchWriteItem", batches, batches);
        add(
                pool,
                items,
                "bulk put",
                time(pool, () -> put(pool, BUCKET, bulk.table(), bulk.table(), bulk.items())),
                batches);
    }

    /** Writes gzip-compressed DynamoDB JSON, as an export does. */
    private static void writeInput(Path folder, Dataset data) throws IOException {
        long perFile = data.items() / FILES;
        for (int file = 0; file < FILES; file++) {
            try (Writer out = new OutputStreamWriter(
                    new GZIPOutputStream(Files.newOutputStream(folder.resolve(file + ".json.gz"))),
                    StandardCharsets.UTF_8)) {
                for (long item = file * perFile; item < (file + 1) * perFile; item++) {
                    out.write("{\"Item\":" + data.item(data.key(item)) + "}\n");
                }
            }
        }
    }

    /** Puts the items of a folder into a table. */
    static void put(Target pool, String bucket, String folder, String table, long items) throws IOException {
        Workload start = Workload.forOperation("StartBulkPutItems", n -> """
                {"TableName": "%1$s", "ClientToken": "%1$s",
                 "InputS3Configuration": {"S3Bucket": "%2$s", "S3KeyPrefix": "%3$s/",
                   "InputFormat": "DYNAMODB_JSON", "InputCompressionType": "GZIP"},
                 "OutputS3Configuration": {"S3Bucket": "%2$s",
                   "OutputType": ["ERROR"]}}""".formatted(table, bucket, folder));
        // A newly bootstrapped pool does not know yet that all members support the feature.
        Matcher arn = ARN.matcher(SingleRequest.sendWhile(pool.address(), start.request(0), "have been upgraded"));
        if (!arn.find()) {
            throw new IOException("the StartBulkPutItems response has no ARN");
        }
        Workload describe = Workload.forOperation("DescribeBulkOperation", n -> "{" + arn.group() + "}");
        SingleRequest.awaitResponse(pool.address(), describe, response -> response.contains("\"EndTime\""), PATIENCE);
        String ended = SingleRequest.send(pool.address(), describe.request(0));
        if (!ended.contains("\"COMPLETED\"") || !ended.contains("\"ProcessedItemCount\":" + items + ",")) {
            throw new IOException("the bulk put has not written all items: " + ended);
        }
    }

    private static Cost time(Target pool, Step step) throws IOException {
        SETTLED.await(pool);
        Duration cpuBefore = pool.usage().cpu();
        long began = System.nanoTime();
        step.run();
        return new Cost((System.nanoTime() - began) / 1e9, pool.usage().cpu().minus(cpuBefore));
    }

    private void add(Target pool, Dataset data, String operation, Cost cost, Cost batches) {
        String line = String.format(
                Locale.ROOT,
                "| %s | %,d | %s | %,.0f | %.1f | %.1f | %s |",
                pool.name(),
                data.items(),
                operation,
                data.items() / cost.seconds(),
                cost.cpu().toNanos() / 1e3 / data.items(),
                batches.seconds() / cost.seconds(),
                cost == batches ? "" : "≥ 3");
        System.err.println(line);
        lines.add(line);
    }
}
