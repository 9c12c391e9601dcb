package dev.tepui.e2e.damage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** The ways in which a disk damages a file. */
enum FileFault {
    FLIPPED_BYTE,
    OVERWRITTEN_BLOCK,
    TRUNCATION,
    DELETION;

    private static final int BLOCK_BYTES = 4096;

    /** {@code place} is a share of the file's length, from 0 to 1. */
    void inject(Path file, double place) throws IOException {
        long length = Files.size(file);
        if (this == DELETION) {
            Files.delete(file);
            return;
        }
        long offset = (long) (place * length);
        try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
            if (this == TRUNCATION) {
                content.setLength(offset);
                return;
            }
            byte[] bytes = new byte[(int) Math.min(this == FLIPPED_BYTE ? 1 : BLOCK_BYTES, length - offset)];
            content.seek(offset);
            int read = content.read(bytes);
            for (int i = 0; i < read; i++) {
                bytes[i] = (byte) ~bytes[i];
            }
            content.seek(offset);
            content.write(bytes);
        }
    }
}
