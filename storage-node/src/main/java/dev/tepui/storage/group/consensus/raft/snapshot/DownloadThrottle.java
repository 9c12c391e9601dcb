package dev.tepui.storage.group.consensus.raft.snapshot;

import com.alipay.sofa.jraft.storage.SnapshotThrottle;
import com.alipay.sofa.jraft.util.Utils;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.CopySpace;
import java.util.concurrent.atomic.AtomicInteger;

/** Pauses a replica's download of a Raft snapshot while the volume has no room for it. Thread-safe. */
public final class DownloadThrottle implements SnapshotThrottle {
    /** JRaft asks once a second while it pauses. Compactions may free some space meanwhile. */
    private static final int PAUSES_BEFORE_REPORT = 5;

    private static final long PAUSE_MAX_MILLIS = 3_000;

    private final CopySpace space;
    private final AtomicInteger pauses = new AtomicInteger();
    private volatile boolean hadRoom;
    private volatile long askedMillis;

    public DownloadThrottle(CopySpace space) {
        this.space = space;
    }

    void beginDownload() {
        hadRoom = false;
        pauses.set(0);
    }

    @Override
    public long throttledByThroughput(long bytes) {
        askedMillis = Utils.monotonicMs();
        // JRaft deletes the files of a cancelled download only after the next one has begun.
        if (space.allowsReplacement()) {
            hadRoom = true;
        }
        boolean hasRoom = space.allowsMore();
        pauses.updateAndGet(before -> hasRoom ? 0 : before + 1);
        return hasRoom ? bytes : 0;
    }

    /** See {@link Replica#needsSpaceOfItsState}. */
    public boolean hasUsedUpRoom() {
        return hadRoom && pauses.get() >= PAUSES_BEFORE_REPORT && Utils.monotonicMs() - askedMillis < PAUSE_MAX_MILLIS;
    }
}
