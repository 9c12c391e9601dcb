package dev.tepui.storage.group.consensus.raft.log;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.StoppedLog;
import dev.tepui.storage.group.consensus.raft.snapshot.SavedPosition;
import dev.tepui.storage.group.consensus.raft.snapshot.SnapshotDirectory;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** @param snapshots the directory of the group's Raft snapshots */
public record RaftStoppedLog(LogReplay log, Path snapshots) implements StoppedLog {

    @Override
    public long lastIndex() {
        return log.lastIndex();
    }

    @Override
    public boolean reaches(long applied, StateMachine.Position position) {
        return log.contains(position) && applied >= snapshotIndex();
    }

    @Override
    public boolean canResume(StateMachine state) {
        boolean awaitsImport = new SnapshotDirectory(snapshots)
                .latest()
                .filter(snapshot -> Files.exists(snapshot.resolve(SavedPosition.STATE)))
                .isPresent();
        return awaitsImport || StoppedLog.super.canResume(state);
    }

    @Override
    public long snapshotIndex() {
        Optional<Path> latest = new SnapshotDirectory(snapshots).latest();
        try {
            return latest.isEmpty()
                    ? 0
                    : SavedPosition.read(latest.get()).position().index();
        } catch (IOException e) {
            throw new StoreException("cannot read " + snapshots + ": " + FailureText.of(e), e);
        }
    }

    @Override
    public void replay(long after, long upTo, Consumer<List<StateMachine.Entry>> apply) {
        log.replay(after, upTo, apply);
    }

    @Override
    public int erase(long fromIndex, Predicate<byte[]> commands) {
        List<StateMachine.Entry> matching = new ArrayList<>();
        log.replay(
                fromIndex - 1,
                lastIndex(),
                batch -> batch.stream()
                        .filter(entry -> commands.test(entry.command()))
                        .forEach(matching::add));
        if (!matching.isEmpty()) {
            log.erase(matching);
        }
        return matching.size();
    }
}
