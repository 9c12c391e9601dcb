package dev.tepui.storage.group.encryption;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Stores each key in a small file in one directory. Changes are durable on return. A replaced or deleted file is
 * overwritten first, so nothing of it remains on a disk that writes in place.
 */
final class KeyFiles {
    private static final String UNFINISHED = ".new";

    private final Path directory;

    KeyFiles(Path directory) {
        this.directory = directory;
    }

    Path directory() {
        return directory;
    }

    /** Returns the files by name, and removes those that a crash left half written or half destroyed. */
    Map<String, byte[]> readAll() {
        Map<String, byte[]> result = new TreeMap<>();
        if (!Files.exists(directory)) {
            return result;
        }
        try (Stream<Path> files = Files.list(directory)) {
            // The previous process may have died before it synced, and new data will depend on these keys.
            DurableFiles.syncDirectory(directory.getParent());
            DurableFiles.syncDirectory(directory);
            for (Path file : files.toList()) {
                if (file.toString().endsWith(UNFINISHED)) {
                    Files.delete(file);
                } else {
                    result.put(file.getFileName().toString(), Files.readAllBytes(file));
                }
            }
            return result;
        } catch (IOException e) {
            throw new StoreException("cannot read the keys in " + directory + ": " + FailureText.of(e), e, true);
        }
    }

    void write(String name, byte[] content) {
        Path file = directory.resolve(name);
        Path unfinished = directory.resolve(name + UNFINISHED);
        try {
            DurableFiles.createDirectories(directory);
            DurableFiles.writeContent(unfinished, content);
            if (Files.exists(file)) {
                try (FileChannel before = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    DurableFiles.rename(unfinished, file);
                    DurableFiles.write(before, new byte[(int) before.size()]);
                }
            } else {
                DurableFiles.rename(unfinished, file);
            }
        } catch (IOException e) {
            throw new StoreException("cannot write the key " + file + ": " + FailureText.of(e), e, true);
        }
    }

    void delete(String name) {
        Path file = directory.resolve(name);
        Path gone = directory.resolve(name + UNFINISHED);
        try {
            // Rename first, because a half-overwritten key would prevent the next process from starting.
            DurableFiles.rename(file, gone);
            try (FileChannel channel = FileChannel.open(gone, StandardOpenOption.WRITE)) {
                DurableFiles.write(channel, new byte[(int) channel.size()]);
            }
            Files.delete(gone);
            DurableFiles.syncDirectory(directory);
        } catch (IOException e) {
            throw new StoreException("cannot destroy the key " + file + ": " + FailureText.of(e), e, true);
        }
    }
}
