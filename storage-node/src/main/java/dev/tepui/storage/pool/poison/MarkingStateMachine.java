package dev.tepui.storage.pool.poison;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.StoreException;
import java.nio.file.Path;
import java.util.List;

/**
 * Leaves a {@link CrashMarker} for a batch that fails. A process that runs out of memory ends at once, so a batch is
 * also marked in advance if it was in the log at the start. A new entry costs nothing, and is marked at its second
 * crash.
 *
 * @param lastIndexAtStart the end of the log when the replica started
 */
record MarkingStateMachine(StateMachine state, CrashMarker marker, long lastIndexAtStart) implements StateMachine {

    @Override
    public List<byte[]> apply(List<Entry> entries) {
        boolean isReplay = entries.getFirst().index() <= lastIndexAtStart;
        if (isReplay) {
            marker.write(CrashMarker.Suspects.of(entries));
        }
        try {
            List<byte[]> replies = state.apply(entries);
            if (isReplay) {
                marker.clear();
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
    public void arrived(Arrival arrival) {
        state.arrived(arrival);
    }

    @Override
    public void lead(long term) {
        state.lead(term);
    }

    @Override
    public boolean canBeReplayed() {
        return state.canBeReplayed();
    }

    @Override
    public Position applied() {
        return state.applied();
    }

    @Override
    public Position flush() {
        return state.flush();
    }

    @Override
    public Position exportTo(Path directory) {
        return state.exportTo(directory);
    }

    @Override
    public Position importFrom(Path directory) {
        return state.importFrom(directory);
    }
}
