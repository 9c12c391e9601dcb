package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.item.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The key layout of the store. All numbers are big-endian; "group" is a signed four-byte number (−1 is the catalogue).
 *
 * <pre>
 * family     | key                                             | value
 * -----------+-------------------------------------------------+---------------------------------------------
 * ITEMS      | table 4 · hash 2 · partition key · sort key     | item, see ItemCodec
 * STATISTICS | group 4                                         | which hashes it owns, see HashOwnership;
 *            |                                                 | absent in groups that no split has touched
 *            | group 4 · table 4                               | version 01 · dropped 1 · items varint · bytes varint
 *            |                                                 | · images 1 · whether items expire 1 [· attribute]
 *            |                                                 | version 02 · the same, items and bytes signed
 *            |                                                 | version 03 · dropped 1 · signed or not 1
 *            |                                                 | · the same · versioning, see VersionTimestampCodec
 *            |                                                 | version 04 · as 03, versioning optional · gate
 *            | group 4 · table 4 · hash 2 · partition key      | version 01 · size of the item collection varint
 * REQUESTS   | group 4 · epoch 8 · request id 16               | reply, see CommandCodec
 *            | group 4 · 2⁶² + epoch 8 · client's request 16   | see statemachine.retry.ClientRequests
 * CATALOGUE  | group 4 · 'a' · resource and dimension, UTF-8   | scalable target, see ScalingCodec
 *            | group 4 · 'b' · id, UTF-8                       | backup, see BackupCodec
 *            | group 4 · 'c'                                   | version 01 · catalogue version varint · next table 4
 *            |                                                 | version 02 · the same · pool version varint
 *            | group 4 · 'd' · id, UTF-8                       | kept table or backup, see KeptCodec
 *            | group 4 · 'g' · table number, decimal digits    | checkpoint of a migration, see MigrationCodec
 *            | group 4 · 'h' · table number, decimal digits    | hidden generation of a table, see TableCodec
 *            | group 4 · 'i' · id of a table, UTF-8            | id of its staged generation, UTF-8
 *            | group 4 · 'j' · id, UTF-8                       | job, see BackupCodec
 *            | group 4 · 'l' · number, decimal digits          | list of attributes, see AttributeListCodec
 *            | group 4 · 'm'                                   | version 01 · what these lists take varint
 *            | group 4 · 'n' · table 4                         | name, UTF-8
 *            | group 4 · 'o' · owner, UTF-8                    | id of the owner's backup, UTF-8
 *            | group 4 · 'p'                                   | version 01 · placement, see PlacementCodec
 *            | group 4 · 'q'                                   | version 01 · quotas, see ScalingCodec
 *            | group 4 · 'r' · id of a backup, UTF-8           | id of the job that reads it, UTF-8
 *            | group 4 · 's'                                   | version 01 · sweep settings, see TableCodec
 *            | group 4 · 't' · name, UTF-8                     | table, see TableCodec
 *            | group 4 · 'v'                                   | takeover state, see TakeoverCodec
 *            | group 4 · 'w'                                   | in every group: see ComparisonCodec
 * CHANGES    | group 4 · table 4                               | captures, see ChangeCodec
 *            | group 4 · table 4 · index 8 · ordinal 4         | change, see ChangeCodec
 *            | group 4 · global index 4                        | version 01 · number varint
 *            |                                                 | · (source group 4 · position)*
 *            | group 4 · 0 4                                   | version 01 · the group's time varint
 *            | group 4 · 0 4 · table 4                         | version 01 · number varint · archive, see
 *            |                                                 | ArchiveCommandCodec *
 *            | group 4 · 0 4 · table or index 4 · 'l'          | see LoadedRanges
 * EXPIRY     | group 4 · table 4                               | state, see ExpiryCodec
 *            | group 4 · table 4 · second 8 · hash 2 · key     | empty: that item expires then
 * TRANSACTIONS: see TransactionLayout
 * META       | 'g' · group 4 · 01                              | an import is in progress: empty, or see
 *            |                                                 | statemachine.ImportMarker
 *            | 'g' · group 4 · 02                              | version 01 · applied index 8 · term 8
 *            | 'g' · group 4 · 03                              | how it is to be bootstrapped, see PendingBootstrap
 * </pre>
 *
 * A local secondary index entry is stored as an item under the index's number, with the item's hash and this key:
 * partition key · index sort key · table sort key.
 *
 * <p>A global secondary index entry is also stored as an item under the index's number, with the hash of the index's
 * own partition key and this key: index partition key and sort key · remaining attributes of the table's key.
 *
 * <p>The version timestamp of a global table's item is stored under a dedicated table number, with the item's hash and
 * key; see VersionTimestampCodec.
 *
 * <p>A replica's state consists of the key ranges that begin with its group and, for each table, the items whose hash
 * it owns. The META entries describe the replica itself and are excluded from snapshots. The rest of META belongs to
 * the node.
 *
 * <p>On disk: never change.
 */
