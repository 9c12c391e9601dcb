package dev.tepui.storage.group.consensus.raft.log;

import dev.tepui.storage.group.consensus.StateMachine.Position;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.task.OperationalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far each group's log is known to be committed. JRaft does not store that, and a crash loses what the store has
 * applied since its last flush. The file is a hint and is not synced: an old or missing one only limits what a replica
 * without a leader can serve. On disk, never change: one line {@code group index term completeUntilMillis} per group.
 */
public final class CommitMarks {
    private static final Logger LOG = LoggerFactory.getLogger(CommitMarks.class);

    /** @param completeUntilMillis see {@code QuorumRecovery.StalledReplica} */
    public record Mark(Position committed, long completeUntilMillis) {
        static final Mark NONE = new Mark(new Position(0, 0), 0);
    }

    private final Path file;
    private final Map<Integer, Mark> marks = new ConcurrentSkipListMap<>();
    private String saved = "";

    public CommitMarks(Path file) {
        this.file = file;
        try {
            if (Files.exists(file)) {
                Files.readAllLines(file).forEach(this::parse);
            }
        } catch (IOException | IllegalArgumentException damaged) {
            LOG.warn("ignoring unreadable commit marks file={} reason={}", file, FailureText.of(damaged));
            marks.clear();
        }
    }

    private void parse(String line) {
        String[] words = line.split(" ");
        if (words.length != 4) {
            throw new IllegalArgumentException("a line has " + words.length + " fields");
        }
        Position committed = new Position(Long.parseLong(words[1]), Long.parseLong(words[2]));
        marks.put(Integer.valueOf(words[0]), new Mark(committed, Long.parseLong(words[3])));
    }

    public Mark of(int group) {
        return marks.getOrDefault(group, Mark.NONE);
    }

    /** Raises a group's mark; neither part ever decreases. */
    public void advance(int group, Position applied, long completeUntilMillis) {
        Mark before = of(group);
        Position committed = applied.index() > before.committed().index() ? applied : before.committed();
        marks.put(group, new Mark(committed, Math.max(completeUntilMillis, before.completeUntilMillis())));
    }

    public void remove(int group) {
        marks.remove(group);
    }

    /** Replaces the file if a mark has changed. Blocks. */
    public synchronized void save() {
        String text = marks.entrySet().stream()
                .map(entry -> entry.getKey() + " " + text(entry.getValue()) + "\n")
                .collect(Collectors.joining());
        if (text.equals(saved)) {
            return;
        }
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.move(Files.writeString(temporary, text), file, StandardCopyOption.ATOMIC_MOVE);
            saved = text;
        } catch (IOException e) {
            throw new OperationalException("cannot write " + file + ": " + FailureText.of(e));
        }
    }

    private static String text(Mark mark) {
        return mark.committed().index() + " " + mark.committed().term() + " " + mark.completeUntilMillis();
    }
}
