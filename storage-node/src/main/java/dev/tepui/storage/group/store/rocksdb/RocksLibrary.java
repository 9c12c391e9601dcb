package dev.tepui.storage.group.store.rocksdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.util.Environment;

/** Loads RocksDB's native library. */
public final class RocksLibrary {
    private RocksLibrary() {}

    /**
     * Loads the library from {@code java.library.path}, or else from a temporary copy that is deleted at once. RocksDB
     * itself leaves its copy behind when the JVM halts or is killed.
     */
    @SuppressWarnings("restricted") // jvm.options enables native access.
    public static void loadWithoutLeftovers() {
        try {
            System.loadLibrary(Environment.getJniLibraryName("rocksdb"));
        } catch (UnsatisfiedLinkError notInstalled) {
            loadTemporaryCopy();
        }
    }

    private static void loadTemporaryCopy() {
        try {
            Path directory = Files.createTempDirectory("tepui-native-");
            try {
                NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            } finally {
                delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unpack RocksDB's native library", e);
        }
    }

    private static void delete(Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
