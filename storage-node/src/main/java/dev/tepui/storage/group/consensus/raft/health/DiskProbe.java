package dev.tepui.storage.group.consensus.raft.health;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.task.OperationalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does what a request needs from the disk: it syncs a small write, and reads a random block of a random table file.
 * That block is in the page cache as often as any other data. One thread at a time runs it.
 */
final class DiskProbe implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);
    private static final int BLOCK_BYTES = 4096;

    /** A large store has thousands of files, so one listing serves this many probes. */
    private static final int FILES_PER_LISTING = 30;

    private final Path file;
    private final List<Path> databases;
    private final Queue<Path> tables = new ArrayDeque<>();
    private final ByteBuffer written = ByteBuffer.allocate(BLOCK_BYTES);
    private final ByteBuffer read = ByteBuffer.allocate(BLOCK_BYTES);

    /** Creates a probe that overwrites {@code file}, and reads from the directories of RocksDB databases. */
    DiskProbe(Path file, List<Path> databases) {
        this.file = file;
        this.databases = databases;
    }

    @Override
    public void run() {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(written.clear(), 0);
            channel.force(false);
            readTable();
        } catch (IOException e) {
            throw new OperationalException("cannot probe the disk of " + file + ": " + FailureText.of(e));
        }
    }

    private void readTable() throws IOException {
        tables.removeIf(Files::notExists);
        if (tables.isEmpty()) {
            listTables();
        }
        Path table = tables.poll();
        if (table == null) {
            return;
        }
        try (FileChannel channel = FileChannel.open(table)) {
            channel.read(read.clear(), ThreadLocalRandom.current().nextLong(channel.size() + 1));
        } catch (NoSuchFileException compacted) {
            LOG.debug("a compaction has deleted the file to probe file={}", table);
        }
    }

    private void listTables() throws IOException {
        List<Path> all = new ArrayList<>();
        for (Path database : databases) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(database, "*.sst")) {
                files.forEach(all::add);
            }
        }
        Collections.shuffle(all);
        all.stream().limit(FILES_PER_LISTING).forEach(tables::add);
    }
}
