package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;

/**
 * What a request needs from a member.
 *
 * @param table the number of the table or index that is charged
 * @param key the hash of the first partition key; negative for the kinds that have none
 * @param cost the estimated cost, see {@link Costs}
 * @param bytes the size of the request
 * @param provisioned whether the table is within its provisioned capacity
 * @param readsDisk whether a write must first read its old items from the disk
 */
public record Demand(Kind kind, int table, int key, long cost, int bytes, boolean provisioned, boolean readsDisk) {
    public Demand(Kind kind, int table, int key, long cost, int bytes, boolean provisioned) {
        this(kind, table, key, cost, bytes, provisioned, false);
    }
    /** The kinds of request. */
    public enum Kind {
        /** Writes items. */
        WRITE(0, 0),
        /** Reads items by key. */
        GET(0, 0),
        /** Reads a range of one partition. */
        QUERY(100, 0),
        /** Reads a range of partitions. */
        SCAN(4_000, -1),
        /** Reads the change log. */
        CHANGES(500, -2),
        /** Searches vectors. */
        SEARCH(3_000, -3);

        private final long firstEstimate;

        /** Stands in for the partition key of a request that has none. */
        private final int key;

        Kind(long firstEstimate, int key) {
            this.firstEstimate = firstEstimate;
            this.key = key;
        }

        /** Whether the cost is known only afterwards, and is estimated from the table's earlier requests. */
        boolean isOpenEnded() {
            return this == QUERY || this == SCAN || this == CHANGES;
        }
    }

    /** The demand of a write. */
    public static Demand ofWrite(ItemKey first, int items, int bytes) {
        return new Demand(Kind.WRITE, first.table(), first.hash(), Costs.ofClientWrite(items, bytes), bytes, false);
    }

    /** The demand of reads by key. */
    public static Demand ofGet(ItemKey first, int items) {
        return new Demand(Kind.GET, first.table(), first.hash(), Costs.ofRead(items, 0), 0, false);
    }

    /** The demand of a read between two positions, each of which begins with a hash. The end may be null. */
    public static Demand ofRange(int table, Bytes from, Bytes to) {
        return from != null && to != null && KeyCodec.hashOf(from) == KeyCodec.hashOf(to)
                ? new Demand(Kind.QUERY, table, KeyCodec.hashOf(from), Kind.QUERY.firstEstimate, 0, false)
                : of(Kind.SCAN, table);
    }

    /** The demand of a read without a partition key. All of one kind take turns with the table's keys as one key. */
    public static Demand of(Kind kind, int table) {
        return new Demand(kind, table, kind.key, kind.firstEstimate, 0, false);
    }

    /** Returns a copy for a write that must first read this many items from the disk. */
    public Demand withDiskReads(int items) {
        return items == 0
                ? this
                : new Demand(kind, table, key, cost + items * Costs.DISK_READ, bytes, provisioned, true);
    }

    /** Returns a copy with the given priority. */
    public Demand withProvisioned(boolean isProvisioned) {
        return isProvisioned == provisioned
                ? this
                : new Demand(kind, table, key, cost, bytes, isProvisioned, readsDisk);
    }
}
