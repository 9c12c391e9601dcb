package dev.tepui.storage.group.consensus;

import dev.tepui.storage.group.store.ExportedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A group's state at one position, as files of which only one is on disk at a time. It pins a snapshot of the store
 * until it is closed. Not thread-safe.
 */
public final class StateExport implements AutoCloseable {
    /** An export is aborted if its receiver requests nothing for this long. */
    public static final long IDLE_MAX_MILLIS = 30_000;

    private final StateMachine.Position position;
    private final List<String> names;
    private final Map<String, ExportedFile> unwritten;
    private final Runnable release;
    private Path staged;

    /** @param release releases the snapshot from which the files are written */
    public StateExport(StateMachine.Position position, Map<String, ExportedFile> files, Runnable release) {
        this.position = position;
        this.names = List.copyOf(files.keySet());
        this.unwritten = new HashMap<>(files);
        this.release = release;
    }

    public StateMachine.Position position() {
        return position;
    }

    public List<String> names() {
        return names;
    }

    /**
     * Replaces the file of the previous call with another one, and returns its path. No file is written twice, because
     * its bytes would differ from those that the receiver has. Blocks.
     */
    public Path stage(String name, Path directory) throws IOException {
        if (staged != null && staged.endsWith(name)) {
            return staged;
        }
        ExportedFile next = unwritten.remove(name);
        if (next == null) {
            throw new NoSuchFileException(name);
        }
        if (staged != null) {
            Files.deleteIfExists(staged);
            staged = null;
        }
        Path file = directory.resolve(name);
        next.writeTo(file);
        staged = file;
        return file;
    }

    /** The caller deletes the directory. */
    @Override
    public void close() {
        release.run();
    }
}
