package dev.tepui.e2e.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/**
 * Serves the records of a real stream in shards that close and split every second or so, with the faults of DynamoDB
 * Streams. Thread-safe.
 */
final class ReshardedStream {
    private static final int HASHES = 8;
    private static final int PAGE_SHARDS = 12;
    private static final int RECORDS_PER_SHARD = 40;
    private static final int LISTING_DELAY_MAX_MILLIS = 1_200;
    private static final long REFRESH_MILLIS = 200;
    private static final BigInteger FIRST_SEQUENCE = BigInteger.TEN.pow(24);

    /** Holds the keys whose hash is from {@code fromHash} to before {@code toHash}. */
    private static final class Shard {
        final List<ObjectNode> records = new ArrayList<>();
        /** When each record becomes readable. */
        final List<Long> readableMillis = new ArrayList<>();

        String id;
        Shard parent;
        int fromHash;
        int toHash;
        long listedMillis;
        boolean isClosed;
        boolean hasSibling;
        int trimmed;
        int emptyPages;
    }

    private final UpstreamRecords upstream;
    private final FaultSource faults;
    private final Random random;
    private final NavigableMap<String, Shard> shards = new TreeMap<>();
    private final Shard[] open = new Shard[HASHES];
    private final ObjectNode description;
    private long refreshedMillis;
    private int shardCount;
    private long recordDelayMillis;

    ReshardedStream(UpstreamRecords upstream, FaultSource faults) {
        this.upstream = upstream;
        this.faults = faults;
        random = faults.random();
        description = upstream.describe();
        open(null, 0, HASHES / 2, 0);
        open(null, HASHES / 2, HASHES, 0);
    }

    synchronized ObjectNode handle(String operation, JsonNode request) {
        if (faults.draw(Fault.THROTTLED_STREAM, 25)) {
            throw new ServiceError("LimitExceededException");
        }
        if (System.currentTimeMillis() - refreshedMillis >= REFRESH_MILLIS) {
            refresh();
        }
        return switch (operation) {
            case "DescribeStream" ->
                describe(request.path("ExclusiveStartShardId").asText(""));
            case "GetShardIterator" -> iterator(request);
            case "GetRecords" ->
                records(
                        request.get("ShardIterator").asText(),
                        request.path("Limit").asInt(1_000));
            default -> throw new ServiceError("AccessDeniedException");
        };
    }

    /**
     * Makes some changes while no reader is served, and then trims them.
     *
     * @param removesShards whether all shards are closed and removed too, as after an outage of more than a day
     */
    synchronized void lose(Runnable changes, boolean removesShards) {
        changes.run();
        refresh();
        if (removesShards) {
            for (Shard shard : List.copyOf(shards.values())) {
                if (!shard.isClosed) {
                    shard.isClosed = true;
                    open(shard, shard.fromHash, shard.toHash, 0);
                }
                shards.remove(shard.id);
            }
        }
        shards.values().forEach(shard -> shard.trimmed = shard.records.size());
    }

    /** Delays the records of all later changes. */
    synchronized void delayRecords(long millis) {
        refresh();
        recordDelayMillis = millis;
    }

    /** Splits every shard that can be split. One child is listed at once, and the other after the delay. */
    synchronized void splitWithLateChildren(long listingDelayMillis) {
        refresh();
        for (Shard parent : List.copyOf(shards.values())) {
            int middle = (parent.fromHash + parent.toHash) / 2;
            if (!parent.isClosed && middle > parent.fromHash) {
                parent.isClosed = true;
                open(parent, parent.fromHash, middle, 0);
                open(parent, middle, parent.toHash, listingDelayMillis);
            }
        }
    }

    private void refresh() {
        refreshedMillis = System.currentTimeMillis();
        upstream.drain(this::append);
    }

    private void append(ObjectNode record) {
        Shard shard =
                open[Math.floorMod(record.at("/dynamodb/Keys/pk/S").asText().hashCode(), HASHES)];
        shard.records.add(record);
        shard.readableMillis.add(refreshedMillis + recordDelayMillis);
        ((ObjectNode) record.get("dynamodb")).put("SequenceNumber", sequence(shard.records.size()));
        // A closed shard would reveal that records are outstanding, and the cutover would wait for them.
        if (recordDelayMillis == 0 && random.nextInt(RECORDS_PER_SHARD) == 0) {
            close(shard);
        }
    }

    private void close(Shard parent) {
        parent.isClosed = true;
        int middle = (parent.fromHash + parent.toHash) / 2;
        if (middle > parent.fromHash && random.nextInt(6) == 0) {
            open(parent, parent.fromHash, middle, random.nextInt(LISTING_DELAY_MAX_MILLIS)).hasSibling = true;
            open(parent, middle, parent.toHash, random.nextInt(LISTING_DELAY_MAX_MILLIS)).hasSibling = true;
        } else if (random.nextInt(4) == 0) {
            Shard late = open(parent, parent.fromHash, parent.toHash, LISTING_DELAY_MAX_MILLIS);
            late.isClosed = true;
            open(late, late.fromHash, late.toHash, 0);
        } else {
            open(parent, parent.fromHash, parent.toHash, random.nextInt(LISTING_DELAY_MAX_MILLIS));
        }
    }

