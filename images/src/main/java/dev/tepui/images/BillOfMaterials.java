package dev.tepui.images;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.cyclonedx.Version;
import org.cyclonedx.exception.GeneratorException;
import org.cyclonedx.exception.ParseException;
import org.cyclonedx.generators.BomGeneratorFactory;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.Dependency;
import org.cyclonedx.model.Hash;
import org.cyclonedx.model.License;
import org.cyclonedx.model.LicenseChoice;
import org.cyclonedx.model.Pedigree;
import org.cyclonedx.parsers.JsonParser;

/**
 * Writes the software bill of materials (SBOM) of an image or an archive in CycloneDX format: its jars with their Maven
 * metadata, the JDK and the Debian packages.
 */
final class BillOfMaterials {
    private BillOfMaterials() {}

    /** Writes the SBOM of the image with the digest {@code sha256:…}. */
    static void write(ImagePlan plan, Base base, String digest, Path target) {
        List<Component> platform = new ArrayList<>(List.of(base.image() == null ? jdk() : baseImage(base.image())));
        base.packages().forEach(each -> platform.add(component(each)));
        write(image(plan, digest), plan.billOfMaterials(), plan.jars(), platform, target);
    }

    /** Writes the SBOM of an archive of the {@code tepui} command. */
    static void write(CommandArchive.Built archive, Path target) {
        Component subject = new Component();
        subject.setType(Component.Type.APPLICATION);
        subject.setName(archive.file().getFileName().toString());
        subject.setVersion(archive.version());
        subject.setBomRef("archive");
        subject.addHash(new Hash(Hash.Algorithm.SHA_256, sha256(archive.file())));
        List<Component> platform = archive.hasRuntime() ? List.of(jdk()) : List.of();
        write(subject, archive.billOfMaterials(), archive.libraries(), platform, target);
    }

    /** Returns the metadata of the jars, in their order, from the SBOM that Maven has written. */
    static List<Component> libraries(Path mavenBill, List<Path> jars) {
        return present(parse(mavenBill).getComponents(), jars);
    }

    /** Writes Maven's SBOM of a program with all dependencies of one of its libraries, even those that it excludes. */
    static Path merge(Path program, Path library, Path target) {
        Bom merged = parse(program);
        Map<String, Component> components = new TreeMap<>();
        Map<String, Dependency> dependencies = new TreeMap<>();
        for (Bom each : List.of(merged, parse(library))) {
            each.getComponents().forEach(component -> components.put(component.getBomRef(), component));
            each.getDependencies().forEach(dependency -> dependencies.put(dependency.getRef(), dependency));
        }
        merged.setComponents(List.copyOf(components.values()));
        merged.setDependencies(List.copyOf(dependencies.values()));
        return Staging.write(target, json(merged));
    }

    private static String json(Bom bom) {
        try {
            return BomGeneratorFactory.createJson(Version.VERSION_16, bom).toJsonString();
        } catch (GeneratorException e) {
            throw new IllegalStateException("cannot write a bill of materials", e);
        }
    }

    private static Bom parse(Path file) {
        try {
            return new JsonParser().parse(file.toFile());
        } catch (ParseException e) {
            throw new IllegalStateException("cannot read the bill of materials " + file, e);
        }
    }

