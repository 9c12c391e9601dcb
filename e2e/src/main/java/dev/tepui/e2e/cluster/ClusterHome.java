package dev.tepui.e2e.cluster;

import dev.tepui.testing.ProjectFiles;
import java.nio.file.Path;
import java.util.Map;

/**
 * The file locations of a local cluster that {@code make up} starts.
 *
 * @param directory the root directory, usually {@code .tepui} in the checkout
 * @param region the region of its default pool
 */
record ClusterHome(Path directory, String region) {
    private static final String DIRECTORY = "TEPUI_LOCAL_DIR";
    private static final String REGION = "TEPUI_LOCAL_REGION";

    /** The directory that TEPUI_LOCAL_DIR names, otherwise {@code .tepui} in the checkout. */
    static ClusterHome of(ProjectFiles project) {
        String named = System.getenv(DIRECTORY);
        Path directory = named == null || named.isBlank() ? project.root().resolve(".tepui") : Path.of(named);
        return new ClusterHome(
                directory.toAbsolutePath().normalize(), System.getenv().getOrDefault(REGION, "us-east-1"));
    }

    /** The cluster of another region, which is started and stopped together with this one. */
    ClusterHome in(String otherRegion) {
        return new ClusterHome(directory.resolve(otherRegion), otherRegion);
    }

    /** Returns the environment variables from which {@link #of} recreates this object. */
    Map<String, String> environment() {
        return Map.of(DIRECTORY, directory.toString(), REGION, region);
    }

    /** Process id and start time of the background process. */
    Path pidFile() {
        return directory.resolve("pid");
    }

    /** Locked by the background process as long as it lives. */
    Path lockFile() {
        return directory.resolve("lock");
    }

    /** The file to which the background process appends progress messages, one per line. */
    Path progressFile() {
        return directory.resolve("run/progress");
    }

    Path logs() {
        return directory.resolve("logs");
    }

    Path clusterLog() {
        return logs().resolve("cluster.log");
    }

    Path kubeconfig() {
        return directory.resolve("kubeconfig");
    }

    /** Shell variables for the user, to be sourced. */
    Path environmentFile() {
        return directory.resolve("env");
    }
}
