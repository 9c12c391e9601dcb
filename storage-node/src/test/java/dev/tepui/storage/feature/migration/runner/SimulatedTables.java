package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.migration.session.MigrationWrite;
import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.feature.migration.source.StreamFollower;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.migration.MigrationVersion;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.LocalScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A source with a stream and a target with versions, in memory. Between every read of the source and its response,
 * clients write to the source, and a random part of the stream is applied. Requests fail at random.
 */
final class SimulatedTables implements SourceTable, LocalScheduler {
    /** Clients write only to the items below this ID. */
    static final int HOT_ITEMS = 30;

    final NavigableMap<Integer, Item> source = new TreeMap<>();
    final NavigableMap<Integer, Item> target = new TreeMap<>();
    final StreamApplier stream = new StreamApplier(new Target(), TestItems.KEYS);
    final AtomicLong clock = new AtomicLong(100_000);
    volatile String sourceId = "source-id";

    /** Sees each item that is written to either table through its port, and can reject it. */
    volatile Consumer<Item> onPut = item -> {};

    /** Runs before a page of either table is read. */
    volatile Runnable onScan = () -> {};

    private final Map<Integer, MigrationVersion> versions = new HashMap<>();
    private final List<SourceChange> unapplied = new ArrayList<>();
    private final RandomGenerator random;
    private final boolean isDisturbed;
    private double consumedUnits;
    private int keysRead;

    SimulatedTables(RandomGenerator random, boolean isDisturbed) {
        this.random = random;
        this.isDisturbed = isDisturbed;
    }

    Transfer transfer(long unitsPerSecond, Runnable sourceCheck) {
        PagePermits permits = new PagePermits(0);
        SourceReader reader = new SourceReader(
                this,
                new BackgroundRunner(this, new BackgroundBudget(this, 1)),
                permits,
                stream::nextSequence,
                unitsPerSecond);
        return new Transfer(
                reader,
                sourceCheck,
                new Target(),
                stream,
                TestItems.KEYS,
                permits,
                FakePoolTime.of(clock::incrementAndGet));
    }

    synchronized double consumedUnits() {
        return consumedUnits;
    }

    synchronized int keysRead() {
        return keysRead;
    }

    /** Writes to a few of the hot items. Values recur, so that items change and change back. */
    synchronized void writeAsClients() {
        for (int left = random.nextInt(8); left > 0; left--) {
            int id = random.nextInt(HOT_ITEMS);
            Item item = random.nextInt(3) == 0 ? null : TestItems.item(id, "hot" + random.nextInt(2));
            source.compute(id, (same, old) -> item);
            unapplied.add(new SourceChange(TestItems.key(id), item, clock.get(), false, "1"));
        }
    }

    synchronized void drainStream() {
        applyStream(unapplied.size(), clock.incrementAndGet());
    }

    private void applyStream(int count, long caughtUpMillis) {
        List<SourceChange> first = unapplied.subList(0, count);
        try {
            stream.apply(new StreamFollower.Batch(List.copyOf(first), caughtUpMillis, caughtUpMillis, null));
            first.clear();
        } catch (InterruptedException impossible) {
            throw new AssertionError(impossible);
        }
    }

    private Page respond(List<Item> items, Item lastKey, double units) {
        consumedUnits += units;
        if (isDisturbed) {
            writeAsClients();
            applyStream(random.nextInt(unapplied.size() + 1), 0);
            if (random.nextInt(10) == 0) {
                throw new SourceException(SourceException.Kind.THROTTLED, "The source throttles.");
            }
        }
        return new Page(items, lastKey, units);
    }

    @Override
    public synchronized Page scan(int segment, int totalSegments, Item afterKey, int limit) {
        onScan.run();
        int most = isDisturbed ? Math.min(limit, 1 + random.nextInt(10)) : limit;
        List<Item> items = source.tailMap(afterKey == null ? -1 : TestItems.id(afterKey), false).values().stream()
                .filter(item -> TestItems.id(item) % totalSegments == segment)
                .limit(most)
                .toList();
        double units = Math.ceil(items.stream().mapToLong(Chunks::sizeOf).sum() / 4_096.0);
        return respond(items, items.size() < most ? null : TestItems.key(TestItems.id(items.getLast())), units);
    }

    @Override
    public synchronized Page get(List<Item> keys) {
        keysRead += keys.size();
        List<Item> items = keys.stream()
                .map(key -> source.get(TestItems.id(key)))
                .filter(Objects::nonNull)
                .toList();
        return respond(items, null, keys.size());
    }

    private final class Target implements TargetItems {
        @Override
        public void write(List<MigrationWrite> writes) {
            synchronized (SimulatedTables.this) {
                for (MigrationWrite write : writes) {
                    onPut.accept(write.item());
                    int id = TestItems.id(write.item());
                    MigrationVersion version = new MigrationVersion(1, write.sequence());
                    if (version.replaces(versions.get(id))) {
                        target.compute(id, (same, old) -> write.isDeletion() ? null : write.item());
                        versions.put(id, version);
                    }
                }
            }
        }

        @Override
        public List<Item> get(List<Item> keys) {
            synchronized (SimulatedTables.this) {
                if (isDisturbed && random.nextInt(10) == 0) {
                    throw new Groups.UnavailableException("no leader");
                }
                return keys.stream().map(key -> target.get(TestItems.id(key))).toList();
            }
        }

        @Override
        public TargetItems.Page scan(Bytes after) {
            onScan.run();
            synchronized (SimulatedTables.this) {
                List<Item> items =
                        target
                                .tailMap(after == null ? -1 : TestItems.id(TestItems.KEYS.key(after)), false)
                                .values()
                                .stream()
                                .limit(20)
                                .toList();
                return new TargetItems.Page(items, items.isEmpty() ? null : TestItems.KEYS.position(items.getLast()));
            }
        }
    }

    @Override
    public long nowMillis() {
        return clock.get();
    }

    /** Time passes only when a worker waits, and then instantly. */
    @Override
    public void schedule(Runnable task, long delayMillis) {
        clock.addAndGet(delayMillis);
        Thread.startVirtualThread(task);
    }

    @Override
    public Description describe() {
        return new Description("arn", sourceId, List.of(new KeyAttribute("id", "N")), 0, 0, null);
    }

    /** Each item is a request. */
    @Override
    public synchronized void write(List<Item> puts, List<Item> deletedKeys, Runnable beforeRequest) {
        for (Item item : puts) {
            beforeRequest.run();
            onPut.accept(item);
            source.put(TestItems.id(item), item);
        }
        for (Item key : deletedKeys) {
            beforeRequest.run();
            source.remove(TestItems.id(key));
        }
    }

    @Override
    public StreamFollower followFromNow() {
        throw new AssertionError("a copy and a verification only read items");
    }

    @Override
    public StreamFollower followFrom(long exportMillis) {
        throw new AssertionError("a copy and a verification only read items");
    }

    @Override
    public StreamFollower resume(Bytes checkpoint) {
        throw new AssertionError("a copy and a verification only read items");
    }

    @Override
    public void close() {
        throw new AssertionError("a copy and a verification only read items");
    }
}
