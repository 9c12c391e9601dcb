package dev.tepui.e2e.bench;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/**
 * Keeps table files in the page cache, so that a read has only the latency that a benchmark adds. Some virtual machines
 * evict idle pages although memory is free.
 */
final class PageCache {
    private PageCache() {}

    /** Reads the files in a directory tree whose paths contain a text. Their server may delete files meanwhile. */
    static void load(Path directory, String pathPart) throws IOException {
        for (File entry : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            if (entry.isDirectory()) {
                load(entry.toPath(), pathPart);
            } else if (entry.getPath().contains(pathPart)) {
                read(entry.toPath());
            }
        }
    }

    private static void read(Path file) throws IOException {
        try (FileChannel source = FileChannel.open(file);
                FileChannel sink = FileChannel.open(Path.of("/dev/null"), StandardOpenOption.WRITE)) {
            source.transferTo(0, source.size(), sink);
        } catch (NoSuchFileException compacted) {
            System.err.println("skipped the deleted file " + file);
        }
    }
}
