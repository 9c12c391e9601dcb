package dev.tepui.storage.feature.migration.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.tepui.storage.background.delivery.AssumedLeadership;
import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.background.delivery.NotDeliveredException;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReverseConsumerTest {
    private final SimulatedTables tables = new SimulatedTables(new SplittableRandom(1), false);
    private final ReverseConsumer consumer = new ReverseConsumer(
            TestItems.TABLE,
            new ReverseConsumer.Parts(
                    () -> tables,
                    () -> CompletableFuture.completedFuture("source-id"),
                    key -> CompletableFuture.completedFuture(tables.target.get(TestItems.id(key))),
                    new BackgroundRunner(tables, new BackgroundBudget(tables, 1))));
    private final AtomicBoolean leads = new AtomicBoolean(true);
    private final Leadership leadership = new AssumedLeadership(0, group -> leads.get());

    /** Delivers one change for each value. The items' IDs start at 0. */
    private void deliver(String... values) throws InterruptedException {
        List<Change> changes = IntStream.range(0, values.length)
                .mapToObj(id -> change(Change.Cause.CLIENT, id, values[id]))
                .toList();
        Stages.await(consumer.deliver(new ChangeBatch(0, changes, Position.START, 0, leadership, Position.START)));
    }

    private static Change change(Change.Cause cause, int id, String valueOrNull) {
        KeyCodec.Key key = KeyCodec.Key.at(TestItems.KEYS.position(TestItems.key(id)));
        Bytes image = valueOrNull == null ? null : new Bytes(ItemCodec.encode(TestItems.item(id, valueOrNull)));
        Change.Kind kind = image == null ? Change.Kind.REMOVE : Change.Kind.MODIFY;
        return new Change(Position.START, 1, kind, cause, key.hash(), key.bytes(), null, image, 0);
    }

    @Test
    void shouldSendNoRequestAfterLosingTheLeadership() {
        tables.onPut = item -> leads.set(false);

        assertThatThrownBy(() -> deliver("sent", "stale")).hasMessageContaining("no longer leads");

        assertThat(tables.source).containsOnlyKeys(0);
    }

    @Test
    void shouldWaitOnceForThePreviousLeadersRequest() throws InterruptedException {
        long start = tables.nowMillis();
        List<Long> waited = new ArrayList<>();
        tables.onPut = item -> waited.add(tables.nowMillis() - start);

        deliver("first");
        deliver("second");

        assertThat(waited).hasSize(2).containsOnly(ReverseConsumer.FAILOVER_WAIT_MILLIS);
    }

    @Test
    void shouldWaitForARequestOnlyIfItHasTimedOut() {
        assertThat(pauseAfterFailingFor(10)).isLessThan(1_000);
        assertThat(pauseAfterFailingFor(15_000)).isEqualTo(ReverseConsumer.LATE_REQUEST_WAIT_MILLIS);
    }

    private long pauseAfterFailingFor(long millis) {
        tables.onPut = item -> {
            tables.clock.addAndGet(millis);
            throw new SourceException(SourceException.Kind.UNREACHABLE, "no response");
        };
        return catchThrowableOfType(NotDeliveredException.class, () -> deliver("v"))
                .retry()
                .afterMillis();
    }

    @Test
    void shouldNotWriteToAReplacedSource() throws InterruptedException {
        deliver("before");
        tables.sourceId = "recreated";
        tables.clock.addAndGet(ReverseConsumer.CHECK_MILLIS);

        assertThatThrownBy(() -> deliver("after")).hasMessageContaining("TableId has changed");

        assertThat(tables.source.values()).containsExactly(TestItems.item(0, "before"));
    }

    @Test
    void shouldPassARejectedItemOnceItIsCorrectedOrDeleted() throws InterruptedException {
        tables.onPut = item -> {
            if (item.equals(TestItems.item(TestItems.id(item), ""))) {
                throw new SourceException(SourceException.Kind.REJECTED, "an index key is empty");
            }
        };
        List.of(1, 3).forEach(id -> tables.source.put(id, TestItems.item(id, "old")));
        tables.target.put(0, TestItems.item(0, ""));
        assertThatThrownBy(() -> deliver("", "", "valid", null)).hasMessageContaining("The source rejects an item");

        tables.target.put(0, TestItems.item(0, "corrected"));
        deliver("", "", "valid", null);

        assertThat(tables.source.values()).containsExactly(TestItems.item(0, "corrected"), TestItems.item(2, "valid"));
    }

    @Test
    void shouldWriteTheLastStateOfEachItemAndNothingThatCameFromTheSource() {
        ReverseConsumer.Writes writes = ReverseConsumer.writes(
                List.of(
                        change(Change.Cause.CLIENT, 1, null),
                        change(Change.Cause.CLIENT, 2, "expires"),
                        change(Change.Cause.CLIENT, 1, "last"),
                        change(Change.Cause.EXPIRY, 2, null),
                        change(Change.Cause.MIGRATION, 3, "copied"),
                        change(Change.Cause.BACKFILL, 4, "indexed")),
                TestItems.KEYS);

        assertThat(writes.puts()).containsExactly(TestItems.item(1, "last"));
        assertThat(writes.deletedKeys()).containsExactly(TestItems.key(2));
    }
}