public final class StoreLayout {
    /** Bytes of an ITEMS key before the position: the table's number. */
    public static final int TABLE_BYTES = 4;

    /** Bytes of an EXPIRY key before the position: group, table and second. */
    public static final int EXPIRY_BYTES = 16;

    /** Greatest hash. */
    public static final int HASH_MAX = 0xFFFF;

    private static final int CHANGE_BYTES = 20;
    private static final int META_GROUP = 'g';
    private static final int IMPORTING = 1;
    private static final int APPLIED = 2;
    private static final int BOOTSTRAP = 3;
    private static final int COUNTERS = 'c';
    private static final int TABLE_NAME = 'n';
    private static final int SWEEPS = 's';
    private static final int PLACEMENT = 'p';
    private static final int QUOTAS = 'q';
    private static final int LOADED = 'l';
    private static final int TAKEOVER = 'v';
    private static final int COMPARISON = 'w';
    private static final int ATTRIBUTE_LIST_BYTES = 'm';

    private StoreLayout() {}

    /** ITEMS: one item. */
    public static byte[] item(int table, int hash, Bytes key) {
        byte[] bytes = key.array();
        return new BinaryWriter(bytes.length + 6)
                .putInt(table)
                .putShort(hash)
                .putRaw(bytes)
                .toByteArray();
    }

    /** ITEMS: a position (hash and key) in a table. */
    public static byte[] itemAt(int table, Bytes position) {
        byte[] bytes = position.array();
        return new BinaryWriter(bytes.length + TABLE_BYTES)
                .putInt(table)
                .putRaw(bytes)
                .toByteArray();
    }

    /** ITEMS: the first key of a hash; {@code hash} may be one above the greatest and then means the table's end. */
    public static byte[] itemsFrom(int table, int hash) {
        return hash > HASH_MAX
                ? new BinaryWriter(TABLE_BYTES).putInt(table + 1).toByteArray()
                : new BinaryWriter(6).putInt(table).putShort(hash).toByteArray();
    }

    /** STATISTICS: which hashes a group owns. */
    public static byte[] ownership(int group) {
        return groupFrom(group);
    }

    /** STATISTICS: a table in a group. */
    public static byte[] statistics(int group, int table) {
        return new BinaryWriter(8).putInt(group).putInt(table).toByteArray();
    }

    /** STATISTICS: the size of an item collection, of a table with local secondary indexes. */
    public static byte[] itemCollection(int group, int table, int hash, Bytes partition) {
        byte[] bytes = partition.array();
        return new BinaryWriter(bytes.length + 10)
                .putRaw(itemCollectionsFrom(group, table, hash))
                .putRaw(bytes)
                .toByteArray();
    }

    /**
     * STATISTICS: the first key of a table's item collections for a hash. For hash 0, it follows the table's own key.
     */
    public static byte[] itemCollectionsFrom(int group, int table, int hash) {
        return new BinaryWriter(10).putInt(group).putInt(table).putShort(hash).toByteArray();
    }

    /** STATISTICS: the hash in the key of an item collection; −1 for any other key. */
    public static int hashOfItemCollection(byte[] key) {
        return key.length > 2 * Integer.BYTES ? new BinaryReader(key, 2 * Integer.BYTES).getShort() : -1;
    }

    /** REQUESTS: a request of an epoch. */
    public static byte[] request(int group, long epoch, UUID id) {
        return withId(requestsFrom(group, epoch), id);
    }

    /** REQUESTS: the epoch in a key, or in the first key of an epoch. */
    public static long epochOfRequest(byte[] key) {
        return ByteBuffer.wrap(key).getLong(Integer.BYTES);
    }

    /** REQUESTS: the first key of an epoch. */
    public static byte[] requestsFrom(int group, long epoch) {
        return new BinaryWriter(12).putInt(group).putLong(epoch).toByteArray();
    }

