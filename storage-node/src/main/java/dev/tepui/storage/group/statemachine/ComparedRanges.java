package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.comparison.RangeDigest;
import dev.tepui.storage.model.comparison.StateKey;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ComparisonCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Digests;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * Digests the part of a group's state that must be equal on all replicas. It reads decrypted values, so encryption keys
 * do not matter. It omits the outcomes of recent requests, which expire and contain error texts that differ between
 * releases.
 *
 * <p>Members of different releases compare these digests: never change the families, the limits or the hashed bytes. A
 * new algorithm needs a new message.
 */
final class ComparedRanges {
    private static final Set<Family> FAMILIES = EnumSet.of(
            Family.CATALOGUE, Family.CHANGES, Family.EXPIRY, Family.ITEMS, Family.STATISTICS, Family.TRANSACTIONS);

    /** The work of one digest, which takes about ten milliseconds. */
    private static final int DIGEST_BYTES = 2 << 20;

    /** Added to the size of each record, which also bounds the number of records in a digest. */
    private static final int RECORD_OVERHEAD_BYTES = 1 << 10;

    /** Added for each table and family with records, because each needs a seek. */
    private static final int SEEK_OVERHEAD_BYTES = 16 << 10;

    private final Store.Snapshot view;
    private final byte[] groupPrefix;
    private final List<Store.Range> ranges;

    ComparedRanges(Shard shard, Store.Snapshot view) {
        this.view = view;
        groupPrefix = StoreLayout.groupFrom(shard.group());
        ranges = GroupRanges.of(shard, view).stream()
                .filter(range -> FAMILIES.contains(range.family()))
                .sorted(Comparator.comparing(range -> keyOf(range.family(), range.from())))
                .toList();
    }

    /** Holds one value at a time, and bypasses the block cache. */
    RangeDigest digest(StateKey from, boolean withRecords, IntConsumer onRecord) {
        MessageDigest hash = Digests.sha256();
        SortedMap<StateKey, Bytes> records = new TreeMap<>();
        BinaryWriter header = new BinaryWriter(128);
        long bytes = 0;
        for (Store.Range range : rangesFrom(from)) {
            try (Cursor cursor = view.scanOnce(range.family(), range.from(), range.to())) {
                for (int overhead = SEEK_OVERHEAD_BYTES; cursor.next(); overhead = RECORD_OVERHEAD_BYTES) {
                    StateKey key = keyOf(range.family(), cursor.key());
                    if (bytes >= DIGEST_BYTES) {
                        return new RangeDigest(key, new Bytes(hash.digest()), records);
                    }
                    byte[] value = cursor.value();
                    header.clear();
                    ComparisonCodec.putKey(header, key).putInt(value.length);
                    hash.update(header.buffer(), 0, header.size());
                    hash.update(value);
                    if (withRecords) {
                        records.put(key, new Bytes(Digests.sha256().digest(value)));
                    }
                    bytes += overhead + header.size() + value.length;
                    onRecord.accept(header.size() + value.length);
                }
            }
        }
        return new RangeDigest(StateKey.END, new Bytes(hash.digest()), records);
    }

    double shareBefore(StateKey key, Store store) {
        double all = ranges.stream().mapToLong(store::approximateBytes).sum();
        double left =
                rangesFrom(key).stream().mapToLong(store::approximateBytes).sum();
        return left >= all ? 0 : 1 - left / all;
    }

    private List<Store.Range> rangesFrom(StateKey from) {
        List<Store.Range> remaining = new ArrayList<>();
        for (Store.Range range : ranges) {
            Family family = range.family();
            if (from.isBefore(keyOf(family, range.from()))) {
                remaining.add(range);
            } else if (from.family().equals(family.diskName())) {
                byte[] start = new BinaryWriter(64)
                        .putRaw(groupPrefix, 0, prefixBytes(family))
                        .putRaw(from.key().array())
                        .toByteArray();
                if (Arrays.compareUnsigned(start, range.to()) < 0) {
                    remaining.add(new Store.Range(family, start, range.to()));
                }
            }
        }
        return remaining;
    }

    private static StateKey keyOf(Family family, byte[] stored) {
        return new StateKey(
                family.diskName(), new Bytes(Arrays.copyOfRange(stored, prefixBytes(family), stored.length)));
    }

    /** The keys of all other families begin with the group's number. */
    private static int prefixBytes(Family family) {
        return family == Family.ITEMS ? 0 : Integer.BYTES;
    }
}
