package dev.tepui.images;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;

/** File utilities that prepare build output for inclusion in an image. */
final class Staging {
    private Staging() {}

    /** Creates a directory if it does not exist. */
    static Path directory(Path directory) {
        try {
            return Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates an empty directory, deleting any previous content. */
    static Path emptyDirectory(Path directory) {
        delete(directory);
        return directory(directory);
    }

    /** Deletes a directory recursively, if it exists. */
    static void delete(Path directory) {
        try {
            if (Files.exists(directory)) {
                MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes text to a file. */
    static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads environment variables, one {@code NAME=value} per line. */
    static Map<String, String> variables(Path file) {
        Properties variables = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            variables.load(reader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return variables.stringPropertyNames().stream()
                .collect(Collectors.toMap(Function.identity(), variables::getProperty));
    }
}
