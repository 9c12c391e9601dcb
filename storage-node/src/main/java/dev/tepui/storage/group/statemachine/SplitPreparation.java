package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;

/** Holds a group's {@link SplitCopy} until its split happens. Used only by the applying thread. */
final class SplitPreparation {
    private final Store store;
    private final int group;

    /** Null unless a split is being prepared. */
    private SplitCopy copy;

    SplitPreparation(Store store, int group) {
        this.store = store;
        this.group = group;
    }

    /** Does not change the group's own state, so the reply may differ between replicas. */
    Reply advance(Command.PrepareSplit command, HashOwnership ownership) {
        boolean isPending = ownership.splitFor(command.child()) == null
                && ownership.canBeSplit(command.child(), command.firstHash());
        return !isPending || copyFor(command.child(), command.firstHash()).advance()
                ? new Reply.Done()
                : new Reply.Rejected(Reply.Rejected.Kind.RESOURCE_IN_USE, "the copy is incomplete");
    }

    /** Copies whatever remains. */
    void finish(Command.SplitGroup command) {
        copyFor(command.child(), command.firstHash()).finish();
        discard();
    }

    /** Follows a batch that the store has applied. */
    void written(WriteBatch batch) {
        if (copy != null) {
            copy.written(batch);
        }
    }

    void discard() {
        copy = null;
    }

    private SplitCopy copyFor(int child, int firstHash) {
        if (copy == null || !copy.isFor(child, firstHash)) {
            copy = SplitCopy.begin(store, group, child, firstHash);
        }
        return copy;
    }
}
