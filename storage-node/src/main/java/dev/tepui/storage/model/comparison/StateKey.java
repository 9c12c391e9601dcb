package dev.tepui.storage.model.comparison;

import dev.tepui.storage.model.item.Bytes;

/**
 * A key in a group's state, or a bound between keys. The natural order is the order of a pass.
 *
 * @param family the name of a column family
 * @param key the stored key without the group's number, so that it is also valid in the groups of a split
 */
public record StateKey(String family, Bytes key) implements Comparable<StateKey> {
    /** Precedes all keys. */
    public static final StateKey START = new StateKey("", new Bytes(new byte[0]));

    /** Follows all keys. */
    public static final StateKey END = new StateKey("~", new Bytes(new byte[0]));

    public boolean isBefore(StateKey other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(StateKey other) {
        return family.equals(other.family) ? key.compareTo(other.key) : family.compareTo(other.family);
    }
}
