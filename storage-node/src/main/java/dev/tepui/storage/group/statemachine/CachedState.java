package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.retry.RequestFilter;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.transaction.OpenTransactions;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.PrefetchedItems;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;

/** The store as a group's applying thread sees it. It serves the lookups that every write makes from memory. */
record CachedState(OpenTransactions transactions, RequestFilter requests, PrefetchedItems items) implements PointView {
    /** Loads the state. Every later change of it must be reported to {@link #written}. */
    CachedState(Store store, int group, PrefetchedItems items) {
        this(new OpenTransactions(store, group), new RequestFilter(store, group), items);
    }

    @Override
    public byte[] get(Family family, byte[] key) {
        return family == Family.REQUESTS && !requests.mayContain(key) ? null : transactions.get(family, key);
    }

    /** Follows a batch that the store has applied. */
    void written(WriteBatch batch) {
        transactions.written(batch);
        requests.written(batch);
        items.written(batch);
    }
}
