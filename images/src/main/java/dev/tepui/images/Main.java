package dev.tepui.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The entry point of {@code make images}. */
public final class Main {
    private static final double BYTES_PER_MB = 1e6;

    private Main() {}

    /**
     * Builds the images, on the one in the variable {@code BASE_IMAGE} if it is set, and prints their locations.
     *
     * @param arguments the checkout, and a directory whose subdirectories {@code java}, {@code work} and {@code images}
     *     are recreated; the last holds the results
     */
    public static void main(String[] arguments) throws IOException {
        Checkout checkout = new Checkout(Path.of(arguments[0]));
        Path directory = Path.of(arguments[1]).toAbsolutePath();
        Path java = directory.resolve("java");
        Path work = directory.resolve("work");
        Path target = directory.resolve("images");
        String baseImage = System.getenv().getOrDefault("BASE_IMAGE", "");
        Images images;
        if (baseImage.isEmpty()) {
            JavaRuntime.link(java);
            images = Images.prepare(checkout, java, work, target);
        } else {
            Staging.delete(java);
            images = Images.onBaseImage(checkout, baseImage, work, target);
        }
        Path aotCache = directory.resolve("storage-node.aot");
        Files.deleteIfExists(aotCache);
        for (Images.Built image : List.of(images.operator(), images.storageNode(aotCache))) {
            System.out.printf(
                    "%s, %.1f MB, %s%n  %s%n  %s%n",
                    image.name(),
                    Files.size(image.tarball()) / BYTES_PER_MB,
                    image.digest(),
                    image.tarball(),
                    image.billOfMaterials());
        }
    }
}