    /** CATALOGUE: version and next table number. */
    public static byte[] catalogueCounters(int group) {
        return new BinaryWriter(5).putInt(group).putByte(COUNTERS).toByteArray();
    }

    /** CATALOGUE: the name of a table number. */
    public static byte[] tableName(int group, int table) {
        return new BinaryWriter(9)
                .putInt(group)
                .putByte(TABLE_NAME)
                .putInt(table)
                .toByteArray();
    }

    /** The kinds of catalogue entries that are keyed by a name or an id. */
    public enum Entries {
        /** Scalable targets by dimension. */
        TARGETS('a'),
        /** Backups by id. */
        BACKUPS('b'),
        /** Kept tables and backups by id. */
        KEPT('d'),
        /** Checkpoints of migrations by table number, in decimal digits. */
        MIGRATIONS('g'),
        /** Staged, replaced and deleted generations of tables by number, in decimal digits. */
        HIDDEN('h'),
        /** Ids of staged generations by the id of the table that they are to replace. */
        STAGED('i'),
        /** Jobs by id. */
        JOBS('j'),
        /** The number of a tenant's tables, in decimal digits, by account. */
        TABLE_COUNTS('k'),
        /** Attribute lists by number, in decimal digits. */
        ATTRIBUTE_LISTS('l'),
        /** Backup ids by owner. */
        OWNERS('o'),
        /** Ids of jobs by the backup that they read. */
        READERS('r'),
        /** Tables by name. */
        TABLES('t'),
        /** Tenants by account. */
        TENANTS('u');

        private final int kind;

        Entries(int kind) {
            this.kind = kind;
        }

        /** CATALOGUE: an entry. An empty name yields the first key of this kind. */
        public byte[] key(int group, String name) {
            return new BinaryWriter(64)
                    .putInt(group)
                    .putByte(kind)
                    .putRaw(name.getBytes(StandardCharsets.UTF_8))
                    .toByteArray();
        }

        /** CATALOGUE: after the last entry. */
        public byte[] end(int group) {
            return new BinaryWriter(5).putInt(group).putByte(kind + 1).toByteArray();
        }

        /** The name in a key of CATALOGUE; null when that is not one of these entries. */
        public String name(byte[] key) {
            return key[4] == kind ? new String(key, 5, key.length - 5, StandardCharsets.UTF_8) : null;
        }
    }

    /** CHANGES: the captures of a table. */
    public static byte[] captures(int group, int table) {
        return new BinaryWriter(8).putInt(group).putInt(table).toByteArray();
    }

    /** CHANGES: the position up to which each group's changes are applied to a global secondary index. */
    public static byte[] indexSources(int group, int index) {
        return new BinaryWriter(8).putInt(group).putInt(index).toByteArray();
    }

    /** CHANGES: a change of a table's item. */
    public static byte[] change(int group, int table, Position position) {
        return new BinaryWriter(CHANGE_BYTES)
                .putInt(group)
                .putInt(table)
                .putLong(position.index())
                .putInt(position.ordinal())
                .toByteArray();
    }

    /** CHANGES: the group's time. No table has the number 0. */
    public static byte[] groupTime(int group) {
        return new BinaryWriter(8).putInt(group).putInt(0).toByteArray();
    }

    /** CHANGES: the ranges of a table or index that sorted runs have loaded. */
    public static byte[] loadedRanges(int group, int number) {
        return new BinaryWriter(13)
                .putRaw(archives(group, number))
                .putByte(LOADED)
                .toByteArray();
    }

    /** CHANGES: the archiving progress of a table. */
    public static byte[] archives(int group, int table) {
        return new BinaryWriter(12).putInt(group).putInt(0).putInt(table).toByteArray();
    }

    /** The table of a key in CHANGES; −1 when it is not the key of a change. */
    public static int tableOfChange(byte[] key) {
        return key.length == CHANGE_BYTES ? new BinaryReader(key, 4).getInt() : -1;
    }

    /** CHANGES: the first key after a change, whether or not there is one at that position. */
    public static byte[] changesAfter(int group, int table, Position position) {
        return new BinaryWriter(21)
                .putRaw(change(group, table, position))
                .putByte(0)
                .toByteArray();
    }

    /** CHANGES: a key after all changes of a table. */
    public static byte[] changesEnd(int group, int table) {
        return new BinaryWriter(8).putInt(group).putInt(table + 1).toByteArray();
    }

