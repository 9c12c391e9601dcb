package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.scrub.SmallFiles;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The directory layout of a store. On disk, never change:
 *
 * <pre>
 * FORMAT     "tepui-store 1\n": the format of the other files, checked before anything is opened
 * db/        the RocksDB database
 * import/    hard links to files being imported; leftovers of a crash are removed at the next start
 * </pre>
 */
record DataDirectory(Path root) {
    private static final String FORMAT = "tepui-store 1\n";

    Path database() {
        return root.resolve("db");
    }

    Path imports() {
        return root.resolve("import");
    }

    private Path format() {
        return root.resolve("FORMAT");
    }

    /** Creates or checks the directory. */
    void prepare() {
        try {
            if (!Files.notExists(format())) {
                String found = Files.readString(format());
                if (!found.matches("tepui-store \\d+\n")) {
                    throw damaged(format() + " is damaged", null);
                }
                if (!found.equals(FORMAT)) {
                    throw new StoreException(
                            root + " holds data of another format: '" + found.strip() + "', but this release reads '"
                                    + FORMAT.strip() + "'. Run the release that wrote it.",
                            null);
                }
            } else if (Files.exists(database().resolve("CURRENT"))) {
                throw damaged(
                        root + " holds a database but no FORMAT file: it is damaged or was not created by Tepui", null);
            } else {
                Files.createDirectories(root);
                DurableFiles.replace(format(), FORMAT.getBytes(StandardCharsets.UTF_8));
            }
            Files.createDirectories(database());
            DirectoryTrees.delete(imports());
        } catch (CharacterCodingException e) {
            throw damaged(format() + " is damaged", e);
        } catch (IOException e) {
            throw new StoreException("cannot use the data directory " + root + ": " + FailureText.of(e), e, true);
        }
    }

    private DamageException damaged(String message, Throwable cause) {
        return new DamageException(new Damage(Damage.Extent.STORE, Damage.Finder.STARTUP, format()), message, cause);
    }

    void verifyFormat(DamageReports reports) {
        SmallFiles.verify(format(), FORMAT.getBytes(StandardCharsets.UTF_8), reports);
    }

    /** Returns the total size of all files. Files that are deleted concurrently count as zero. */
    long bytes() {
        try (Stream<Path> files = Files.walk(root)) {
            return files.mapToLong(DataDirectory::size).sum();
        } catch (IOException | UncheckedIOException e) {
            throw new StoreException("cannot list " + root + ": " + FailureText.of(e), e);
        }
    }

    private static long size(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.size(file) : 0;
        } catch (NoSuchFileException e) {
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
