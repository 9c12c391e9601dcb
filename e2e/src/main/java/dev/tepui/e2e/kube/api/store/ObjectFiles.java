package dev.tepui.e2e.kube.api.store;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Persists each object as one JSON file, {@code objects/<resource>/<namespace or _>/<name>.json}, which is replaced
 * atomically by a rename. Object names contain no slash, because the API rejects such names. The file {@code revision}
 * holds a number above all revisions issued so far; numbering resumes from it after a restart.
 */
final class ObjectFiles {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String SUFFIX = ".json";

    /** File names have at most 255 characters, including the suffixes {@code .json.new}. */
    private static final int NAME_MAX_CHARS = 246;

    private final Path directory;

    ObjectFiles(Path directory) {
        this.directory = directory;
    }

    Map<ObjectKey, ObjectNode> load() {
        Map<ObjectKey, ObjectNode> objects = new TreeMap<>();
        Path root = directory.resolve("objects");
        try {
            Files.createDirectories(root);
            try (Stream<Path> files = Files.walk(root, 3)) {
                for (Path file : (Iterable<Path>) files.filter(f -> f.toString().endsWith(SUFFIX))::iterator) {
                    ObjectNode object = (ObjectNode) JSON.readTree(Files.readAllBytes(file));
                    objects.put(keyOf(root.relativize(file), object), object);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the objects in " + directory, e);
        }
        return objects;
    }

    void write(ObjectKey key, ObjectNode object) {
        try {
            replace(fileOf(key), JSON.writeValueAsBytes(object));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + key, e);
        }
    }

    void delete(ObjectKey key) {
        try {
            Files.deleteIfExists(fileOf(key));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + key, e);
        }
    }

    long readRevision() {
        try {
            return Long.parseLong(
                    Files.readString(directory.resolve("revision")).trim());
        } catch (NoSuchFileException e) {
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the revision in " + directory, e);
        }
    }

    void writeRevision(long revision) {
        try {
            replace(directory.resolve("revision"), Long.toString(revision).getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the revision in " + directory, e);
        }
    }

    private static void replace(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try (FileChannel channel = FileChannel.open(
                fresh, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(false);
        }
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private Path fileOf(ObjectKey key) {
        String namespace = key.namespace().isEmpty() ? "_" : key.namespace();
        return directory
                .resolve("objects")
                .resolve(key.resource())
                .resolve(namespace)
                .resolve(baseName(key.name()) + SUFFIX);
    }

    /** A name that is too long is replaced by its hash. Object names contain no percent sign. */
    private static String baseName(String name) {
        return name.length() <= NAME_MAX_CHARS
                ? name
                : "%" + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    private static ObjectKey keyOf(Path relative, ObjectNode object) {
        String namespace = relative.getName(1).toString();
        return new ObjectKey(
                relative.getName(0).toString(),
                namespace.equals("_") ? "" : namespace,
                object.at("/metadata/name").asText());
    }
}
