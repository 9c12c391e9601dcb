package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.StoppedLog;
import dev.tepui.storage.group.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the entries of a {@link CrashMarker} one at a time, before their replica starts. They are committed, so this
 * needs no quorum. Groups take turns, so that one group's crash is not blamed on another. Blocks.
 */
record SuspectReplay(int group, StateMachine state, StoppedLog log, CrashMarker marker) {

    private static final Logger LOG = LoggerFactory.getLogger(SuspectReplay.class);

    /** Returns the poison entry, if there is one. The next process then tries it once more. */
    Optional<StateMachine.Entry> run(CrashMarker.Suspects suspects) {
        List<StateMachine.Entry> entries = new ArrayList<>();
        if (tryApplyBefore(suspects.firstIndex(), suspects.last())) {
            log.replay(state.applied().index(), suspects.last().index(), entries::addAll);
        }
        for (StateMachine.Entry entry : entries) {
            boolean hasCrashed = suspects.isIsolated() && entry.index() == suspects.firstIndex();
            if (hasCrashed || !tryApply(entry, suspects.last())) {
                marker.write(new CrashMarker.Suspects(entry.index(), suspects.last(), false));
                return Optional.of(entry);
            }
        }
        marker.clear();
        return Optional.empty();
    }

    /** Applies the entries before an index. Returns false if the log does not reach the later, committed position. */
    boolean tryApplyBefore(long index, StateMachine.Position committed) {
        long applied = state.applied().index();
        if (!log.reaches(applied, committed)) {
            return false;
        }
        log.replay(applied, index - 1, new MarkingStateMachine(state, marker, index, neverLeads -> {})::applyAll);
        return true;
    }

    private boolean tryApply(StateMachine.Entry entry, StateMachine.Position last) {
        marker.write(new CrashMarker.Suspects(entry.index(), last, true));
        try {
            state.applyAll(List.of(entry));
            return true;
        } catch (StoreException ofTheDisk) {
            marker.clear();
            throw ofTheDisk;
        } catch (RuntimeException | Error e) {
            LOG.error("cannot apply a Raft log entry group={} index={}", group, entry.index(), e);
            return false;
        }
    }
}
