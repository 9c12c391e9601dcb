package dev.tepui.testing;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs on the PATH. */
public final class SearchPath {
    private SearchPath() {}

    /** The directories of the PATH, in order. */
    public static Stream<Path> directories() {
        return Stream.of(System.getenv().getOrDefault("PATH", "/usr/bin").split(File.pathSeparator))
                .map(Path::of);
    }

    /** Returns the first program of this name on the PATH, or else in the other directories. */
    public static Optional<Path> find(String name, Path... otherDirectories) {
        return Stream.concat(directories(), Stream.of(otherDirectories))
                .map(directory -> directory.resolve(name).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }
}
