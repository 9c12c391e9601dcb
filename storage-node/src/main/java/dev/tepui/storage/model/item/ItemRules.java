package dev.tepui.storage.model.item;

/**
 * The versions of the rules by which an item is validated and encoded on a write. Replicas of all releases must produce
 * the same bytes, so the behaviour of an existing command never changes, and each command specifies its rules.
 */
public enum ItemRules {
    /**
     * The original rules, for commands that specify none. Sets keep their insertion order. Numbers count one byte per
     * pair of digits that holds significant ones, with pairs aligned at the decimal point. Removing a nested path of a
     * nonexistent item is rejected. An item that is too large with its index entries is rejected before its condition
     * is evaluated.
     */
    FIRST,
    /** DynamoDB's rules. */
    SERVICE,
    /** As {@link #SERVICE}, and a transaction is cancelled if its part in one group would copy or decode too much. */
    BOUNDED
}
