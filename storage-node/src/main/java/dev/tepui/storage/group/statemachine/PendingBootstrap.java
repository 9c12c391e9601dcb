package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.pool.GroupLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * The record of a group that a split has created and that has no replica on this node yet. Its state is in the store as
 * of {@code position}: {@code new GroupStateMachine(Shard.of(layout, child), store)} loads it, and its log starts after
 * that position. The record is written in the batch that splits the parent, so it is equally durable; see
 * {@link Store#flush}.
 *
 * <p>If the replica is not to be bootstrapped here, delete its state with {@link GroupStateMachine#remove}, which also
 * removes this record.
 *
 * <p>The value is: version 01 · parent 4 · index 8 · term 8 · number varint · (voter)*.
 *
 * @param parent the group that was split
 * @param child the new group
 * @param position the position of its state, after which its own log starts
 * @param voters the voters named in {@code Command.SplitGroup}
 */
public record PendingBootstrap(int parent, int child, StateMachine.Position position, List<String> voters) {
    private static final int VERSION = 1;

    /** Returns all pending bootstraps in a store, ordered by new group. */
    public static List<PendingBootstrap> all(ReadView store) {
        List<PendingBootstrap> all = new ArrayList<>();
        // Not a scan, because the other keys under META belong to other components.
        for (int child = 1; child < GroupLayout.GROUPS_MAX; child++) {
            byte[] value = store.get(Family.META, StoreLayout.bootstrap(child));
            if (value != null) {
                all.add(decode(child, value));
            }
        }
        return all;
    }

    /**
     * Deletes the record once the group has been bootstrapped here. Durable after the store's next flush. Idempotent.
     */
    public void markDone(Store store) {
        WriteBatch batch = new WriteBatch();
        batch.delete(Family.META, StoreLayout.bootstrap(child));
        store.write(batch);
    }

    void save(WriteBatch writes) {
        BinaryWriter out = new BinaryWriter(128)
                .putByte(VERSION)
                .putInt(parent)
                .putLong(position.index())
                .putLong(position.term());
        out.putStrings(voters);
        writes.put(Family.META, StoreLayout.bootstrap(child), out.toByteArray());
    }

    private static PendingBootstrap decode(int child, byte[] value) {
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("pending bootstrap of unknown version " + version);
        }
        PendingBootstrap bootstrap = new PendingBootstrap(
                in.getInt(),
                child,
                new StateMachine.Position(in.getLong(), in.getLong()),
                List.copyOf(in.getList(BinaryReader::getString)));
        in.expectEnd();
        return bootstrap;
    }
}
