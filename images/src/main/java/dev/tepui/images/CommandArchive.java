package dev.tepui.images;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the archives of the {@code tepui} command. Both have the launchers in {@code bin} and the jars in {@code lib}.
 * The archive for one platform adds a Java runtime, unpacked native libraries and an AOT cache.
 *
 * @param work a working directory
 * @param target the output directory
 */
record CommandArchive(Checkout checkout, Path work, Path target) {
    private static final String MAIN = "dev.tepui.cli.Tepui";

    /**
     * A built archive.
     *
     * @param libraries the jars that it contains, except for the command's own
     * @param billOfMaterials Maven's metadata of these jars, as CycloneDX JSON
     */
    record Built(Path file, String version, boolean hasRuntime, List<Path> libraries, Path billOfMaterials) {}

    /** Builds the archive that runs on an installed Java 25 or newer. */
    Built portable() throws IOException {
        List<Path> libraries = checkout.jars("cli/target/lib");
        return pack(stage("portable", libraries), libraries, false);
    }

    /** Builds the archive with the runtime that {@link JavaRuntime#link} has created. */
    Built withRuntime(Path java, Machine machine) throws IOException, InterruptedException {
        UnpackedJars unpacked = UnpackedJars.of(
                checkout.jars("cli/target/lib"), machine, Staging.emptyDirectory(work.resolve("unpacked")));
        Path home = stage("linux-" + machine.architecture(), unpacked.jars());
        for (Path library : unpacked.nativeLibraries()) {
            Files.copy(library, Staging.directory(home.resolve("lib/native")).resolve(library.getFileName()));
        }
        copyTree(java, home.resolve("runtime"));
        // The JVM rejects an AOT cache if a jar's modification time differs from the one in the training run.
        Tarball.setModificationTimes(home);
        ServeTraining.writeCache(checkout, home.resolve("bin/tepui"), home.resolve("lib/serve.aot"));
        return pack(home, unpacked.jars(), true);
    }

    private Path stage(String platform, List<Path> libraries) throws IOException {
        Path home = Staging.emptyDirectory(work.resolve("tepui-" + checkout.version() + "-" + platform));
        Path lib = Staging.directory(home.resolve("lib"));
        List<Path> jars = new ArrayList<>(List.of(checkout.cliJar()));
        jars.addAll(libraries);
        for (Path jar : jars) {
            Files.copy(jar, lib.resolve(jar.getFileName()));
        }
        writeStartJar(jars, lib.resolve("tepui.jar"));
        Files.copy(checkout.built("cli/serve.options"), lib.resolve("serve.options"));
        Files.copy(checkout.built("storage-node/environment"), lib.resolve("serve.environment"));
        Files.writeString(lib.resolve("version"), checkout.version() + "\n");
        Files.copy(checkout.built("LICENSE"), home.resolve("LICENSE"));
        Files.writeString(home.resolve("THIRD-PARTY-NOTICES"), ThirdPartyNotices.of(mavenBill(), libraries));
        writeLaunchers(Staging.directory(home.resolve("bin")));
        return home;
    }

    /** An AOT cache requires a fixed class path order, which a wildcard does not guarantee. */
    private static void writeStartJar(List<Path> jars, Path file) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, MAIN);
        attributes.put(
                Attributes.Name.CLASS_PATH,
                jars.stream().map(jar -> jar.getFileName().toString()).collect(Collectors.joining(" ")));
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            JarEntry entry = new JarEntry(JarFile.MANIFEST_NAME);
            entry.setTimeLocal(Tarball.MODIFIED.toLocalDateTime());
            jar.putNextEntry(entry);
            manifest.write(jar);
        }
    }

    private static void writeLaunchers(Path bin) throws IOException {
        Path launcher = bin.resolve("tepui");
        try (InputStream script = CommandArchive.class.getResourceAsStream("launcher.sh")) {
            Files.copy(script, launcher);
        }
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createSymbolicLink(bin.resolve("kubectl-tepui"), launcher.getFileName());
    }

    private static void copyTree(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), LinkOption.NOFOLLOW_LINKS);
            }
        }
    }

    private Built pack(Path home, List<Path> libraries, boolean hasRuntime) throws IOException {
        Path file = target.resolve(home.getFileName() + ".tar.gz");
        Tarball.write(home, file);
        return new Built(file, checkout.version(), hasRuntime, libraries, mavenBill());
    }

    private Path mavenBill() {
        return checkout.built("cli/target/bom.json");
    }
}
