package dev.tepui.storage.group.statemachine.state;

import dev.tepui.storage.group.store.Family;

/** A key-value view of the state before a transition. It supports point reads only. */
@FunctionalInterface
public interface PointView {
    /** The value under {@code key}, or null. */
    byte[] get(Family family, byte[] key);

    /** Reports that the transition keeps this many more bytes in memory. May wait, but never affects a result. */
    default void retain(int bytes) {}
}
