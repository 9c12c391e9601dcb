package dev.tepui.storage.objectstore.directory;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.ObjectStores;
import java.nio.file.Path;

/**
 * Object stores in a directory, which must exist. Each subdirectory is a bucket. A user bucket is created by its first
 * write, because few users can create directories in a pod's volume.
 */
public final class DirectoryStores implements ObjectStores {
    private final Path root;
    private final TemporaryFiles temporary;
    private final ObjectStore ofPool;

    /**
     * Creates the stores in {@code root} without accessing the file system.
     *
     * @param prefix the slash-separated path of the backups under {@code root}
     * @throws dev.tepui.storage.objectstore.ObjectStoreException if the prefix is not a valid directory path
     */
    public DirectoryStores(Path root, String prefix) {
        this.root = root.toAbsolutePath().normalize();
        temporary = new TemporaryFiles(this.root);
        ofPool = new DirectoryStore(temporary, this.root, directory(prefix), this.root);
    }

    private Path directory(String name) {
        return DirectoryStore.below(root, name)
                .filter(directory -> !temporary.has(directory))
                .orElseThrow(() -> FileErrorMapper.of(
                        Kind.NO_SUCH_BUCKET, "'" + name + "' is not a valid directory name in " + root));
    }

    @Override
    public ObjectStore ofPool() {
        return ofPool;
    }

    @Override
    public ObjectStore bucket(String name) {
        Path bucket = directory(name);
        return new DirectoryStore(temporary, root, bucket, bucket);
    }
}
