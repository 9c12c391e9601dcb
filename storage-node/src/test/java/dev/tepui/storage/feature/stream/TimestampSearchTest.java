package dev.tepui.storage.feature.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.CacheUse;
import dev.tepui.storage.api.operation.MeteredReads;
import dev.tepui.storage.api.operation.ReadMemoryAllowance;
import dev.tepui.storage.api.stream.ShardIterator;
import dev.tepui.storage.api.stream.StreamArn;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.wire.json.SequenceNumber;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class TimestampSearchTest {
    private static final int ENTRIES = 60;
    private static final int PAGES_MAX = 3;

    private final RandomGenerator random = Seed.random(TimestampSearchTest.class);

    /** The clocks are skewed, replicas lag, and the log continues after the shard's end. */
    @Test
    void shouldFindTheFirstRecordThatIsNotEarlier() {
        int continued = 0;
        for (int round = 0; round < 2_000; round++) {
            Log log = new Log(ENTRIES);
            Position until = Position.endOf(random.nextInt(ENTRIES + 1));
            long millis = random.nextInt(ENTRIES + 10) * 1_000L + (random.nextBoolean() ? 0 : random.nextInt(1_000));
            ShardIterator iterator = start(millis, until);
            while (iterator.target() != null) {
                log.reads = 0;
                iterator = ShardIterator.read(advance(log, iterator, true).text());
                assertThat(log.reads).isBetween(1, PAGES_MAX);
                continued += iterator.target() == null ? 0 : 1;
            }

            Position after = iterator.after();
            assertThat(after).isLessThanOrEqualTo(until);
            assertThat(log.shown().stream().filter(change -> change.position().isAfter(after)))
                    .containsExactlyElementsOf(log.shown().stream()
                            .dropWhile(change -> !change.position().isAfter(until)
                                    && change.atMillis() - change.atMillis() % 1_000 < millis)
                            .toList());
        }
        assertThat(continued).isGreaterThan(1_000);
    }

    /** The log covers more than five hours, and reading it in order would take up to 300 pages. */
    @Test
    void shouldFindATimeInALongLogWithFewReads() {
        int entries = 20_000;
        Log log = new Log(entries);
        log.lags = false;
        TimestampSearch search =
                new TimestampSearch(new MeteredReads(log, CacheUse.NONE, ReadMemoryAllowance.UNLIMITED), 100, 8);
        for (int round = 0; round < 50; round++) {
            long millis = random.nextInt(entries - 100) * 1_000L;
            log.reads = 0;

            ShardIterator found = search.begin(start(millis, Position.endOf(entries)))
                    .toCompletableFuture()
                    .join();

            Change first = log.shown().stream()
                    .filter(change -> change.atMillis() >= millis)
                    .findFirst()
                    .orElseThrow();
            assertThat(found.after()).isEqualTo(SequenceNumber.before(first.position()));
            assertThat(found.target()).isNull();
            assertThat(log.reads).isLessThan(16);
        }
    }

    @Test
    void shouldPassTrimmedRecordsOnlyIfAllowed() {
        Log log = new Log(ENTRIES);
        log.trimmed = Position.endOf(10);
        ShardIterator iterator = start(0, Position.endOf(ENTRIES));

        assertThat(advance(log, iterator, false)).isEqualTo(iterator.searching(Position.START, null));
        while (iterator.target() != null) {
            iterator = advance(log, iterator, true);
        }
        assertThat(iterator.after()).isGreaterThanOrEqualTo(log.trimmed);
    }

    private static ShardIterator start(long millis, Position until) {
        return new ShardIterator(
                new StreamArn("orders", "label"), 1, 0, Position.START, 0, new ShardIterator.Target(millis, until));
    }

    private ShardIterator advance(Log log, ShardIterator iterator, boolean passesTrimmed) {
        return new TimestampSearch(
                        new MeteredReads(log, CacheUse.NONE, ReadMemoryAllowance.UNLIMITED),
                        random.nextInt(1, 9),
                        PAGES_MAX)
                .advance(iterator, passesTrimmed)
                .toCompletableFuture()
                .join();
    }

    /** A random change log, served by replicas that sometimes lag. */
    private final class Log implements Groups {
        private final List<Change> changes = new ArrayList<>();
        private final int entries;
        private boolean lags = true;
        private Position trimmed = Position.START;
        private int reads;

        Log(int entries) {
            this.entries = entries;
            for (int index = 1; index <= entries; index++) {
                long millis = index * 1_000L + random.nextInt(random.nextInt(30) == 0 ? 40_000 : 3_000);
                Change.Cause cause = random.nextInt(8) == 0 ? Change.Cause.BACKFILL : Change.Cause.CLIENT;
                for (int ordinal = 0, count = random.nextInt(4); ordinal < count; ordinal++) {
                    Position position = new Position(index, ordinal);
                    changes.add(new Change(
                            position, millis, Change.Kind.INSERT, cause, 0, new Bytes(new byte[1]), null, null, 0));
                }
            }
        }

        List<Change> shown() {
            return changes.stream()
                    .filter(change -> change.cause() != Change.Cause.BACKFILL)
                    .toList();
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            reads++;
            Read.GetChanges wanted = (Read.GetChanges) read;
            Position applied = Position.endOf(lags && random.nextInt(4) == 0 ? random.nextInt(entries) : entries);
            List<Change> page = changes.stream()
                    .filter(change -> change.position().isAfter(wanted.after())
                            && change.position().isAfter(trimmed))
                    .filter(change -> applied.isAfter(change.position()))
                    .limit(wanted.maxChanges())
                    .toList();
            Position end = applied.isAfter(wanted.after()) ? applied : wanted.after();
            Position upTo = page.size() == wanted.maxChanges() ? page.getLast().position() : end;
            return CompletableFuture.completedFuture(
                    new ReadReply.ChangesAre(page, upTo, new Captures(1, trimmed, List.of()), 0));
        }

        @Override
        public GroupLayout layout() {
            return GroupLayout.of(1);
        }

        @Override
        public long appliedIndex(int group) {
            return entries;
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            throw new AssertionError("a search must not write");
        }
    }
}
