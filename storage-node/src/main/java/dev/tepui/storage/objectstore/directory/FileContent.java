package dev.tepui.storage.objectstore.directory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** An input stream over a file that reports I/O errors as object store exceptions. */
final class FileContent extends InputStream {
    private final Path file;
    private final InputStream content;

    FileContent(Path file) throws IOException {
        this.file = file;
        content = Files.newInputStream(file);
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        try {
            return content.read(into, offset, length);
        } catch (IOException failure) {
            throw FileErrorMapper.of("cannot read " + file, failure);
        }
    }

    @Override
    public void close() {
        try {
            content.close();
        } catch (IOException failure) {
            throw FileErrorMapper.of("cannot read " + file, failure);
        }
    }
}
