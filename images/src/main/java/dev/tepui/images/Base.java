package dev.tepui.images;

import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The base layers that both images share: the system libraries and the Java runtime. Nodes and registries store each
 * layer only once.
 *
 * @param image the image that provides them instead, in a form that Jib accepts; null if there is none
 * @param packages the Debian packages that contribute files, sorted by name
 * @param layers the layers, from the bottom up
 */
record Base(String image, List<DebianPackage> packages, List<FileEntriesLayer> layers) {
    /** Home of the runtime in the images. */
    static final String JAVA = "/opt/java";

    private static final String SYSTEM_FILES = "/dev/tepui/images/system/";

    /** Uses an image with glibc and libstdc++ that has Java on its PATH. */
    static Base of(String image) {
        return new Base(image, List.of(), List.of());
    }

    /** Starts the description of an image that runs the plan on this base. */
    JibContainerBuilder start(ImagePlan plan) throws InvalidImageReferenceException {
        List<String> entrypoint = new ArrayList<>(plan.entrypoint());
        Map<String, String> variables = new TreeMap<>(plan.environment());
        // File names in UTF-8; this locale is built into glibc.
        variables.put("LANG", "C.UTF-8");
        if (image == null) {
            variables.put("JAVA_HOME", JAVA);
            variables.put("PATH", JAVA + "/bin");
        } else {
            entrypoint.set(0, "java");
        }
        return (image == null ? Jib.fromScratch() : Jib.from(image))
                .setFileEntriesLayers(layers)
                .setEntrypoint(entrypoint)
                .setEnvironment(variables);
    }

    /**
     * Builds the base layers.
     *
     * @param java the Java runtime
     * @param work a working directory
     * @param binaries the binaries, besides the Java runtime, whose shared libraries are needed
     */
    static Base build(Path java, Path work, List<Path> binaries) {
        List<Path> all = new ArrayList<>(NativeLibraries.binaries(java));
        all.addAll(binaries);
        Path system = work.resolve("system");
        Map<String, DebianPackage> packages = new TreeMap<>();
        packages.put(TrustStore.PACKAGE, DebianPackage.named(TrustStore.PACKAGE));
        for (Path library : NativeLibraries.neededBy(all, java)) {
            DebianPackage owner = DebianPackage.owning(library);
            packages.putIfAbsent(owner.name(), owner);
            copy(library, system.resolve("." + library).normalize());
        }
        packages.values().forEach(each -> describe(each, system));
        for (String file : List.of("passwd", "group", "nsswitch.conf")) {
            resource(file, system.resolve("etc").resolve(file));
        }
        // Vulnerability scanners read the distribution release from this file.
        copy(DebianPackage.OS_RELEASE, system.resolve("etc/os-release"));
        return new Base(
                null,
                List.copyOf(packages.values()),
                List.of(Layers.tree("system", system, "/"), Layers.tree("java", java, JAVA)));
    }

    /** Adds a package's licence, and its status file where scanners expect it in images without a package manager. */
    private static void describe(DebianPackage each, Path system) {
        copy(each.copyright(), system.resolve("." + each.copyright()).normalize());
        Path status = system.resolve("var/lib/dpkg/status.d").resolve(each.name());
        try {
            Files.createDirectories(status.getParent());
            Files.writeString(status, each.status());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void resource(String name, Path target) {
        try (var content = Base.class.getResourceAsStream(SYSTEM_FILES + name)) {
            Files.createDirectories(target.getParent());
            Files.copy(content, target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copy(Path file, Path target) {
        try {
            Files.createDirectories(target.getParent());
            Files.copy(file.toRealPath(), target, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
