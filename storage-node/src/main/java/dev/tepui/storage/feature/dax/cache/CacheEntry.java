package dev.tepui.storage.feature.dax.cache;

import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.feature.dax.cache.Invalidations.Lease;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;

/** What the cache stores. */
public sealed interface CacheEntry {
    /** The objects of an entry, of its request and of the cache's own nodes. */
    int ENTRY_BYTES = 512;

    /** A lease with its own watch, or a partition key in a plan. */
    int REFERENCE_BYTES = 256;

    /** The estimated heap size. */
    long bytes();

    /** Whether the entry may still be served. */
    boolean isFresh(long nowNanos);

    /**
     * An item that a batch has read. Other batches that contain its key share it.
     *
     * @param item null if it does not exist
     */
    record Item(Bytes item, Lease lease) implements CacheEntry {
        @Override
        public long bytes() {
            return ENTRY_BYTES + REFERENCE_BYTES + (item == null ? 0 : item.array().length);
        }

        @Override
        public boolean isFresh(long nowNanos) {
            return lease.isValid(nowNanos);
        }
    }

    /**
     * An encoded response, with all that is needed to authorize, admit and audit its request without parsing it.
     *
     * @param body the request as JSON
     * @param hash the hash by which the request takes turns with others for its table
     */
    record Response(
            byte[] encoded,
            Structure request,
            byte[] body,
            List<ItemPlan> plans,
            int hash,
            List<Lease> leases,
            long bytes)
            implements CacheEntry {
        @Override
        public boolean isFresh(long nowNanos) {
            for (int i = 0; i < leases.size(); i++) {
                if (!leases.get(i).isValid(nowNanos)) {
                    return false;
                }
            }
            return true;
        }
    }
}
