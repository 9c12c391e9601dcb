package dev.tepui.e2e.migration;

/** The behaviours of DynamoDB that the proxy adds to a pool, and counts when the migration encounters them. */
enum Fault {
    CLOSED_SHARD,
    SPLIT_SHARD,
    LATE_CHILD,
    LATE_PARENT,
    PAGED_LISTING,
    EMPTY_PAGE,
    EXPIRED_ITERATOR,
    THROTTLED_STREAM,
    THROTTLED_TABLE,
    SHUFFLED_SET,
    EXPIRY,
    TRIMMED_RECORDS,
    VANISHED_SHARD
}
