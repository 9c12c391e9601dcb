package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.background.delivery.NotDeliveredException;
import dev.tepui.storage.background.delivery.SinkObserver;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends a table's changes to one of its sinks. Each partition key is in one batch at a time, and its next batch is sent
 * only after the destination has accepted that one, which preserves the order of each item's changes. Failed batches
 * are retried.
 */
final class SinkConsumer implements ChangeConsumer {
    /** In JSON, this is about the size of Lambda's largest payload. */
    private static final int LARGE_BATCH_BYTES = 4 << 20;

    /** Only Lambda events can have more changes. */
    private static final int SMALL_BATCH_SIZE_MAX = 1_000;

    private final SinkConsumers sinks;
    private final Table table;
    private final TableSink tableSink;
    private final StreamSink sink;
    private final String capture;
    private final Map<Leadership, Lanes> deliveries = new ConcurrentHashMap<>();

    SinkConsumer(SinkConsumers sinks, Table table, TableSink sink) {
        this.sinks = sinks;
        this.table = table;
        this.tableSink = sink;
        this.sink = sink.sink();
        this.capture = ConsumerPropagationStep.captureOf(sink);
    }

    @Override
    public String capture() {
        return capture;
    }

    @Override
    public String kind() {
        return SinkObserver.KIND;
    }

    @Override
    public String name() {
        return sink.name();
    }

    @Override
    public int changesMax() {
        return sink.batchSize() * sink.batching().parallelizationFactor();
    }

    @Override
    public int bytesMax() {
        return windowMillis() > 0 || sink.batchSize() > SMALL_BATCH_SIZE_MAX
                ? LARGE_BATCH_BYTES
                : ChangeConsumer.super.bytesMax() * sink.batching().parallelizationFactor();
    }

    @Override
    public long windowMillis() {
        return sink.batching().windowSeconds() * 1_000L;
    }

    @Override
    public boolean backfillsWhileBusy() {
        return true;
    }

    @Override
    public CompletionStage<Position> deliver(ChangeBatch batch) {
        // Checked inside the map's lock, so that nothing is opened after the release.
        Lanes lanes = deliveries.computeIfAbsent(
                batch.leadership(),
                leadership -> leadership.isHeld() ? new Lanes(sinks.open(this, table, tableSink), leadership) : null);
        return lanes != null
                ? lanes.deliver(batch)
                : CompletableFuture.failedFuture(new NotDeliveredException(
                        Lane.NOT_LEADER.reason(),
                        new NotDeliveredException.Again(RetryDecision.BACKOFF.minMillis(), changesMax(), 0)));
    }

    @Override
    public void release(Leadership leadership) {
        if (deliveries.remove(leadership) != null) {
            sinks.release(this);
        }
    }

    /** Equal as long as the table's identity and the sink are; the table's other properties are irrelevant here. */
    @Override
    public boolean equals(Object other) {
        return other instanceof SinkConsumer that
                && table.id().equals(that.table.id())
                && capture.equals(that.capture)
                && sink.equals(that.sink);
    }

    @Override
    public int hashCode() {
        return capture.hashCode();
    }
}
