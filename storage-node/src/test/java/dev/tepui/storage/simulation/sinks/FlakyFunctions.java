package dev.tepui.storage.simulation.sinks;

import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.background.sink.destination.Destination;
import dev.tepui.storage.background.sink.destination.SendOutcome;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.simulation.sinks.SinkWorld.Happened;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Simulates the functions of all sinks. A handler processes records in order. It fails at a poison record, and at
 * random throws, reports a failed record, times out after its work, or has no instance.
 */
final class FlakyFunctions implements Destination.Factory {
    private static final SendOutcome.Failed THROWN = new SendOutcome.FunctionError("thrown");

    /** One call of a handler. */
    record Invocation(List<Change> changes) {}

    private record Partition(Leadership delivery, int hash) {}

    double failing = 0.3;
    boolean isConnected = true;
    int openDestinations;

    /** The number of batches that shared a partition key with another batch of their delivery. */
    int overlaps;

    /** The highest number of concurrent batches of one delivery. */
    int concurrencyMax;

    private final VirtualTime time;
    private final RandomGenerator random;
    private final Map<String, List<Invocation>> invocations = new HashMap<>();
    private final Map<String, List<Happened>> processed = new HashMap<>();
    private final Set<Partition> busy = new HashSet<>();
    private final Map<Leadership, Integer> running = new HashMap<>();

    FlakyFunctions(VirtualTime time, RandomGenerator random) {
        this.time = time;
        this.random = random;
    }

    static boolean isPoison(Change change) {
        return change.newItem() != null
                && ItemCodec.decode(change.newItem().array()).attributes().containsKey("poison");
    }

    List<Invocation> invocations(String sink) {
        return invocations.computeIfAbsent(sink, absent -> new ArrayList<>());
    }

    /** Returns the records that a sink's handler has processed, in order and possibly with duplicates. */
    List<Happened> processed(String sink) {
        return processed.computeIfAbsent(sink, absent -> new ArrayList<>());
    }

    @Override
    public Destination open(Table table, TableSink sink) {
        openDestinations++;
        return new Destination() {
            @Override
            public CompletionStage<SendOutcome> send(Leadership from, List<Change> changes) {
                return queue(sink.sink(), from, changes);
            }

            @Override
            public void close() {
                openDestinations--;
            }
        };
    }

    private CompletionStage<SendOutcome> queue(StreamSink sink, Leadership from, List<Change> changes) {
        Set<Partition> partitions = changes.stream()
                .map(change -> new Partition(from, change.hash()))
                .collect(Collectors.toSet());
        overlaps += partitions.stream().anyMatch(busy::contains) ? 1 : 0;
        busy.addAll(partitions);
        concurrencyMax = Math.max(concurrencyMax, running.merge(from, 1, Integer::sum));
        CompletableFuture<SendOutcome> outcome = new CompletableFuture<>();
        time.schedule(() -> invoke(sink, from, changes, outcome), 1 + random.nextInt(20));
        return outcome.whenComplete((result, failure) -> {
            busy.removeAll(partitions);
            running.merge(from, -1, Integer::sum);
        });
    }

    private void invoke(
            StreamSink sink, Leadership from, List<Change> changes, CompletableFuture<SendOutcome> outcome) {
        int fault = random.nextDouble() < failing ? random.nextInt(4) : -1;
        if (!isConnected || !from.isHeld() || fault == 0) {
            outcome.complete(new SendOutcome.Waiting("no instance"));
            return;
        }
        invocations(sink.name()).add(new Invocation(changes));
        int end = fault == 1 || fault == 2 ? random.nextInt(changes.size()) : changes.size();
        List<Change> done = changes.stream()
                .limit(end)
                .takeWhile(change -> !isPoison(change))
                .toList();
        done.forEach(change -> processed(sink.name()).add(new Happened(from.group(), change)));
        if (fault == 3) {
            time.schedule(() -> outcome.complete(new SendOutcome.FunctionError("timed out")), 1_000);
        } else if (done.size() == changes.size()) {
            outcome.complete(new SendOutcome.Accepted());
        } else {
            boolean reports = sink.retryPolicy().reportsItemFailures() && fault != 1;
            outcome.complete(reports ? new SendOutcome.FailedAt(done.size(), THROWN) : THROWN);
        }
    }
}
