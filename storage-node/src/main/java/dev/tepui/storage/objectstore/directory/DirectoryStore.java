package dev.tepui.storage.objectstore.directory;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An object store on a file system: the object {@code a/b} is the file {@code b} in the directory {@code a}.
 *
 * <p>A file is written under a temporary name, synced and then renamed, so an object is either complete or absent after
 * a crash. Names that would escape the directory, such as {@code ../a}, and symbolic links are never treated as
 * objects, so nothing outside the directory is reachable.
 */
final class DirectoryStore implements ObjectStore {
    private static final int ATTEMPTS = 10;

    /** Forbidden path segments, which refer to the current or another directory. */
    private static final Set<String> FORBIDDEN_SEGMENTS = Set.of("", ".", "..");

    private final TemporaryFiles temporary;
    private final Path root;
    private final Path base;
    private final Path bucket;

    /**
     * Creates a store under {@code root}, which must exist.
     *
     * @param base the directory in {@code root} to which names are relative; created on the first write
     * @param bucket the directory that must exist for reads: {@code root} or {@code base}
     */
    DirectoryStore(TemporaryFiles temporary, Path root, Path base, Path bucket) {
        this.temporary = temporary;
        this.root = root;
        this.base = base;
        this.bucket = bucket;
    }

    /** Resolves a name under {@code directory}; empty if it is not a valid file name there. */
    static Optional<Path> below(Path directory, String name) {
        if (Stream.of(name.split("/", -1)).anyMatch(FORBIDDEN_SEGMENTS::contains)) {
            return Optional.empty();
        }
        try {
            return Optional.of(directory.resolve(name));
        } catch (InvalidPathException notAFile) {
            return Optional.empty();
        }
    }

    private Optional<Path> file(String name) {
        return below(base, name).filter(file -> !temporary.has(file));
    }

    @Override
    public void put(String name, byte[] content) {
        Path file = file(name)
                .orElseThrow(() -> FileErrorMapper.of(
                        Kind.REJECTED, "no file in " + base + " can be named '" + name + "'; choose another name"));
        requireDirectory(root);
        try {
            Path written = temporary.write(content);
            try {
                move(written, file);
            } finally {
                Files.deleteIfExists(written);
            }
        } catch (IOException failure) {
            throw FileErrorMapper.of("cannot write " + file, failure);
        }
    }

    /** Retries if a concurrent delete has just removed the empty parent directory. */
    private void move(Path written, Path file) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                DurableFiles.createDirectories(file.getParent());
                if (isBehindLink(file.getParent())) {
                    throw FileErrorMapper.of(
                            Kind.DENIED, "cannot write " + file + ": its path contains a symbolic link");
                }
                DurableFiles.rename(written, file);
                return;
            } catch (NoSuchFileException removed) {
                if (attempt == ATTEMPTS) {
                    throw removed;
                }
            }
        }
    }

    private boolean isBehindLink(Path file) throws IOException {
        return !file.toRealPath().equals(root.toRealPath().resolve(root.relativize(file)));
    }

    private void requireDirectory(Path directory) {
        if (!Files.isDirectory(directory)) {
            throw FileErrorMapper.of(Kind.NO_SUCH_BUCKET, "there is no directory " + directory);
        }
    }

    @Override
    public InputStream get(String name) {
        requireDirectory(bucket);
        Optional<Path> file = file(name);
        try {
            if (file.isPresent() && Files.isRegularFile(file.get()) && !isBehindLink(file.get())) {
                return new FileContent(file.get());
            }
        } catch (NoSuchFileException removed) {
            throw noObject(name);
        } catch (IOException failure) {
            throw FileErrorMapper.of("cannot read " + file.get(), failure);
        }
        throw noObject(name);
    }

    private RuntimeException noObject(String name) {
        return FileErrorMapper.of(Kind.NO_SUCH_OBJECT, base + " has no object '" + name + "'");
    }

    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        requireDirectory(bucket);
        try {
            list(base, "", prefix, visitor);
        } catch (IOException failure) {
            throw FileErrorMapper.of("cannot list " + base, failure);
        }
    }

    /** Returns whether the visitor wants more entries. */
    private boolean list(Path directory, String path, String prefix, Predicate<Entry> visitor) throws IOException {
        for (Child child : children(directory, path)) {
            String name = child.name();
            boolean more = true;
            if (child.isDirectory() && (name.startsWith(prefix) || prefix.startsWith(name))) {
                more = list(child.file(), name, prefix, visitor);
            } else if (!child.isDirectory() && name.startsWith(prefix)) {
                more = visitor.test(new Entry(name, child.bytes(), child.etag()));
            }
            if (!more) {
                return false;
            }
        }
        return true;
    }

    /**
     * A file with its object name, or a directory with the common prefix of its objects. Visiting children sorted by
     * this name lists all objects in name order.
     */
    private record Child(Path file, String name, boolean isDirectory, long bytes, String etag) {}

    private List<Child> children(Path directory, String path) throws IOException {
        List<Child> children = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (!temporary.has(file)) {
                    child(file, path).ifPresent(children::add);
                }
            }
        } catch (NoSuchFileException | NotDirectoryException removed) {
            return List.of();
        } catch (DirectoryIteratorException failure) {
            throw failure.getCause();
        }
        children.sort((a, b) -> Arrays.compareUnsigned(bytes(a.name()), bytes(b.name())));
        return children;
    }

    private static byte[] bytes(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }

    private static Optional<Child> child(Path file, String path) throws IOException {
        try {
            BasicFileAttributes found =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            String name = path + file.getFileName();
            if (found.isDirectory()) {
                return Optional.of(new Child(file, name + "/", true, 0, null));
            }
            String etag = Long.toHexString(found.lastModifiedTime().toMillis()) + "-" + Long.toHexString(found.size());
            return found.isRegularFile()
                    ? Optional.of(new Child(file, name, false, found.size(), etag))
                    : Optional.empty();
        } catch (NoSuchFileException removed) {
            return Optional.empty();
        }
    }

    @Override
    public void delete(String name) {
        requireDirectory(bucket);
        Optional<Path> file = file(name);
        try {
            if (file.isPresent() && Files.isRegularFile(file.get()) && !isBehindLink(file.get())) {
                Files.deleteIfExists(file.get());
                removeEmpty(file.get().getParent());
            }
        } catch (NoSuchFileException removed) {
            return;
        } catch (IOException failure) {
            throw FileErrorMapper.of("cannot delete " + file.get(), failure);
        }
    }

    /** An object store has no empty directories. */
    private void removeEmpty(Path directory) throws IOException {
        for (Path empty = directory; !empty.equals(base); empty = empty.getParent()) {
            try {
                Files.deleteIfExists(empty);
            } catch (DirectoryNotEmptyException inUse) {
                return;
            }
        }
    }

    /** An input stream over a file that reports I/O errors as object store exceptions. */
    private static final class FileContent extends InputStream {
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
}