    private static void write(
            Component subject, Path mavenBill, List<Path> jars, List<Component> platform, Path target) {
        try {
            Bom bom = parse(mavenBill);
            Component program = bom.getMetadata().getComponent();
            List<Component> components = new ArrayList<>(present(bom.getComponents(), jars));
            components.addAll(platform);
            List<Dependency> dependencies = within(bom.getDependencies(), program, components);
            dependencies.add(directDependencies(subject, program, components));
            components.add(program);
            bom.setComponents(components);
            bom.setDependencies(dependencies);
            bom.getMetadata().setComponent(subject);
            // Omit the timestamp, so that the same file always has the same SBOM.
            bom.getMetadata().setTimestamp(null);
            String digest = "sha256:" + sha256(subject);
            bom.setSerialNumber("urn:uuid:" + UUID.nameUUIDFromBytes(digest.getBytes(StandardCharsets.UTF_8)));
            Files.writeString(target, json(bom));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the components of the jars; throws if Maven does not know one of them. */
    private static List<Component> present(List<Component> known, List<Path> jars) {
        Map<String, Component> byFile = new TreeMap<>();
        for (Component each : known) {
            String file = each.getName() + "-" + each.getVersion() + ".jar";
            byFile.put(file, each);
            // Quarkus prefixes jar names with the group id.
            byFile.put(each.getGroup() + "." + file, each);
        }
        List<Component> found = new ArrayList<>();
        for (Path jar : jars) {
            Component component = byFile.get(jar.getFileName().toString());
            if (component == null) {
                throw new IllegalStateException("the bill of materials lacks " + jar.getFileName());
            }
            found.add(component);
            String digest = sha256(jar);
            if (!digest.equals(sha256(component))) {
                component.setHashes(List.of(new Hash(Hash.Algorithm.SHA_256, digest)));
                Pedigree pedigree = new Pedigree();
                pedigree.setNotes("The published jar without the files that are not needed.");
                component.setPedigree(pedigree);
            }
        }
        return found;
    }

    private static String sha256(Component component) {
        return Objects.requireNonNullElse(component.getHashes(), List.<Hash>of()).stream()
                .filter(hash -> hash.getAlgorithm().equals(Hash.Algorithm.SHA_256.getSpec()))
                .map(Hash::getValue)
                .findFirst()
                .orElse("");
    }

    private static String sha256(Path jar) {
        try {
            return com.google.common.io.Files.asByteSource(jar.toFile())
                    .hash(Hashing.sha256())
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Dependency> within(List<Dependency> all, Component program, List<Component> components) {
        Set<String> references = components.stream().map(Component::getBomRef).collect(Collectors.toSet());
        references.add(program.getBomRef());
        List<Dependency> kept = new ArrayList<>();
        for (Dependency each : all) {
            if (references.contains(each.getRef())) {
                Dependency copy = new Dependency(each.getRef());
                Objects.requireNonNullElse(each.getDependencies(), List.<Dependency>of()).stream()
                        .filter(needed -> references.contains(needed.getRef()))
                        .forEach(copy::addDependency);
                kept.add(copy);
            }
        }
        return kept;
    }

    private static Dependency directDependencies(Component subject, Component program, List<Component> components) {
        Dependency needs = new Dependency(subject.getBomRef());
        needs.addDependency(new Dependency(program.getBomRef()));
        components.stream()
                .map(Component::getBomRef)
                .filter(reference -> !reference.startsWith("pkg:maven/"))
                .forEach(reference -> needs.addDependency(new Dependency(reference)));
        return needs;
    }

    private static Component image(ImagePlan plan, String digest) {
        Component image = new Component();
        image.setType(Component.Type.CONTAINER);
        image.setName(plan.name().repository());
        image.setVersion(plan.name().tag());
        image.setDescription(plan.title());
        image.setBomRef("image");
        image.addHash(new Hash(Hash.Algorithm.SHA_256, digest.substring(digest.indexOf(':') + 1)));
        return image;
    }

    private static Component baseImage(String reference) {
        Component image = new Component();
        image.setType(Component.Type.CONTAINER);
        image.setName(reference);
        image.setDescription("The base image, whose contents are not listed");
        image.setBomRef("base-image");
        return image;
    }

    private static Component jdk() {
        String version = JavaRuntime.release("SEMANTIC_VERSION");
        Component jdk = component("pkg:generic/openjdk@" + version.replace("+", "%2B"), "openjdk", version);
        jdk.setType(Component.Type.PLATFORM);
        jdk.setPublisher(JavaRuntime.release("IMPLEMENTOR"));
        jdk.setDescription(JavaRuntime.release("IMPLEMENTOR_VERSION") + ", reduced to the required modules by jlink");
        jdk.setCpe("cpe:2.3:a:oracle:openjdk:" + JavaRuntime.release("JAVA_VERSION") + ":*:*:*:*:*:*:*");
        License license = new License();
        license.setName("GPL-2.0-only WITH Classpath-exception-2.0");
        LicenseChoice choice = new LicenseChoice();
        choice.addLicense(license);
        jdk.setLicenses(choice);
        return jdk;
    }

    private static Component component(DebianPackage each) {
        String version = each.version().replace("+", "%2B").replace(":", "%3A");
        Component component = component(
                "pkg:deb/debian/" + each.name().replace("+", "%2B") + "@" + version + "?arch=" + each.architecture()
                        + "&distro=" + DebianPackage.distribution() + "&upstream="
                        + each.source().replace("+", "%2B"),
                each.name(),
                each.version());
        component.setDescription("Only the files of this package that the image's binaries need");
        return component;
    }

    private static Component component(String packageUrl, String name, String version) {
        Component component = new Component();
        component.setType(Component.Type.LIBRARY);
        component.setName(name);
        component.setVersion(version);
        component.setPurl(packageUrl);
        component.setBomRef(packageUrl);
        return component;
    }
}
