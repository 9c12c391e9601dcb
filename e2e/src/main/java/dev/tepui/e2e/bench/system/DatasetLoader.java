package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.RandomItems;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Loads a dataset into a benchmark target. */
public final class DatasetLoader {
    private static final int CONNECTIONS = 16;
    private static final Duration PATIENCE = Duration.ofHours(1);
    private static final Pattern ITEM_COUNT = Pattern.compile("\"ItemCount\":(\\d+)");

    private final Target target;
    private final UnaryOperator<Workload> client;

    public DatasetLoader(Target target) {
        this(target, UnaryOperator.identity());
    }

    /** {@code client} adapts requests to the form that the target requires. */
    public DatasetLoader(Target target, UnaryOperator<Workload> client) {
        this.target = target;
        this.client = client;
    }

    /** Creates the table and waits until it is active. */
    public void create(Dataset data) throws IOException {
        SingleRequest.send(target.address(), client.apply(data.createTable()).request(0));
        SingleRequest.awaitResponse(
                target.address(),
                client.apply(data.describeTable()),
                response -> response.contains("\"TableStatus\":\"ACTIVE\""));
    }

    /** Writes the items starting at {@code first}, and waits until the table's item count includes them all. */
    public void fill(Dataset data, long first) throws IOException {
        fill(data, data.load(), first);
    }

    /** Like {@link #fill(Dataset, long)}, with all of these items. */
    public void fill(RandomItems items) throws IOException {
        fill(items.keys(), items.load(), 0);
    }

    private void fill(Dataset data, Workload writes, long first) throws IOException {
        long batches = (data.items() - first) / Dataset.BATCH;
        new LoadGenerator(target.address(), client.apply(writes), first / Dataset.BATCH)
                .retryingThrottled()
                .run(Load.of(batches, CONNECTIONS, PATIENCE));
        awaitItems(data);
    }

    /** Waits until the table's item count is that of the dataset. */
    public void awaitItems(Dataset data) throws IOException {
        SingleRequest.awaitResponse(
                target.address(), client.apply(data.describeTable()), response -> itemCount(response) == data.items());
    }

    /** Returns the item count that the table reports now. */
    public long countItems(Dataset data) throws IOException {
        byte[] describe = client.apply(data.describeTable()).request(0);
        long count = itemCount(SingleRequest.send(target.address(), describe));
        if (count < 0) {
            throw new IOException("the description of " + data.table() + " has no item count");
        }
        return count;
    }

    private static long itemCount(String description) {
        Matcher count = ITEM_COUNT.matcher(description);
        return count.find() ? Long.parseLong(count.group(1)) : -1;
    }
}
