package dev.tepui.storage.simulation.history;

import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What a request does to one item.
 *
 * @param requires the states in which it can have happened, given its condition and its response
 * @param effect null for a read
 */
public record Access(String key, Predicate<Version> requires, UnaryOperator<Version> effect) {
    public static Access read(String key, Version seen) {
        return new Access(key, seen::equals, null);
    }

    /** Returns the same access with the knowledge that it has found this state. */
    public Access seeing(Version before) {
        return new Access(key, requires.and(before::equals), effect);
    }

    /** Returns the access that has happened instead if the condition has failed. */
    public Access failed() {
        return new Access(key, requires.negate(), null);
    }
}
