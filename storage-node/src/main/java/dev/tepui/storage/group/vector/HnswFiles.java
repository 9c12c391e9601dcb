package dev.tepui.storage.group.vector;

import dev.tepui.storage.group.encryption.KeyName;
import dev.tepui.storage.group.encryption.KeyRing;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The directory of a member's saved HNSW indexes. A file is named {@code <owner><random>.hnsw} and holds one
 * {@link SavedHnswIndex}. With encryption at rest, the name ends in {@code .encrypted}, and the content is one value
 * under the data key of the vector index's entries. Methods block. Only one thread at a time may write.
 */
public final class HnswFiles {
    /** About twice the size of the largest HNSW index. */
    private static final int BYTES_MAX = 8 << 20;

    /** The part whose keys encrypt the entries in the store, and are destroyed after the last entry. */
    private static final String KEY_PART = "items";

    private final Path directory;
    private final KeyRing ring;
    private final String suffix;

    /**
     * Creates the accessor.
     *
     * @param directory need not exist
     * @param ringOrNull null if encryption at rest is disabled
     */
    public HnswFiles(Path directory, KeyRing ringOrNull) {
        this.directory = directory;
        this.ring = ringOrNull;
        this.suffix = ringOrNull == null ? ".hnsw" : ".encrypted";
    }

    /** Returns the names of all files, including unfinished and unknown ones. */
    List<String> list() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString())
                    .toList();
        }
    }

    /** Whether a file of this owner is complete, and is encrypted exactly if encryption is enabled. */
    boolean belongsTo(String name, String owner) {
        return name.startsWith(owner) && name.endsWith(suffix);
    }

    /** Creates a file atomically and returns its name. */
    String write(String owner, int index, byte[] content) throws IOException {
        String name = owner + UUID.randomUUID() + suffix;
        byte[] stored = ring == null ? content : ring.forWriting(key(index)).seal(place(name), content);
        Path unfinished = Files.createDirectories(directory).resolve("unfinished");
        // A channel would copy the content into direct memory, which is scarce, and keep that buffer.
        try (FileOutputStream file = new FileOutputStream(unfinished.toFile())) {
            file.write(stored);
            file.getFD().sync();
            Files.move(unfinished, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        return name;
    }

    /**
     * Returns the content of a file. An oversized file is truncated, and therefore fails its checksum.
     *
     * @throws dev.tepui.storage.group.store.StoreException if the file cannot be decrypted
     */
    byte[] read(String name, int index) throws IOException {
        try (InputStream file = new FileInputStream(directory.resolve(name).toFile())) {
            byte[] stored = file.readNBytes(BYTES_MAX);
            return ring == null ? stored : ring.open(key(index), place(name), stored);
        }
    }

    void delete(String name) throws IOException {
        Files.deleteIfExists(directory.resolve(name));
    }

    private static KeyName key(int index) {
        return new KeyName(KEY_PART, index);
    }

    private static byte[] place(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }
}