    /** CATALOGUE: the sweep settings. */
    public static byte[] sweeps(int group) {
        return new BinaryWriter(5).putInt(group).putByte(SWEEPS).toByteArray();
    }

    /** CATALOGUE: the pool's quotas. */
    public static byte[] quotas(int group) {
        return new BinaryWriter(5).putInt(group).putByte(QUOTAS).toByteArray();
    }

    /** CATALOGUE: the pool's predecessors and the tables that it holds back. */
    public static byte[] takeover(int group) {
        return new BinaryWriter(5).putInt(group).putByte(TAKEOVER).toByteArray();
    }

    /** CATALOGUE: the state of the comparison of replicas, which data groups have too. */
    public static byte[] comparison(int group) {
        return new BinaryWriter(5).putInt(group).putByte(COMPARISON).toByteArray();
    }

    /** CATALOGUE: the total size of all attribute lists. */
    public static byte[] attributeListBytes(int group) {
        return new BinaryWriter(5).putInt(group).putByte(ATTRIBUTE_LIST_BYTES).toByteArray();
    }

    /** CATALOGUE: which members hold which groups. */
    public static byte[] placement(int group) {
        return new BinaryWriter(5).putInt(group).putByte(PLACEMENT).toByteArray();
    }

    /** EXPIRY: the group's TTL state for a table. */
    public static byte[] expiryState(int group, int table) {
        return new BinaryWriter(8).putInt(group).putInt(table).toByteArray();
    }

    /** EXPIRY: the first key of the items that expire at a second, which is not negative. */
    public static byte[] expiriesFrom(int group, int table, long second) {
        return new BinaryWriter(16).putInt(group).putInt(table).putLong(second).toByteArray();
    }

    /** EXPIRY: a key after all entries of a table. */
    public static byte[] expiriesEnd(int group, int table) {
        return new BinaryWriter(8).putInt(group).putInt(table + 1).toByteArray();
    }

    /** EXPIRY: an item that expires at a second. */
    public static byte[] expiry(int group, int table, long second, Bytes position) {
        byte[] bytes = position.array();
        return new BinaryWriter(bytes.length + EXPIRY_BYTES)
                .putInt(group)
                .putInt(table)
                .putLong(second)
                .putRaw(bytes)
                .toByteArray();
    }

    /** The second in a key of EXPIRY. */
    public static long expirySecond(byte[] key) {
        return new BinaryReader(key, 8).getLong();
    }

    /** META: the marker of an import in progress. */
    public static byte[] importing(int group) {
        return ofReplica(group, IMPORTING);
    }

    /** META: the group's applied position. */
    public static byte[] applied(int group) {
        return ofReplica(group, APPLIED);
    }

    /** META: the marker of a group that a split created and that still must be bootstrapped. */
    public static byte[] bootstrap(int group) {
        return ofReplica(group, BOOTSTRAP);
    }

    /** Returns the group of a key in META. */
    public static int groupOfReplicaKey(byte[] key) {
        return ByteBuffer.wrap(key).getInt(1);
    }

    private static byte[] ofReplica(int group, int what) {
        return new BinaryWriter(6)
                .putByte(META_GROUP)
                .putInt(group)
                .putByte(what)
                .toByteArray();
    }

    /** Returns the counterpart in another data group of a key that begins with its group, or of that group's end. */
    public static byte[] transposed(byte[] key, int group, int other) {
        ByteBuffer result = ByteBuffer.wrap(key.clone());
        return result.putInt(0, result.getInt(0) - group + other).array();
    }

    /** STATISTICS, REQUESTS, CATALOGUE, CHANGES, EXPIRY, TRANSACTIONS: the first key of a group. */
    public static byte[] groupFrom(int group) {
        return new BinaryWriter(4).putInt(group).toByteArray();
    }

    /** STATISTICS, REQUESTS, CATALOGUE, CHANGES, EXPIRY, TRANSACTIONS: a key after all keys of a group. */
    public static byte[] groupTo(int group) {
        // The catalogue's −1 is FF FF FF FF, which has no four-byte successor. Its keys continue with a byte below FF.
        return group == -1
                ? new BinaryWriter(5).putInt(group).putByte(0xFF).toByteArray()
                : new BinaryWriter(4).putInt(group + 1).toByteArray();
    }

    static byte[] withId(byte[] prefix, UUID id) {
        return new BinaryWriter(prefix.length + 16)
                .putRaw(prefix)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .toByteArray();
    }
}
