package dev.tepui.storage.model.command;

import dev.tepui.storage.model.item.Bytes;
import java.util.List;

/**
 * What a group has written since a log index. It may be an overestimate, but never an underestimate.
 *
 * @param index the log index up to which the writes are included
 * @param firstHash the first hash that the group owns
 * @param lastHash the last hash that the group owns
 * @param isComplete if false, any item may have changed
 * @param tables the tables and indexes in which any item may have changed
 * @param fingerprints identify the other written items and index entries
 */
public record WrittenKeys(
        long index, int firstHash, int lastHash, boolean isComplete, List<Integer> tables, List<Long> fingerprints) {
    /** The bytes of the table number and the hash, with which the store's key of an item begins. */
    private static final int PREFIX_BYTES = Integer.BYTES + Short.BYTES;

    /** The table number, the hash and a 16-bit checksum of the key. Sent between members: never change. */
    public static long fingerprint(ItemKey key) {
        return partition(key.table(), key.hash()) << Short.SIZE
                | checksum(key.key().array(), 0);
    }

    /** The {@link #fingerprint(ItemKey)} of an item's key in the store. */
    public static long fingerprint(Bytes stored) {
        long prefix = 0;
        for (int i = 0; i < PREFIX_BYTES; i++) {
            prefix = prefix << Byte.SIZE | Byte.toUnsignedLong(stored.array()[i]);
        }
        return prefix << Short.SIZE | checksum(stored.array(), PREFIX_BYTES);
    }

    private static int checksum(byte[] key, int from) {
        int sum = 0;
        for (int i = from; i < key.length; i++) {
            sum = (sum + key[i]) * 0x9E3779B1;
        }
        return sum >>> Short.SIZE;
    }

    /** Identifies the items of a table whose partition keys have this hash. */
    public static long partition(int table, int hash) {
        return (long) table << Short.SIZE | hash;
    }

    /** The {@link #partition} of a fingerprint. */
    public static long partitionOf(long fingerprint) {
        return fingerprint >>> Short.SIZE;
    }

    /** The table number of a fingerprint. */
    public static int tableOf(long fingerprint) {
        return (int) (fingerprint >>> Integer.SIZE);
    }

    /** A copy with only the index and the hashes. */
    public WrittenKeys withoutKeys() {
        return new WrittenKeys(index, firstHash, lastHash, false, List.of(), List.of());
    }

    /** Whether the group owns an item, and has certainly not changed it. */
    public boolean excludes(ItemKey key) {
        return isComplete
                && owns(key.hash())
                && !tables.contains(key.table())
                && !fingerprints.contains(fingerprint(key));
    }

    /** Whether the group owns a hash. */
    public boolean owns(int hash) {
        return hash >= firstHash && hash <= lastHash;
    }
}
