package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * A simulated group that receives random writes while two leaders archive it. It also records the expected history of
 * its table: every change with its time.
 */
final class ArchivedGroup {
    static final Archive ARCHIVE = new Archive("pool", "table", "continuous-1", 1);
    static final int GROUP = 0;
    static final KeyCodec KEYS = KeyCodec.of(new Table(
            7,
            "table",
            new TableDefinition(
                    "orders",
                    List.of(new AttributeDefinition("id", KeyType.N)),
                    List.of(new KeyElement("id", Role.HASH)),
                    List.of(),
                    List.of(),
                    BillingMode.PAY_PER_REQUEST,
                    null,
                    Options.NONE),
            Table.Status.ACTIVE,
            null,
            0));

    private static final int KEY_COUNT = 12;
    private static final long SECOND = 1_000;

    private final RandomGenerator random;
    private final MemoryObjectStore store;
    private final int number;

    /** The changes of all groups of the table, in order for each item. */
    private final List<Change> history;

    private final List<Change> log = new ArrayList<>();
    private final NavigableMap<Bytes, Bytes> items = new TreeMap<>();
    private final List<Leader> leaders = new ArrayList<>();

    /** The items locked by prepared transactions, with the group's time at the prepare. */
    private final Map<Integer, Long> prepared = new HashMap<>();

    private int firstHash;
    private int lastHash = GroupLayout.HASHES - 1;
    private long index = 1;
    private long millis = 1_000_000;

    ArchivedGroup(RandomGenerator random, MemoryObjectStore store, int number, List<Change> history) {
        this.random = random;
        this.store = store;
        this.number = number;
        this.history = history;
        leaders.add(new Leader());
        leaders.add(new Leader());
    }

    long millis() {
        return millis;
    }

    /** Performs one random action. */
    void step() {
        int key = random.nextInt(KEY_COUNT);
        switch (random.nextInt(10)) {
            case 0 -> millis += SECOND * (1 + random.nextInt(2));
            case 1 -> {
                if (owns(place(key))) {
                    prepared.putIfAbsent(key, millis);
                }
            }
            case 2, 3 -> finishTransaction();
            case 4, 5 -> leaders.get(random.nextInt(leaders.size())).work();
            default -> {
                if (owns(place(key)) && !prepared.containsKey(key)) {
                    write(key, millis);
                }
            }
        }
    }

    /** Archives all writes so far. */
    void settle() {
        prepared.clear();
        leaders.getFirst().copyChanges();
    }

    /** The position up to which the archive holds the group's changes. */
    Position end() {
        return leaders.stream()
                .map(leader -> leader.copied)
                .max(Position::compareTo)
                .orElseThrow();
    }

    /**
     * Splits the group at a random hash. Returns null if that is not possible now, as while transactions are prepared.
     */
    ArchivedGroup split(int child) {
        if (!prepared.isEmpty() || firstHash == lastHash) {
            return null;
        }
        ArchivedGroup other = new ArchivedGroup(random, store, child, history);
        index++;
        other.index = index;
        other.millis = millis;
        other.lastHash = lastHash;
        other.firstHash = firstHash + 1 + random.nextInt(lastHash - firstHash);
        lastHash = other.firstHash - 1;
        Bytes first = KeyCodec.hashes(other.firstHash, other.lastHash).from();
        other.items.putAll(items.tailMap(first, true));
        items.tailMap(first, true).clear();
        leaders.forEach(Leader::learnOfSplit);
        return other;
    }

    /** Describes the split that created this group, which must be the parent's latest {@link #split}. */
    GroupLayout.Split origin(int parent) {
        return new GroupLayout.Split(parent, number, firstHash, index, millis);
    }

    private boolean owns(KeyCodec.Key key) {
        return key.hash() >= firstHash && key.hash() <= lastHash;
    }

    private static KeyCodec.Key place(int key) {
        return KEYS.encode(Map.of("id", new AttributeValue.N(BigDecimal.valueOf(key))));
    }

    /** The coordinator's time is any time since the prepare; this group's time may already be later. */
    private void finishTransaction() {
        prepared.entrySet().stream().findFirst().ifPresent(part -> {
            long coordinator = part.getValue() + SECOND * random.nextInt(3);
            millis = Math.max(millis, coordinator);
            prepared.remove(part.getKey());
            write(part.getKey(), coordinator);
        });
    }

    private void write(int key, long afterMillis) {
        index += 1 + random.nextInt(2);
        KeyCodec.Key place = place(key);
        Bytes old = items.get(place.position());
        Bytes item = random.nextInt(3) == 0
                ? null
                : new Bytes(ItemCodec.encode(new Item(Map.of(
                        "id",
                        new AttributeValue.N(BigDecimal.valueOf(key)),
                        "at",
                        new AttributeValue.N(BigDecimal.valueOf(index))))));
        if (old == null && item == null) {
            return;
        }
        Change.Kind kind = old == null ? Change.Kind.INSERT : item == null ? Change.Kind.REMOVE : Change.Kind.MODIFY;
        Change change = new Change(
                new Position(index, random.nextInt(2)),
                index,
                kind,
                Change.Cause.CLIENT,
                place.hash(),
                place.bytes(),
                old,
                item,
                afterMillis);
        log.add(change);
        history.add(change);
        if (item == null) {
            items.remove(place.position());
        } else {
            items.put(place.position(), item);
        }
    }

    /**
     * A node that believes it leads the group. It continues from its own position, regardless of what another leader
     * has written.
     */
    private final class Leader {
        private final ArchiveWriter writer = new ArchiveWriter(store, ARCHIVE, number);
        private Position copied = Position.START;
        private FullCopy copy;

        /** The last item read for the copy; null once all have been read. */
        private Bytes read;

        void work() {
            if (random.nextInt(3) == 0) {
                copyChanges();
            } else if (copy == null) {
                copy = writer.copy(KEYS, Position.endOf(index), UUID.randomUUID());
                read = new Bytes(new byte[0]);
            } else if (read == null) {
                copy.finish(millis + SECOND);
                copy = null;
            } else {
                copyItems();
            }
        }

        private void copyItems() {
            for (int left = random.nextInt(6); left > 0 && read != null; left--) {
                Map.Entry<Bytes, Bytes> next = items.higherEntry(read);
                if (next != null) {
                    copy.add(next.getValue());
                }
                read = next == null ? null : next.getKey();
            }
        }

        /** Aborts a copy that is still being read, because the group no longer owns all remaining items. */
        void learnOfSplit() {
            if (read != null) {
                copy = null;
            }
        }

        void copyChanges() {
            Position upTo = Position.endOf(index);
            long last = prepared.values().stream().reduce(millis, Math::min);
            writer.changes(
                    copied,
                    upTo,
                    last,
                    log.stream()
                            .filter(change -> change.position().isAfter(copied))
                            .toList());
            copied = upTo;
        }
    }
}
