package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.feature.migration.source.StreamFollower;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.task.Stages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The source table of a migration, with the key {@code pk} and a stream of one shard. It can be slow and can fail. */
public final class SimulatedSource implements SourceTable {
    private static final int PAGE_ITEMS_MAX = 10;

    private final EventLoop loop;
    private final Disturbance disturbance;
    private final SortedMap<String, Item> items = new TreeMap<>();
    private final List<SourceChange> changes = new ArrayList<>();
    private int visibleMax = Integer.MAX_VALUE;
    private boolean isDeleted;

    SimulatedSource(EventLoop loop) {
        this.loop = loop;
        disturbance = new Disturbance(
                loop, () -> new SourceException(SourceException.Kind.UNREACHABLE, "The connection was reset."));
    }

    public Disturbance disturbance() {
        return disturbance;
    }

    /** Writes as an application does. A null value deletes the item. */
    public void set(String key, String valueOrNull) {
        change(
                key,
                valueOrNull == null
                        ? null
                        : new Item(Map.of("pk", new AttributeValue.S(key), "v", new AttributeValue.S(valueOrNull))));
    }

    /** Deletes an item as the source's time to live does. */
    public void expire(String key) {
        items.remove(key);
        changes.add(new SourceChange(keyItem(key), null, loop.main().epochMillis(), true, "shard/" + changes.size()));
    }

    /** Hides all further records, so that the stream seems to be at its tip. */
    public void withholdRecords() {
        visibleMax = changes.size();
    }

    public void releaseRecords() {
        visibleMax = Integer.MAX_VALUE;
    }

    /** Deletes the table and its stream. */
    public void delete() {
        isDeleted = true;
    }

    /** Returns the attribute {@code v} of each item. */
    public SortedMap<String, String> values() {
        SortedMap<String, String> values = new TreeMap<>();
        items.forEach((key, item) -> values.put(key, text(item, "v")));
        return values;
    }

    private void change(String key, Item itemOrNull) {
        items.compute(key, (same, before) -> itemOrNull);
        changes.add(new SourceChange(
                keyItem(key), itemOrNull, loop.main().epochMillis(), false, "shard/" + changes.size()));
    }

    private static Item keyItem(String key) {
        return new Item(Map.of("pk", new AttributeValue.S(key)));
    }

    private static String text(Item item, String attribute) {
        return ((AttributeValue.S) item.get(attribute)).value();
    }

    @Override
    public Description describe() {
        if (isDeleted) {
            throw new SourceException(SourceException.Kind.NOT_FOUND, "The source does not exist.");
        }
        return disturbance.call(() ->
                new Description("arn", "source-id", List.of(new KeyAttribute("pk", "S")), items.size(), 0, "stream"));
    }

    @Override
    public Page scan(int segment, int totalSegments, Item afterKey, int limit) {
        int most = loop.random().nextInt(1, 1 + (limit == 0 ? PAGE_ITEMS_MAX : Math.min(limit, PAGE_ITEMS_MAX)));
        return disturbance.call(() -> {
            List<String> keys = items.tailMap(afterKey == null ? "" : text(afterKey, "pk") + "\0").keySet().stream()
                    .filter(key -> Math.floorMod(key.hashCode(), totalSegments) == segment)
                    .limit(most)
                    .toList();
            return new Page(
                    keys.stream().map(items::get).toList(), keys.size() < most ? null : keyItem(keys.getLast()), 1);
        });
    }

    @Override
    public Page get(List<Item> keys) {
        return disturbance.call(() -> new Page(
                keys.stream()
                        .map(key -> items.get(text(key, "pk")))
                        .filter(Objects::nonNull)
                        .toList(),
                null,
                keys.size()));
    }

    /** The request takes effect at once, because a migration assumes that it does so within two seconds. */
    @Override
    public void write(List<Item> puts, List<Item> deletedKeys, Runnable beforeRequest) {
        disturbance.travel();
        beforeRequest.run();
        puts.forEach(item -> change(text(item, "pk"), item));
        deletedKeys.forEach(key -> change(text(key, "pk"), null));
        disturbance.travel();
    }

    @Override
    public StreamFollower followFromNow() {
        return disturbance.call(() -> new Follower(tip()));
    }

    @Override
    public StreamFollower followFrom(long exportMillis) {
        throw new UnsupportedOperationException("migrations from an export are not simulated");
    }

    @Override
    public StreamFollower resume(Bytes checkpoint) {
        return new Follower(ByteBuffer.wrap(checkpoint.array()).getInt());
    }

    @Override
    public void close() {
        // It has no connections.
    }

    private int tip() {
        return Math.min(changes.size(), visibleMax);
    }

    private final class Follower implements StreamFollower {
        private int position;
        private long caughtUpMillis;

        Follower(int position) {
            this.position = position;
        }

        @Override
        public Batch poll(long waitMillis) throws InterruptedException {
            Stages.await(loop.current().after(position < tip() ? 1 : waitMillis));
            if (isDeleted) {
                throw new SourceException(SourceException.Kind.STREAM_GAP, "The stream no longer exists.");
            }
            long now = loop.main().epochMillis();
            int end = Math.min(tip(), position + PAGE_ITEMS_MAX);
            boolean isAtTip = end == tip();
            try {
                disturbance.travel();
            } catch (SourceException failure) {
                return new Batch(List.of(), caughtUpMillis, caughtUpMillis, null);
            }
            List<SourceChange> page = List.copyOf(changes.subList(position, end));
            position = end;
            caughtUpMillis = isAtTip ? now : caughtUpMillis;
            return new Batch(page, caughtUpMillis, caughtUpMillis, null);
        }

        @Override
        public void await(long epochMillis) {
            // It always polls at the same rate.
        }

        @Override
        public Bytes checkpoint() {
            return new Bytes(ByteBuffer.allocate(Integer.BYTES).putInt(position).array());
        }

        @Override
        public void close() {
            // It has no request in flight between two polls.
        }
    }
}
