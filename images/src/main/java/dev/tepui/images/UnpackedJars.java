package dev.tepui.images;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;

/**
 * Jars with the native libraries of RocksDB and Zstandard as separate files. Their jars hold libraries for many
 * systems, and would unpack the right one into the temporary directory at every start, which would then have to allow
 * executables.
 */
record UnpackedJars(List<Path> jars, List<Path> nativeLibraries) {
    /** Writes the changed jars and this machine's libraries into {@code work}. */
    static UnpackedJars of(List<Path> jars, Machine machine, Path work) {
        UnpackedJars result = new UnpackedJars(new ArrayList<>(), new ArrayList<>());
        for (Path jar : jars) {
            boolean isNative = jar.getFileName().toString().matches("(rocksdbjni|zstd-jni)-.*");
            result.jars.add(isNative ? result.unpack(jar, machine, Staging.directory(work)) : jar);
        }
        return result;
    }

    private Path unpack(Path jar, Machine machine, Path work) {
        Path slim = work.resolve(jar.getFileName());
        try (JarFile from = new JarFile(jar.toFile());
                JarOutputStream to = new JarOutputStream(Files.newOutputStream(slim))) {
            for (JarEntry entry : from.stream().toList()) {
                if (!entry.getName().matches(".*\\.(so|jnilib|dylib|dll)")) {
                    JarEntry copy = new JarEntry(entry.getName());
                    copy.setTimeLocal(entry.getTimeLocal());
                    to.putNextEntry(copy);
                    from.getInputStream(entry).transferTo(to);
                } else if (entry.getName().matches(machine.libraries())) {
                    nativeLibraries.add(work.resolve(Path.of(entry.getName()).getFileName()));
                    Files.copy(from.getInputStream(entry), nativeLibraries.getLast());
                }
            }
            return slim;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
