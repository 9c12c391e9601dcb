package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.group.consensus.ForwardingStateMachine;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.StoreException;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Leaves a {@link CrashMarker} for a batch that fails. A process that runs out of memory ends at once, so a batch is
 * also marked in advance if it was in the log at the start. A new entry costs nothing, and is marked at its second
 * crash.
 */
final class MarkingStateMachine extends ForwardingStateMachine {

    private final CrashMarker marker;
    private final long lastIndexAtStart;
    private final LongConsumer acknowledged;
    private volatile long ledTerm;

    /**
     * @param lastIndexAtStart the end of the log when the replica started
     * @param acknowledged receives the last index of each batch that the replica has applied as its proposer
     */
    MarkingStateMachine(StateMachine state, CrashMarker marker, long lastIndexAtStart, LongConsumer acknowledged) {
        super(state);
        this.marker = marker;
        this.lastIndexAtStart = lastIndexAtStart;
        this.acknowledged = acknowledged;
    }

    @Override
    public List<byte[]> apply(List<Entry> entries) {
        boolean isReplay = entries.getFirst().index() <= lastIndexAtStart;
        if (isReplay) {
            marker.write(CrashMarker.Suspects.of(entries));
        }
        try {
            List<byte[]> replies = super.apply(entries);
            if (isReplay) {
                marker.clear();
            }
            if (entries.getFirst().term() == ledTerm) {
                acknowledged.accept(entries.get(replies.size() - 1).index());
            }
            return replies;
        } catch (StoreException ofTheDisk) {
            marker.clear();
            throw ofTheDisk;
        } catch (RuntimeException | Error e) {
            marker.write(CrashMarker.Suspects.of(entries));
            throw e;
        }
    }

    @Override
    public void lead(long term) {
        ledTerm = term;
        super.lead(term);
    }
}
