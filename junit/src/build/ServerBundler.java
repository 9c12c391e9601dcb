import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies the server from the {@code cli} module into the extension's resources, and writes the index that
 * {@code BundledServer} reads. The arguments are the module's directory, its version and the output directory.
 */
final class ServerBundler {
    /** The standalone server needs neither these Kubernetes API groups, nor Kafka sinks, nor tracing. */
    private static final Pattern UNUSED_JAR =
            Pattern.compile("(kubernetes-model-(?!core-|common-)|kafka-clients-|lz4-java-|opentelemetry-).*");

    /** Native libraries of RocksDB and Zstandard. docs/testing.md lists the platforms that remain. */
    private static final Pattern UNUSED_LIBRARY =
            Pattern.compile("/librocksdbjni-(?!linux64\\.|linux64-musl\\.|linux-aarch64\\.|osx-).*|/(?!darwin/|linux/amd64/|linux/aarch64/).*/libzstd-jni-.*");

    public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
        Path cli = Path.of(arguments[0]);
        Path jar = cli.resolve("target/tepui-cli-" + arguments[1] + ".jar");
        if (!Files.exists(jar)) {
            System.err.println("Cannot bundle the server: " + jar + " is missing. Run Maven's package phase.");
            System.exit(1);
        }
        Path output = Files.createDirectories(Path.of(arguments[2]));
        for (Path stale : list(output)) {
            Files.delete(stale);
        }
        List<Path> sources = new ArrayList<>(List.of(cli.resolve("serve.options"), jar));
        sources.addAll(list(cli.resolve("target/lib")));
        StringBuilder index = new StringBuilder();
        for (Path source : sources) {
            String name = source.getFileName().toString();
            if (!UNUSED_JAR.matcher(name).matches()) {
                Path copy = Files.copy(source, output.resolve(name));
                if (name.matches("(rocksdbjni|zstd-jni)-.*")) {
                    removeUnusedLibraries(copy);
                }
                index.append(sha256(copy) + " " + Files.size(copy) + " " + name + "\n");
            }
        }
        Files.writeString(output.resolve("index"), index);
    }

    /** The zip file system copies the remaining entries without compressing them again. */
    private static void removeUnusedLibraries(Path jar) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(jar); Stream<Path> entries = Files.walk(zip.getPath("/"))) {
for (Path entry : entries.toList()) {
                if (UNUSED_LIBRARY.matcher(entry.toString()).matches()) {
                    Files.delete(entry);
                }
            }
        }
    }

    private static String sha256(Path file) throws IOException, NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
