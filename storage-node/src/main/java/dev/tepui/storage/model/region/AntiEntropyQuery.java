package dev.tepui.storage.model.region;

import dev.tepui.storage.model.item.Bytes;
import java.util.List;

/**
 * A read-only query that one region sends to another during anti-entropy, to find out whether both have the same items
 * of a table.
 */
public sealed interface AntiEntropyQuery {
    /** The table's name. */
    String table();

    /** The table's ID in the receiving region. */
    String tableId();

    /**
     * Requests the checksums of one page of items.
     *
     * @param beforeMillis only items with an earlier version timestamp are included
     * @param after the start of the page, from the previous response; null for the first page
     */
    record Sum(String table, String tableId, long beforeMillis, Bytes after) implements AntiEntropyQuery {}

    /** Asks which of these item versions the receiving region is missing, or has with other content. */
    record Find(String table, String tableId, List<ItemVersionSummary> items) implements AntiEntropyQuery {}

    /** The response to a query. */
    sealed interface Response {}

    /**
     * The response to {@link Sum}.
     *
     * @param next the start of the next page; null after the last page
     */
    record Sums(SliceDigests slices, Bytes next) implements Response {}

    /**
     * The response to {@link Find}.
     *
     * @param items the zero-based list indexes of the versions that have not arrived
     * @param conflicts the items that have the same version timestamp in the responding region, but different content
     */
    record Missing(List<Integer> items, List<Conflict> conflicts) implements Response {}

    /**
     * An item with different content under the same version timestamp.
     *
     * @param item its zero-based index in the list
     * @param digest the digest of the content in the responding region
     */
    record Conflict(int item, long digest) {}
}
