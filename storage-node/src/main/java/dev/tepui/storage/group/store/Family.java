package dev.tepui.storage.group.store;

import java.util.stream.Stream;

/**
 * The column families of a node's store, each a sorted key space. There are few on purpose: keys include the table's
 * id, so a new table needs no new family (a thousand RocksDB column families take 76 MB and 1.8 s to open).
 *
 * <p>The names are on disk: never change one.
 */
public enum Family {
    /** Items of all tables. The layout of all families is in {@code encoding.StoreLayout}. */
    ITEMS("items"),
    /**
     * Number and size of a table's items, per replication group, and whether the table has been dropped; sizes of item
     * collections.
     */
    STATISTICS("statistics"),
    /** Outcomes of recent requests, so that a retry is detected and not applied twice. */
    REQUESTS("requests"),
    /** Tables, members and placement: the state of the catalogue group. */
    CATALOGUE("catalogue"),
    /** The change logs of captured tables, and their consumers. */
    CHANGES("changes"),
    /** The expiry index of tables with TTL, in expiry order. */
    EXPIRY("expiry"),
    /** Prepared and decided transactions, their locks, and the tokens of recently committed ones. */
    TRANSACTIONS("transactions"),
    /** Replica metadata: the applied index and term, and any import in progress. */
    META("meta");

    private final String diskName;

    Family(String diskName) {
        this.diskName = diskName;
    }

    /** The family's name in the data directory. */
    public String diskName() {
        return diskName;
    }

    /** The inverse of {@link #diskName}. */
    public static Family named(String diskName) {
        return Stream.of(values())
                .filter(family -> family.diskName.equals(diskName))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("unknown family " + diskName));
    }
}
