package dev.tepui.storage.simulation.consensus;

/** What a replica has on disk: a range of its group's {@link GroupHistory}. It survives a crash. */
final class ReplicaLog {
    final int identity;

    /** The configuration before the first entry, as far as the replica knows it. */
    final Members initial;

    /** The last entry that has been removed, because the state machine has flushed it. */
    long purged;

    long last;

    ReplicaLog(int identity, Members initial, long start) {
        this.identity = identity;
        this.initial = initial;
        purged = start;
        last = start;
    }
}
