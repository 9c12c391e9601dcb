package dev.tepui.storage.group.store;

import java.util.List;

/** Receives the damage that the store and the Raft log find. Thread-safe. */
@FunctionalInterface
public interface DamageReports {

    /** For temporary data, whose user learns of damage from the exception. */
    DamageReports NONE = (damage, reason) -> {};

    /** Reports damage, any number of times. The first report may block on the disk. */
    void report(Damage damage, String reason);

    /** Returns the suspected and confirmed damage on the volume, including what earlier processes have found. */
    default List<Damage> present() {
        return List.of();
    }

    /** Whether a read has failed, and it is not known yet whether the error persists. */
    default boolean hasSuspicions() {
        return false;
    }
}
