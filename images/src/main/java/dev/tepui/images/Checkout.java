package dev.tepui.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Locates the parts of the images in a packaged checkout of the project.
 *
 * @param root the root directory of the checkout
 */
public record Checkout(Path root) {

    /** The checkout that holds the module in which Maven runs a test. */
    public static Checkout aroundModule() {
        return new Checkout(Path.of("").toAbsolutePath().getParent());
    }

    /** Returns a file or directory that the build has produced; throws if it does not exist. */
    Path built(String path) {
        Path file = root.resolve(path);
        if (!Files.exists(file)) {
            throw new IllegalStateException(file + " is missing; run make images");
        }
        return file;
    }

    /** The jars of a directory, sorted by name. Tepui's come first, because one replaces classes of JRaft. */
    List<Path> jars(String directory) {
        try (Stream<Path> files = Files.walk(built(directory))) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted(Comparator.comparing(Checkout::isThirdParty).thenComparing(Comparator.naturalOrder()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isThirdParty(Path jar) {
        return !jar.getFileName().toString().startsWith("tepui-");
    }

    /** The storage node's own jar. */
    Path storageNodeJar() {
        return moduleJar("storage-node");
    }

    /** The command line's own jar. */
    Path cliJar() {
        return moduleJar("cli");
    }

    /** A module's own jar, without its sources, Javadoc or libraries. */
    private Path moduleJar(String module) {
        Path target = built(module + "/target");
        return jars(module + "/target").stream()
                .filter(jar -> jar.getParent().equals(target))
                .filter(jar ->
                        jar.getFileName().toString().matches("tepui-" + module + "-\\d.*(?<!-sources|-javadoc)\\.jar"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(target + " has no jar; run make images"));
    }

    /** Returns the chart's default name of the operator image. */
    ImageName operatorName() {
        return imageName("/image/repository");
    }

    /** Returns the chart's default name of the storage node image. */
    ImageName storageNodeName() {
        return imageName("/storageNode/image/repository");
    }

    private ImageName imageName(String repository) {
        JsonNode values = chart("values.yaml");
        String registry = values.at("/global/imageRegistry").asText();
        return new ImageName(
                (registry.isEmpty() ? "" : registry + "/")
                        + values.at(repository).asText(),
                version());
    }

    /** The product version. */
    String version() {
        return chart("Chart.yaml").path("appVersion").asText();
    }

    private JsonNode chart(String file) {
        try {
            return new YAMLMapper()
                    .readTree(root.resolve("helm/tepui").resolve(file).toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
