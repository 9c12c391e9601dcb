package dev.tepui.testing;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Locates source files and build outputs in a checkout of the project that has been built.
 *
 * @param root the root directory of the checkout
 */
public record ProjectFiles(Path root) {

    /** Finds the checkout that contains the working directory. */
    public static ProjectFiles find() {
        for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
            if (Files.isDirectory(at.resolve("storage-node")) && Files.isDirectory(at.resolve("e2e"))) {
                return new ProjectFiles(at);
            }
        }
        throw new IllegalStateException(
                "not inside a checkout of the project: " + Path.of("").toAbsolutePath());
    }

    /** The generated custom resource definitions. */
    public List<Path> customResourceDefinitions() {
        try (Stream<Path> files = Files.list(root.resolve("crds"))) {
            return files.filter(file ->
                            file.toString().endsWith(".yaml") || file.toString().endsWith(".yml"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An example manifest. */
    public Path example(String name) {
        return root.resolve("examples").resolve(name);
    }

    /** The operator, for {@code java -jar}. */
    public Path operatorJar() {
        return built(root.resolve("operator/target/quarkus-app/quarkus-run.jar"));
    }

    /**
     * JVM options of the operator, with half of the memory that the chart gives its pod. The first operator of a build
     * archives its classes when it exits, and the later ones start faster.
     */
    public List<String> operatorOptions() {
        return List.of(
                "@" + built(root.resolve("operator/jvm.options")),
                "-Xmx256m",
                "-XX:+AutoCreateSharedArchive",
                "-XX:SharedArchiveFile=" + root.resolve("operator/target/classes.jsa"),
                "-Xlog:cds*=off");
    }

    /**
     * JVM options of the storage node, with the heap of a 1 GiB pod, because there is no container limit to derive it
     * from.
     */
    public List<String> storageNodeOptions() {
        return List.of("@" + built(root.resolve("storage-node/jvm.options")), "-Xmx256m");
    }

    /**
     * Additional JVM options for storage nodes that are short-lived and start often: no optimizing compiler, and the
     * AOT cache of {@code build/fast-start} if there is one. Benchmarks use nodes without them.
     */
    public List<String> fastStartOptions() {
        Path options = root.resolve(
                "storage-node/target/fast-start/jdk" + Runtime.version().feature() + ".options");
        return List.of(Files.exists(options) ? "@" + options : "-XX:TieredStopAtLevel=1");
    }

    /** Environment of the storage node's JVM. */
    public Map<String, String> storageNodeEnvironment() {
        Path file = root.resolve("storage-node/environment");
        Properties variables = new Properties();
        // A checkout of an earlier version has none.
        if (Files.exists(file)) {
            try (Reader reader = Files.newBufferedReader(file)) {
                variables.load(reader);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return variables.stringPropertyNames().stream()
                .collect(Collectors.toMap(Function.identity(), variables::getProperty));
    }

    /** The storage node's own jar. */
    public Path storageNodeJar() {
        Path target = root.resolve("storage-node/target");
        try (Stream<Path> files = Files.list(target)) {
            return files.filter(
                            file -> file.getFileName().toString().matches("tepui-storage-node-[^-]+(-SNAPSHOT)?\\.jar"))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("the storage node is not built: no jar in " + target));
        } catch (IOException e) {
            throw new UncheckedIOException("the storage node is not built", e);
        }
    }

    /** The class path of the storage node: its jar and its dependencies. */
    public String storageNodeClassPath() {
        return storageNodeJar() + ":" + built(root.resolve("storage-node/target/lib")) + "/*";
    }

    /** The class path of the programs among the storage node's tests, such as the baselines of benchmarks. */
    public String storageNodeTestClassPath() {
        return root.resolve("storage-node/target/test-classes") + ":" + root.resolve("test-support/target/classes")
                + ":" + storageNodeClassPath();
    }

    /**
     * The container images of the operator and the storage node; empty if they are not built or are older than either
     * jar.
     */
    public List<Path> images() {
        Path directory = root.resolve("images/target/images");
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> images = files.filter(file -> file.toString().endsWith(".tar"))
                    .sorted()
                    .toList();
            for (Path image : images) {
                FileTime made = Files.getLastModifiedTime(image);
                if (made.compareTo(Files.getLastModifiedTime(operatorJar())) < 0
                        || made.compareTo(Files.getLastModifiedTime(storageNodeJar())) < 0) {
                    return List.of();
                }
            }
            return images;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path built(Path file) {
        if (!Files.exists(file)) {
            throw new IllegalStateException("not built: " + file + " is missing; run make test");
        }
        return file;
    }
}
