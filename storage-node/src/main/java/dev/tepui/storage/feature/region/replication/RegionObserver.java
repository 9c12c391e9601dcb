package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.region.ItemBatch;

/** Receives cross-region replication events. Implementations must be thread-safe and non-blocking. */
public interface RegionObserver {
    /** An observer that ignores all events. */
    RegionObserver NONE = new RegionObserver() {
        @Override
        public void sent(String region, int items) {}

        @Override
        public void arrived(String table, String region, long latencyMillis) {}

        @Override
        public void taken(String region, ItemBatch.Outcome outcome) {}

        @Override
        public void repaired(String region, long items) {}
    };

    /** Reports the number of item versions delivered to another region, whether or not they were new there. */
    void sent(String region, int items);

    /** Reports the replication latency of a local change that has reached another region. */
    void arrived(String table, String region, long latencyMillis);

    /** Reports how many items from another region were written here or arrived too late. */
    void taken(String region, ItemBatch.Outcome outcome);

    /** Reports the number of item versions that anti-entropy found missing in another region. */
    void repaired(String region, long items);
}
