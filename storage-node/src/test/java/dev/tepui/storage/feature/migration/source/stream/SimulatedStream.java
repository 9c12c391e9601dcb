package dev.tepui.storage.feature.migration.source.stream;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceException.Kind;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Item;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A table and its stream in memory, with a manual clock and DynamoDB's faults. An item is a key and a version. */
final class SimulatedStream implements StreamApi {
    static final int KEYS = 16;
    static final String ARN = "stream";

    private static final int PAGE_SHARDS = 7;
    private static final long ITERATOR_MILLIS = Duration.ofMinutes(15).toMillis();

    /** Version 0 is the absence of the item. */
    record Write(int key, long version, long atMillis) {}

    /** Holds the keys from {@code fromKey} to before {@code toKey}. A sequence number is 1 plus a record's index. */
    static final class SimulatedShard {
        final List<Write> records = new ArrayList<>();
        String id;
        String parentId;
        int fromKey;
        int toKey;
        long createdMillis;
        long listedMillis;
        long closedMillis;
        int trimmed;
        int emptyPages;
    }

    final Map<String, SimulatedShard> shards = new TreeMap<>();
    final long[] table = new long[KEYS];
    final long createdMillis = 1_800_000_000_000L;
    long nowMillis = createdMillis;
    long version;
    String status = "ENABLED";
    Kind failure;

    /** Whether deletions are those of the time to live. */
    boolean expires;

    /** The probability of each fault, in each request. */
    double faultRate;

    int describeCalls;
    int recordCalls;

    private final RandomGenerator random;
    private int shardCount;

    SimulatedStream(RandomGenerator random) {
        this.random = random;
        open(null, 0, KEYS / 2, 0);
        open(null, KEYS / 2, KEYS, 0);
    }

    SimulatedShard open(String parentId, int fromKey, int toKey, long listingDelayMillis) {
        SimulatedShard shard = new SimulatedShard();
        shard.id = "shardId-%020d-%08x".formatted(nowMillis, shardCount++);
        shard.parentId = parentId;
        shard.fromKey = fromKey;
        shard.toKey = toKey;
        shard.createdMillis = nowMillis;
        shard.listedMillis = nowMillis + listingDelayMillis;
        shards.put(shard.id, shard);
        return shard;
    }

    SimulatedShard shardOf(int key) {
        return shards.values().stream()
                .filter(shard -> shard.closedMillis == 0 && shard.fromKey <= key && key < shard.toKey)
                .findFirst()
                .orElseThrow();
    }

    /** Closes the shard of a key. Its children are listed after random delays. */
    void close(int key, boolean splits, long delayMaxMillis) {
        SimulatedShard parent = shardOf(key);
        parent.closedMillis = nowMillis;
        int middle = splits ? (parent.fromKey + parent.toKey) / 2 : parent.fromKey;
        if (middle > parent.fromKey) {
            open(parent.id, parent.fromKey, middle, random.nextLong(delayMaxMillis + 1));
        }
        open(parent.id, middle, parent.toKey, random.nextLong(delayMaxMillis + 1));
    }

    void write(int key, boolean deletes) {
        version++;
        table[key] = deletes ? 0 : version;
        shardOf(key).records.add(new Write(key, table[key], nowMillis));
    }

    /** Removes the records before a time, and the shards that closed before it. */
    void trim(long beforeMillis) {
        shards.values().removeIf(shard -> shard.closedMillis != 0 && shard.closedMillis < beforeMillis);
        for (SimulatedShard shard : shards.values()) {
            while (shard.trimmed < shard.records.size()
                    && shard.records.get(shard.trimmed).atMillis() < beforeMillis) {
                shard.trimmed++;
            }
        }
    }

    private boolean hasFault() {
        return random.nextDouble() < faultRate;
    }

    private void admit() {
        if (failure != null || hasFault()) {
            throw new SourceException(failure == null ? Kind.THROTTLED : failure, "simulated");
        }
    }

    @Override
    public ShardPage describe(String streamArn, String afterShardId) {
        describeCalls++;
        admit();
        List<ListedShard> rest = shards.values().stream()
                .filter(shard -> afterShardId == null || shard.id.compareTo(afterShardId) > 0)
                .filter(shard -> shard.listedMillis <= nowMillis)
                .filter(shard -> !(shard.closedMillis != 0 && shard.closedMillis < nowMillis - 5_000 && hasFault()))
                .map(shard -> new ListedShard(shard.id, shard.parentId, "0", shard.closedMillis != 0))
                .toList();
        return rest.size() <= PAGE_SHARDS
                ? new ShardPage(status, createdMillis, rest, null)
                : new ShardPage(
                        status,
                        createdMillis,
                        rest.subList(0, PAGE_SHARDS),
                        rest.get(PAGE_SHARDS - 1).id());
    }

    @Override
    public String iterator(String streamArn, String shardId, IteratorType type, String sequence) {
        admit();
        int position = switch (type) {
            case TRIM_HORIZON -> shard(shardId).trimmed;
            case LATEST -> shard(shardId).records.size();
            case AFTER_SEQUENCE_NUMBER -> Integer.parseInt(sequence);
        };
        checkNotTrimmed(shard(shardId), position);
        return shardId + "/" + position + "/" + nowMillis;
    }

    private SimulatedShard shard(String id) {
        SimulatedShard shard = shards.get(id);
        if (shard == null) {
            throw new SourceException(Kind.NOT_FOUND, "no shard " + id);
        }
        return shard;
    }

    private static void checkNotTrimmed(SimulatedShard shard, int position) {
        if (position < shard.trimmed) {
            throw new SourceException(Kind.STREAM_GAP, "trimmed");
        }
    }

    @Override
    public RecordPage records(String iterator, int limit) {
        recordCalls++;
        admit();
        String[] parts = iterator.split("/");
        SimulatedShard shard = shard(parts[0]);
        int from = Integer.parseInt(parts[1]);
        if (nowMillis - Long.parseLong(parts[2]) > ITERATOR_MILLIS || (from < shard.records.size() && hasFault())) {
            throw new SourceException(Kind.REJECTED, "expired");
        }
        checkNotTrimmed(shard, from);
        int to = Math.min(shard.records.size(), from + 1 + random.nextInt(limit));
        if (shard.emptyPages > 0) {
            shard.emptyPages--;
            to = from;
        } else if (to > from && hasFault()) {
            shard.emptyPages = 2;
        }
        boolean isEnd = shard.closedMillis != 0 && to == shard.records.size() && !hasFault();
        return new RecordPage(
                shard.records.subList(from, to).stream().map(this::change).toList(),
                to == from ? null : Integer.toString(to),
                0,
                isEnd ? null : shard.id + "/" + to + "/" + nowMillis);
    }

    private SourceChange change(Write write) {
        Item image = write.version() == 0 ? null : item(write.version());
        return new SourceChange(
                item(write.key()), image, write.atMillis() / 1000 * 1000, expires && image == null, "1");
    }

    private static Item item(long number) {
        return new Item(Map.of("n", new AttributeValue.N(BigDecimal.valueOf(number))));
    }

    static long number(Item item) {
        return item == null ? 0 : ((AttributeValue.N) item.get("n")).value().longValue();
    }
}
