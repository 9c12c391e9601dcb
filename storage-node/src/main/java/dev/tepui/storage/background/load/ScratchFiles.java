package dev.tepui.storage.background.load;

import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.encryption.KeyName;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.model.load.SortedItem;
import dev.tepui.storage.task.DurableFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Temporary files that hold blocks of sorted items. Thread-safe.
 *
 * @param directory is emptied at each start
 * @param spareBytes the free space of the volume above its reserve
 * @param isEncrypted whether they are encrypted, with keys that are never stored
 */
public record ScratchFiles(Path directory, LongSupplier spareBytes, boolean isEncrypted) {

    private static final AtomicLong CREATED = new AtomicLong();
    /** The length and the checksum that precede a block. */
    private static final int FRAME_BYTES = 2 * Integer.BYTES;

    private static final byte[] NO_PLACE = new byte[0];

    /** Creates an empty file, which is deleted when it is closed. */
    Run create() {
        Path path = directory.resolve("run-" + CREATED.incrementAndGet());
        try {
            Files.createDirectories(directory);
            FileChannel channel = FileChannel.open(
                    path,
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            return new Run(channel, isEncrypted ? KeyRing.ofThisProcess().forWriting(new KeyName("scratch")) : null);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static StoreException failure(IOException e) {
        return new StoreException("cannot use a scratch file: " + FailureText.of(e), e);
    }

    /** A file that is written once and then read once. Not thread-safe. */
    static final class Run implements AutoCloseable {
        private final FileChannel channel;
        private final DataKey keyOrNull;
        private long writtenBytes;
        private long readBytes;

        private Run(FileChannel channel, DataKey keyOrNull) {
            this.channel = channel;
            this.keyOrNull = keyOrNull;
        }

        /** Returns the size of the block on disk. */
        int append(List<SortedItem> block) {
            byte[] packed = SortedItem.pack(block, SortedItem.FAST);
            byte[] stored = keyOrNull == null ? packed : keyOrNull.seal(NO_PLACE, packed);
            byte[] framed = new BinaryWriter(stored.length + FRAME_BYTES)
                    .putInt(stored.length)
                    .putInt(Digests.crc32c(stored, stored.length))
                    .putRaw(stored)
                    .toByteArray();
            try {
                DurableFiles.write(channel, framed);
            } catch (IOException e) {
                throw failure(e);
            }
            writtenBytes += framed.length;
            return framed.length;
        }

        long bytes() {
            return writtenBytes;
        }

        /** Returns an empty list after the last block. */
        List<SortedItem> nextBlock() {
            if (readBytes == writtenBytes) {
                return List.of();
            }
            BinaryReader frame = new BinaryReader(read(FRAME_BYTES));
            byte[] stored = read(frame.getInt());
            if (frame.getInt() != Digests.crc32c(stored, stored.length)) {
                throw failure(new IOException("a block is damaged"));
            }
            return SortedItem.unpack(keyOrNull == null ? stored : keyOrNull.open(NO_PLACE, stored));
        }

        private byte[] read(int length) {
            try {
                if (length < 0 || length > writtenBytes - readBytes) {
                    throw new IOException("a block is damaged");
                }
                ByteBuffer buffer = ByteBuffer.allocate(length);
                while (buffer.hasRemaining()) {
                    if (channel.read(buffer, readBytes + buffer.position()) < 0) {
                        throw new EOFException("it is truncated");
                    }
                }
                readBytes += length;
                return buffer.array();
            } catch (IOException e) {
                throw failure(e);
            }
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                throw failure(e);
            }
        }
    }
}
