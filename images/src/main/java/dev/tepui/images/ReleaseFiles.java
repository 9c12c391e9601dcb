package dev.tepui.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Builds the files of {@code make dist}, except for the Maven repository and the checksums. */
public final class ReleaseFiles {
    private ReleaseFiles() {}

    /**
     * Builds the chart, the manifest and the portable archive, and copies the images. If {@link Main} has linked a Java
     * runtime, it also builds the archive with that.
     *
     * @param arguments the checkout, the directory that {@link Main} builds in, and the output directory
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Checkout checkout = new Checkout(Path.of(arguments[0]));
        Path directory = Path.of(arguments[1]).toAbsolutePath();
        Path target = Staging.directory(Path.of(arguments[2]));
        ChartFiles.write(checkout, target);

        CommandArchive archives = new CommandArchive(checkout, directory.resolve("archives"), target);
        writeBillOfMaterials(archives.portable());
        Path java = directory.resolve("java");
        if (Files.isDirectory(java)) {
            writeBillOfMaterials(archives.withRuntime(java, Machine.current()));
        }
        try (Stream<Path> files = Files.list(directory.resolve("images"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, target.resolve(file.getFileName()));
            }
        }
    }

    private static void writeBillOfMaterials(CommandArchive.Built archive) {
        BillOfMaterials.write(archive, Path.of(archive.file().toString().replaceAll("\\.tar\\.gz$", ".cdx.json")));
    }
}