    private Shard open(Shard parent, int fromHash, int toHash, long listingDelayMillis) {
        Shard shard = new Shard();
        shard.id =
                "shardId-%020d-%04x%04x".formatted(System.currentTimeMillis(), random.nextInt(1 << 16), shardCount++);
        shard.parent = parent;
        shard.fromHash = fromHash;
        shard.toHash = toHash;
        shard.listedMillis = System.currentTimeMillis() + listingDelayMillis;
        shards.put(shard.id, shard);
        Arrays.fill(open, fromHash, toHash, shard);
        return shard;
    }

    private ObjectNode describe(String after) {
        long now = System.currentTimeMillis();
        ObjectNode page = description.deepCopy();
        ArrayNode listed = page.putArray("Shards");
        for (Shard shard : shards.tailMap(after, false).values()) {
            if (listed.size() == PAGE_SHARDS) {
                faults.count(Fault.PAGED_LISTING);
                page.set("LastEvaluatedShardId", listed.get(PAGE_SHARDS - 1).get("ShardId"));
                break;
            }
            if (shard.listedMillis > now) {
                faults.count(Fault.LATE_CHILD);
                continue;
            }
            ObjectNode json = listed.addObject().put("ShardId", shard.id);
            ObjectNode range = json.putObject("SequenceNumberRange").put("StartingSequenceNumber", sequence(0));
            if (shard.isClosed) {
                range.put("EndingSequenceNumber", sequence(shard.records.size()));
            }
            if (shard.parent != null) {
                json.put("ParentShardId", shard.parent.id);
                if (shard.parent.listedMillis > now) {
                    faults.count(Fault.LATE_PARENT);
                }
            }
        }
        return Upstream.object().set("StreamDescription", page);
    }

    /** Sequence numbers restart in every shard, so that they reveal nothing about the order of shards. */
    private static String sequence(int number) {
        return FIRST_SEQUENCE.add(BigInteger.valueOf(number)).toString();
    }

    private ObjectNode iterator(JsonNode request) {
        Shard shard = shard(request.get("ShardId").asText());
        int position = switch (request.get("ShardIteratorType").asText()) {
            case "TRIM_HORIZON" -> shard.trimmed;
            case "LATEST" -> shard.records.size();
            case "AFTER_SEQUENCE_NUMBER" ->
                new BigInteger(request.get("SequenceNumber").asText())
                        .subtract(FIRST_SEQUENCE)
                        .intValueExact();
            default -> throw new ServiceError("ValidationException");
        };
        checkNotTrimmed(shard, position);
        if (shard.hasSibling) {
            faults.count(Fault.SPLIT_SHARD);
        }
        return Upstream.object().put("ShardIterator", shard.id + "|" + position);
    }

    private ObjectNode records(String iterator, int limit) {
        if (faults.draw(Fault.EXPIRED_ITERATOR, 40)) {
            throw new ServiceError("ExpiredIteratorException");
        }
        Shard shard = shard(iterator.substring(0, iterator.indexOf('|')));
        int from = Integer.parseInt(iterator.substring(iterator.indexOf('|') + 1));
        checkNotTrimmed(shard, from);
        int to = Math.min(shard.records.size(), from + limit);
        while (to > from && shard.readableMillis.get(to - 1) > System.currentTimeMillis()) {
            to--;
        }
        if (to > from && shard.emptyPages < 2 && faults.draw(Fault.EMPTY_PAGE, 4)) {
            shard.emptyPages++;
            to = from;
        } else {
            shard.emptyPages = 0;
        }
        ObjectNode page = Upstream.object();
        ArrayNode records = page.putArray("Records");
        for (ObjectNode record : shard.records.subList(from, to)) {
            records.add(record.deepCopy());
            if (record.has("userIdentity")) {
                faults.count(Fault.EXPIRY);
            }
        }
        if (shard.isClosed && to == shard.records.size()) {
            faults.count(Fault.CLOSED_SHARD);
            return page;
        }
        return page.put("NextShardIterator", shard.id + "|" + to);
    }

    private Shard shard(String id) {
        Shard shard = shards.get(id);
        if (shard == null) {
            faults.count(Fault.VANISHED_SHARD);
            throw new ServiceError("ResourceNotFoundException");
        }
        return shard;
    }

    private void checkNotTrimmed(Shard shard, int position) {
        if (position < shard.trimmed) {
            faults.count(Fault.TRIMMED_RECORDS);
            throw new ServiceError("TrimmedDataAccessException");
        }
    }
}
