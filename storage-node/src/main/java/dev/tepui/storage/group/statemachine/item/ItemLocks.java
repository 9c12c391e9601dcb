package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.TransactionCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.TransactionLayout;
import java.util.UUID;

/**
 * The locks that prepared transactions hold on a group's items. Invariant: an item is locked by at most one
 * transaction, exactly as long as a prepared part names it. While it is locked, only that transaction can change it,
 * although its table can still be dropped.
 */
public record ItemLocks(int group) {
    /** The transaction that has locked an item, or null. */
    public UUID owner(PointView view, ItemKey key) {
        byte[] id = view.get(Family.TRANSACTIONS, diskKey(key));
        return id == null ? null : TransactionCodec.getId(new BinaryReader(id));
    }

    public boolean isLocked(PointView view, ItemKey key) {
        return view.get(Family.TRANSACTIONS, diskKey(key)) != null;
    }

    public void lock(ApplyContext step, ItemKey key, UUID transaction) {
        step.writes()
                .put(
                        Family.TRANSACTIONS,
                        diskKey(key),
                        TransactionCodec.putId(new BinaryWriter(16), transaction)
                                .toByteArray());
    }

    public void unlock(ApplyContext step, ItemKey key) {
        step.writes().delete(Family.TRANSACTIONS, diskKey(key));
    }

    private byte[] diskKey(ItemKey key) {
        return TransactionLayout.lock(group, key.table(), key.hash(), key.key());
    }
}
