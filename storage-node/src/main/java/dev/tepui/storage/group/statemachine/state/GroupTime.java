package dev.tepui.storage.group.statemachine.state;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.StoreLayout;

/**
 * The logical time of a group's log: the latest time that was marked in the log or that a transaction brought from
 * another group. Invariant: it never decreases. See {@code docs/decisions/backup-and-restore.md}.
 */
public record GroupTime(int group) {
    private static final int VERSION = 1;

    /**
     * Returns the time in epoch milliseconds, or 0 if it has never been set. Only a backup marks a fraction of a
     * second.
     */
    public long of(PointView view) {
        byte[] value = view.get(Family.CHANGES, StoreLayout.groupTime(group));
        if (value == null) {
            return 0;
        }
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("group time of unknown version " + version);
        }
        long millis = in.getVarint();
        in.expectEnd();
        return millis;
    }

    /** The first recovery point that has every change up to a time. */
    public static long nextSecond(long millis) {
        return Math.ceilDiv(millis + 1, 1_000) * 1_000;
    }

    /** Advances the time to at least {@code millis} and returns the resulting time. */
    public long raise(ApplyContext step, long millis) {
        long before = of(step.before());
        if (millis <= before) {
            return before;
        }
        byte[] value = new BinaryWriter(10).putByte(VERSION).putVarint(millis).toByteArray();
        step.writes().put(Family.CHANGES, StoreLayout.groupTime(group), value);
        return millis;
    }
}
