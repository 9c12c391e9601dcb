package dev.tepui.storage.group.statemachine.state;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.PlacementCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The hash range that a group owns, and the splits that moved the rest of its former range to other groups. Part of the
 * group's replicated state. Immutable.
 *
 * <p>The value is: version 01 · first hash 2 · last hash 2 · last hash ever owned 2 · end of the wait varint · splits,
 * see PlacementCodec.
 *
 * @param lastEver the highest hash that the group ever owned; hashes above {@code shard}'s range have moved to other
 *     groups
 * @param waitsUntilMillis until this request time the group prepares no new transactions, so that it can be split as
 *     soon as none is prepared; 0 if no split is pending
 * @param splits the splits of this group and of its ancestors, in order
 */
public record HashOwnership(Shard shard, int lastEver, long waitsUntilMillis, List<Split> splits) {
    private static final int VERSION = 1;

    /** Transactions take milliseconds, and nodes retry one for half a second. On disk: never change. */
    static final long WAIT_MILLIS = 400;

    /** On disk: never change. */
    static final long WAIT_PAUSE_MILLIS = 3_600;

    /** Creates the ownership of a group that was never involved in a split. */
    public HashOwnership(Shard shard) {
        this(shard, shard.lastHash(), 0, List.of());
    }

    /** Reads the ownership from the group's state. */
    public static HashOwnership of(ReadView view, Shard first) {
        byte[] value = first.isCatalogue() ? null : view.get(Family.STATISTICS, StoreLayout.ownership(first.group()));
        return value == null ? new HashOwnership(first) : decode(first.group(), value);
    }

    public static HashOwnership decode(int group, byte[] value) {
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("hash ownership of unknown version " + version);
        }
        HashOwnership ownership = new HashOwnership(
                new Shard(group, in.getShort(), in.getShort()),
                in.getShort(),
                in.getVarint(),
                List.copyOf(PlacementCodec.getSplits(in)));
        in.expectEnd();
        return ownership;
    }

    public byte[] encode() {
        BinaryWriter out = new BinaryWriter(16 + 24 * splits.size())
                .putByte(VERSION)
                .putShort(shard.firstHash())
                .putShort(shard.lastHash())
                .putShort(lastEver)
                .putVarint(waitsUntilMillis);
        return PlacementCodec.putSplits(out, splits).toByteArray();
    }

    public void save(WriteBatch writes) {
        writes.put(Family.STATISTICS, StoreLayout.ownership(shard.group()), encode());
    }

    /** Returns the group to which a hash has moved, or null if this group still owns it or never did. */
    Integer givenTo(int hash) {
        if (hash <= shard.lastHash() || hash > lastEver) {
            return null;
        }
        return splits.stream()
                .filter(split -> split.parent() == shard.group() && split.firstHash() <= hash)
                .max(Comparator.comparing(Split::firstHash))
                .map(Split::child)
                .orElse(null);
    }

    /** Returns the group that received the first of the command's hashes that has moved, or null if none has. */
    public Integer givenTo(Command command) {
        return isWhole() ? null : givenTo(RequiredHashes.of(command));
    }

    /** Like {@link #givenTo(Command)}, for a read. */
    public Integer givenTo(Read read) {
        return isWhole() ? null : givenTo(RequiredHashes.of(read));
    }

    /** Most groups have never been split. */
    private boolean isWhole() {
        return shard.lastHash() == lastEver;
    }

    private Integer givenTo(IntStream hashes) {
        return hashes.mapToObj(this::givenTo)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns the group that received the first moved hash of a range of positions, or null if none has moved. */
    public Integer givenTo(Bytes from, Bytes toOrNull) {
        int first = RequiredHashes.first(from);
        int last = toOrNull == null ? first : RequiredHashes.last(toOrNull);
        return last > shard.lastHash() ? givenTo(Math.max(first, shard.lastHash() + 1)) : null;
    }

    /** Returns the split that created {@code child} from this group, or null if there is none. */
    public Split splitFor(int child) {
        return splits.stream()
                .filter(split -> split.parent() == shard.group() && split.child() == child)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the split that created this group, then the one that created its parent, and so on. Empty for an initial
     * group of the pool.
     */
    public List<Split> origins() {
        List<Split> origins = new ArrayList<>();
        int group = shard.group();
        for (Split split : splits.reversed()) {
            if (split.child() == group) {
                origins.add(split);
                group = split.parent();
            }
        }
        return origins;
    }

    /** Returns the position up to which the changes of this group's items are in the parent group. */
    public Position begin() {
        List<Split> origins = origins();
        return origins.isEmpty()
                ? Position.START
                : Position.endOf(origins.getFirst().index());
    }

    public boolean canBeSplit(int child, int firstHash) {
        return child > shard.group() && firstHash > shard.firstHash() && firstHash <= shard.lastHash();
    }

    /**
     * Returns the ownership while a split waits for prepared transactions. A transaction that is stuck because its
     * coordinator has no quorum must not block others for that long. New transactions are therefore accepted most of
     * the time, and paused briefly whenever the group retries the split.
     */
    public HashOwnership waiting(long nowMillis) {
        boolean isOver = waitsUntilMillis == 0 || nowMillis >= waitsUntilMillis + WAIT_PAUSE_MILLIS;
        return isOver ? new HashOwnership(shard, lastEver, nowMillis + WAIT_MILLIS, splits) : this;
    }

    /** Returns the ownership that remains with this group after a split. */
    public HashOwnership without(Split split) {
        return new HashOwnership(
                new Shard(shard.group(), shard.firstHash(), split.firstHash() - 1), lastEver, 0, with(split));
    }

    /** Returns the ownership of the new group after a split. */
    public HashOwnership child(Split split) {
        Shard upper = new Shard(split.child(), split.firstHash(), shard.lastHash());
        return new HashOwnership(upper, upper.lastHash(), 0, with(split));
    }

    private List<Split> with(Split split) {
        List<Split> all = new ArrayList<>(splits);
        all.add(split);
        return List.copyOf(all);
    }
}
