package dev.tepui.storage.group.store;

import java.io.IOException;
import java.nio.file.Path;

/** A file of an export, which takes no disk space until it is written. */
@FunctionalInterface
public interface ExportedFile {
    /** Writes the file, which must not exist. Blocks. */
    void writeTo(Path file) throws IOException;
}
