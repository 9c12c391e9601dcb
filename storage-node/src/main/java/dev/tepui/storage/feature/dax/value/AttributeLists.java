package dev.tepui.storage.feature.dax.value;

import java.util.List;

/**
 * Maps lists of attribute names to the numbers that DAX sends instead of the names with each item. Clients cache the
 * numbers for their lifetime, so a number must never change its meaning, on any member.
 *
 * <p>Methods return immediately from this member's local state. If a lookup is needed first, they throw
 * {@link UnknownListException}, and the caller restarts its decoding or encoding afterwards. Thread-safe.
 */
public interface AttributeLists {
    /** The number of the empty list, which clients know without a lookup. */
    long EMPTY = 1;

    /** The names of a list, in order. */
    List<String> names(long number);

    /** The number of a list. Order matters, because each client sorts names by the rules of its language. */
    long number(List<String> names);
}
