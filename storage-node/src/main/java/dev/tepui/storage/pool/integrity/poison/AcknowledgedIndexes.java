package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last entry that each replica has applied as a leader, recorded before a client learns of it. A crash loses what
 * the store has not flushed, but such an entry must never be rejected. The file is not synced. Thread-safe.
 */
final class AcknowledgedIndexes implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AcknowledgedIndexes.class);
    private static final int RECORD_BYTES = Long.BYTES + Integer.BYTES;

    private final Path path;

    /** Null until the first write. Not a channel, which an interrupted thread would close for all. */
    private RandomAccessFile file;

    private boolean isFailing;

    AcknowledgedIndexes(Path path) {
        this.path = path;
    }

    /** Never fails, because a replica must be able to apply deletions on a full disk. */
    synchronized void record(int group, long index) {
        try {
            if (file == null) {
                Files.createDirectories(path.getParent());
                file = new RandomAccessFile(path.toFile(), "rw");
            }
            file.seek(offset(group));
            file.write(
                    new BinaryWriter(RECORD_BYTES).putLong(index).putChecksum().toByteArray());
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.warn("cannot record the acknowledged entries file={} reason={}", path, FailureText.of(e));
            }
            isFailing = true;
        }
    }

    /** Returns 0 if the group has no valid record. */
    synchronized long of(int group) {
        try {
            byte[] all = Files.exists(path) ? Files.readAllBytes(path) : new byte[0];
            int end = offset(group) + RECORD_BYTES;
            return end > all.length
                    ? 0
                    : BinaryReader.ofChecksummed(Arrays.copyOfRange(all, offset(group), end))
                            .getLong();
        } catch (EncodingException neverWritten) {
            return 0;
        } catch (IOException e) {
            throw new StoreException("cannot read " + path + ": " + FailureText.of(e), e);
        }
    }

    private static int offset(int group) {
        return (group - Replica.CATALOGUE) * RECORD_BYTES;
    }

    @Override
    public synchronized void close() {
        try {
            if (file != null) {
                file.close();
                file = null;
            }
        } catch (IOException e) {
            LOG.warn("cannot close a file file={} reason={}", path, FailureText.of(e));
        }
    }
}
