package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.task.DirectoryTrees;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the damaged record headers of write-ahead logs and manifests that RocksDB does not report. Blocks.
 *
 * <p>Both files consist of blocks of 32 KiB, whose records begin with a checksum (4), a length (2, little-endian) and a
 * type (1). RocksDB evaluates two kinds of header before their checksum:
 *
 * <ul>
 *   <li>It treats zeros as padding, skips the rest of the block, and applies the records of the next one.
 *   <li>It reads a header with the type of a recycled file in an endless loop. Tepui recycles no files.
 * </ul>
 */
final class RecordHeaders {
    private static final Logger LOG = LoggerFactory.getLogger(RecordHeaders.class);
    private static final int BLOCK_BYTES = 32_768;
    private static final int HEADER_BYTES = 7;
    private static final int LENGTH_OFFSET = 4;
    private static final int TYPE_OFFSET = 6;

    /** Source: {@code db/log_format.h} of RocksDB. */
    private static final Set<Integer> RECYCLED_TYPES = Set.of(5, 6, 7, 8, 11, 131);

    /** No record has this type, so the checksum, which covers the type, does not match. */
    private static final int INVALID_TYPE = 127;

    private RecordHeaders() {}

    /** Throws a corruption if the current manifest has such a header. Opening reports a missing manifest. */
    static void checkManifest(Path directory) throws RocksDBException {
        Path current = directory.resolve("CURRENT");
        if (Files.notExists(current)) {
            return;
        }
        String name;
        try {
            name = Files.readString(current, StandardCharsets.ISO_8859_1).strip();
        } catch (IOException e) {
            throw unreadable(current, e);
        }
        for (Path manifest : list(directory, "MANIFEST-\\d+")) {
            if (manifest.getFileName().toString().equals(name)
                    && !damagedHeaders(manifest, false).isEmpty()) {
                throw RocksFiles.corruption(name + " has a damaged record header");
            }
        }
    }

    /**
     * Checks the manifest, and turns such headers of the write-ahead logs into checksum errors, at which a recovery
     * stops. Call it while the database is closed.
     */
    static void exposeDamage(Path directory) throws RocksDBException {
        checkManifest(directory);
        List<Path> logs = list(directory, "\\d+\\.log");
        for (Path log : logs) {
            for (long position : damagedHeaders(log, !log.equals(logs.getLast()))) {
                LOG.warn("found a damaged record header file={} position={}", log, position);
                invalidate(log, position);
            }
        }
    }

    /** Returns the files in the order of their numbers. */
    private static List<Path> list(Path directory, String pattern) throws RocksDBException {
        try {
            return DirectoryTrees.list(directory).stream()
                    .filter(file -> file.getFileName().toString().matches(pattern))
                    .sorted(Comparator.<Path>comparingInt(
                                    file -> file.toString().length())
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
    }

    /**
     * Returns the positions of the headers. Zeros are padding unless a later block has a record.
     *
     * @param isContinued whether later records are in another file
     */
    private static List<Long> damagedHeaders(Path file, boolean isContinued) throws RocksDBException {
        List<Long> damaged = new ArrayList<>();
        List<Long> zeroed = new ArrayList<>();
        byte[] block = new byte[BLOCK_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            int size;
            for (long start = 0; (size = in.readNBytes(block, 0, BLOCK_BYTES)) >= HEADER_BYTES; start += size) {
                if (!isZeroed(block, 0)) {
                    damaged.addAll(zeroed);
                    zeroed.clear();
                }
                int header = endOfRecords(block, size);
                if (header + HEADER_BYTES <= size) {
                    (isZeroed(block, header) && !isContinued ? zeroed : damaged).add(start + header);
                }
            }
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        return damaged;
    }

    /** Returns the position in a block after the last record whose checksum RocksDB would check. */
    private static int endOfRecords(byte[] block, int size) {
        int header = 0;
        while (header + HEADER_BYTES <= size
                && !isZeroed(block, header)
                && !RECYCLED_TYPES.contains(Byte.toUnsignedInt(block[header + TYPE_OFFSET]))) {
            header += HEADER_BYTES + length(block, header);
        }
        return header;
    }

    private static boolean isZeroed(byte[] block, int header) {
        return length(block, header) == 0 && block[header + TYPE_OFFSET] == 0;
    }

    private static int length(byte[] block, int header) {
        return Byte.toUnsignedInt(block[header + LENGTH_OFFSET])
                | Byte.toUnsignedInt(block[header + LENGTH_OFFSET + 1]) << Byte.SIZE;
    }

    /** Needs no sync, because every opening scans the file again. */
    private static void invalidate(Path log, long position) throws RocksDBException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(position + TYPE_OFFSET);
            file.write(INVALID_TYPE);
        } catch (IOException e) {
            throw new RocksDBException("cannot write " + log + ": " + FailureText.of(e));
        }
    }

    /** Has RocksDB's wording, by which {@link RocksFiles#causeOf} recognizes a read error. */
    private static RocksDBException unreadable(Path file, IOException e) {
        return new RocksDBException("While reading " + file + ": " + FailureText.of(e));
    }
}
