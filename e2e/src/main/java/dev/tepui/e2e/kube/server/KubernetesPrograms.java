package dev.tepui.e2e.kube.server;

import dev.tepui.e2e.process.CacheDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Locates the binaries that {@code e2e/kubernetes/install} installs: the Kubernetes components, etcd, kubectl and helm.
 */
public final class KubernetesPrograms {
    private KubernetesPrograms() {}

    /** The directory that contains the binaries; empty if they are not installed. */
    public static Optional<Path> find() {
        Path directory = CacheDirectory.kubernetes();
        return Optional.of(directory.resolve("bin")).filter(all -> Files.exists(directory.resolve("complete")));
    }

    /** The directory of the etcd release that kube-apiserver needs, given the result of {@link #find}. */
    public static Path etcdDirectory(Path binaries) {
        return binaries.resolveSibling("debian/usr/bin");
    }
}
