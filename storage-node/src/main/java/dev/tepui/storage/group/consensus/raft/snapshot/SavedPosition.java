package dev.tepui.storage.group.consensus.raft.snapshot;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code position} of a snapshot directory, such as "flushed 120 3" or "exported 120 3". It holds the state
 * machine's last applied index and term, and whether the state itself is stored next to it under {@code state/}.
 * JRaft's own metadata is unsuitable, because its index may belong to an entry that the state machine never sees. On
 * disk, never change.
 */
public record SavedPosition(boolean exported, StateMachine.Position position) {
    public static final String FILE = "position";
    public static final String STATE = "state";

    private static final String EXPORTED = "exported";
    private static final String FLUSHED = "flushed";

    public void write(Path directory) throws IOException {
        String text = (exported ? EXPORTED : FLUSHED) + " " + position.index() + " " + position.term() + "\n";
        DurableFiles.write(directory.resolve(FILE), text.getBytes(StandardCharsets.UTF_8));
    }

    public static SavedPosition read(Path directory) throws IOException {
        String text = Files.readString(directory.resolve(FILE));
        String[] words = text.strip().split(" ");
        if (words.length != 3 || !(words[0].equals(EXPORTED) || words[0].equals(FLUSHED))) {
            throw new IOException(
                    "the Raft snapshot is damaged: " + directory.resolve(FILE) + " contains '" + text.strip() + "'");
        }
        return new SavedPosition(
                words[0].equals(EXPORTED),
                new StateMachine.Position(Long.parseLong(words[1]), Long.parseLong(words[2])));
    }
}
