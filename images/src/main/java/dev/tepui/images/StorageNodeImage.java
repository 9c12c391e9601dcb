package dev.tepui.images;

import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Plans the storage node image. */
final class StorageNodeImage {
    private static final String LIBRARIES = ImagePlan.APP + "/lib";
    private static final String NATIVE = ImagePlan.APP + "/native";
    private static final String MAIN = "dev.tepui.cli.serve.ImageMain";

    /** The jars that {@code serve} needs in addition to those of a pool member. */
    private static final String SERVE_LIBRARIES = "(picocli|snakeyaml-engine|tepui-crds)-.*";

    static final String CLASS_PATH_FILE = "class-path";

    private StorageNodeImage() {}

    static ImagePlan plan(Checkout checkout, UnpackedJars dependencies, Path work) {
        List<Path> libraries = new ArrayList<>(dependencies.jars());
        checkout.jars("cli/target/lib").stream()
                .filter(jar -> jar.getFileName().toString().matches(SERVE_LIBRARIES))
                .forEach(libraries::add);
        List<Path> listed = new ArrayList<>(libraries);
        listed.add(checkout.storageNodeJar());
        Path options = checkout.root().resolve("storage-node/jvm.options");
        Path classPath = Staging.write(work.resolve(CLASS_PATH_FILE), "-cp\n" + classPath(checkout, libraries) + "\n");
        List<FileEntriesLayer> layers = List.of(
                Layers.volumes(Staging.directory(work.resolve("empty")), List.of("/tmp", "/var/lib/tepui")),
                Layers.files("native", dependencies.nativeLibraries(), NATIVE),
                Layers.files("dependencies", libraries, LIBRARIES),
                Layers.files(
                        "application",
                        List.of(checkout.storageNodeJar(), checkout.cliJar(), options, classPath),
                        ImagePlan.APP));
        return new ImagePlan(
                checkout.storageNodeName(),
                "Tepui storage node: DynamoDB tables, replicated across zones",
                layers,
                List.of(
                        ImagePlan.JAVA_PROGRAM,
                        "@" + ImagePlan.APP + "/jvm.options",
                        "-Djava.library.path=" + NATIVE,
                        "@" + ImagePlan.APP + "/" + CLASS_PATH_FILE,
                        MAIN),
                environment(checkout),
                Set.of(8000, 8010, 8020),
                listed,
                BillOfMaterials.merge(
                        checkout.built("cli/target/bom.json"),
                        checkout.built("storage-node/target/bom.json"),
                        work.resolve("bom.json")));
    }

    private static Map<String, String> environment(Checkout checkout) {
        Map<String, String> result =
                new TreeMap<>(Staging.variables(checkout.root().resolve("storage-node/environment")));
        // Otherwise RocksDB detects the C library by running binaries that the image lacks.
        result.put("ROCKSDB_MUSL_LIBC", "false");
        return result;
    }

    /** Sorted, so that the class path is identical in every start and every build. */
    private static String classPath(Checkout checkout, List<Path> libraries) {
        String own = ImagePlan.APP + "/" + checkout.storageNodeJar().getFileName() + ":" + ImagePlan.APP + "/"
                + checkout.cliJar().getFileName();
        return libraries.stream()
                .map(jar -> LIBRARIES + "/" + jar.getFileName())
                .sorted()
                .collect(Collectors.joining(":", own + ":", ""));
    }
}
