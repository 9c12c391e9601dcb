package dev.tepui.images;

import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.JibContainer;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.ImageFormat;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.api.buildplan.Port;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/** Builds the images of the operator and of the storage node. */
final class Images {

    /**
     * A built image.
     *
     * @param name the image name
     * @param tarball the image archive, which any tool can load or push
     * @param billOfMaterials the SBOM, as CycloneDX JSON
     * @param digest the manifest digest, {@code sha256:…}, as a registry will show it
     */
    record Built(ImageName name, Path tarball, Path billOfMaterials, String digest) {}

    private final Machine machine = Machine.current();
    private final Checkout checkout;
    /** Null on a base image. */
    private final Path java;

    private final Path work;
    private final Path target;
    private final UnpackedJars nodeJars;
    private final Base base;

    private Images(Checkout checkout, Path java, String baseImage, Path work, Path target) {
        this.checkout = checkout;
        this.java = java;
        this.work = Staging.emptyDirectory(work);
        this.target = Staging.emptyDirectory(target);
        nodeJars = UnpackedJars.of(checkout.jars("storage-node/target/lib"), machine, work.resolve("unpacked"));
        base = baseImage == null ? Base.build(java, work, nodeJars.nativeLibraries()) : Base.of(baseImage);
    }

    /**
     * Prepares the layers that all images share.
     *
     * @param java the runtime that {@link JavaRuntime#link} has created
     * @param work a working directory; it is recreated
     * @param target the output directory; it is recreated
     */
    static Images prepare(Checkout checkout, Path java, Path work, Path target) {
        return new Images(checkout, java, null, work, target);
    }

    /** Like {@link #prepare}, but takes nothing from this machine, so it works on any system. See {@link Base#of}. */
    static Images onBaseImage(Checkout checkout, String baseImage, Path work, Path target) {
        return new Images(checkout, null, baseImage, work, target);
    }

    /** Builds the image of the operator and its bill of materials. */
    Built operator() {
        return build(OperatorImage.plan(checkout, work));
    }

    /**
     * Builds the image of the storage node and its bill of materials.
     *
     * @param aotCache the cache of an earlier build from the same inputs; a training run creates it if it is missing
     */
    Built storageNode(Path aotCache) {
        ImagePlan plan = StorageNodeImage.plan(checkout, nodeJars, work);
        if (java == null) {
            // Only the JVM that has created a cache accepts it.
            return build(plan);
        }
        if (!Files.exists(aotCache)) {
            AotCache.create(checkout, plan, java, work.resolve("training"), aotCache);
        }
        return build(AotCache.addTo(plan, aotCache));
    }

    private Built build(ImagePlan plan) {
        String file = plan.name().file(machine);
        Path layout = work.resolve(file + ".tar");
        Path tarball = target.resolve(file + ".tar");
        Path bill = target.resolve(file + ".cdx.json");
        try {
            Containerizer containerizer = Containerizer.to(
                            TarImage.at(layout).named(plan.name().toString()))
                    .setOfflineMode(base.image() == null)
                    .setBaseImageLayersCache(work.resolve("cache"))
                    .setApplicationLayersCache(work.resolve("cache"));
            JibContainer container = container(plan).containerize(containerizer);
            ImageArchive.complete(layout, tarball, plan.name());
            Files.delete(layout);
            String digest = container.getDigest().toString();
            BillOfMaterials.write(plan, base, digest, bill);
            return new Built(plan.name(), tarball, bill, digest);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while building " + plan.name(), e);
        } catch (InvalidImageReferenceException
                | CacheDirectoryCreationException
                | ExecutionException
                | RegistryException e) {
            throw new IllegalStateException("cannot build " + plan.name(), e);
        }
    }

    private JibContainerBuilder container(ImagePlan plan) throws InvalidImageReferenceException {
        JibContainerBuilder container = base.start(plan)
                .setFormat(ImageFormat.OCI)
                .setPlatforms(Set.of(new Platform(machine.architecture(), "linux")))
                .setUser(ImagePlan.USER)
                .setExposedPorts(plan.ports().stream().map(Port::tcp).collect(Collectors.toSet()))
                .setLabels(plan.labels());
        plan.programLayers().forEach(container::addFileEntriesLayer);
        return container;
    }
}
