package dev.tepui.storage.group.consensus.raft.replica;

import dev.tepui.storage.group.consensus.Replica;

/**
 * Derives a replica's {@link Replica.Progress} from regular polls. It counts polls instead of time, so that a paused
 * process does not look stuck. Pure; not thread-safe.
 */
public final class ApplyWatch {
    /** Ten seconds. */
    public static final int STALLED_POLLS = 40;

    /** Two minutes. */
    static final int HUNG_POLLS = 480;

    private long lastPosition = -1;
    private int waitingPolls;
    private int busyPolls;

    /**
     * @param position changes whenever the replica applies anything
     * @param isBusy whether committed entries or other events are in its queue
     * @param isBehind whether it waits for a Raft snapshot or for entries that its leader has committed
     */
    Replica.Progress poll(long position, boolean isBusy, boolean isBehind) {
        boolean isUnchanged = position == lastPosition;
        lastPosition = position;
        waitingPolls = isUnchanged && (isBusy || isBehind) ? waitingPolls + 1 : 0;
        busyPolls = isUnchanged && isBusy ? busyPolls + 1 : 0;
        if (busyPolls >= STALLED_POLLS) {
            return busyPolls >= HUNG_POLLS ? Replica.Progress.HUNG : Replica.Progress.STUCK;
        }
        return waitingPolls >= STALLED_POLLS ? Replica.Progress.BEHIND : Replica.Progress.NORMAL;
    }
}
