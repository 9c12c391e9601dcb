package dev.tepui.e2e.cluster;

import dev.tepui.testing.ProjectFiles;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.UncheckedIOException;

/**
 * Starts the local cluster in the background, applies the example table, waits until it is ready, and prints commands
 * to try.
 */
final class UpCommand implements Main.Command {

    static final String EXAMPLE = "orders.yaml";

    @Override
    public int run(ProjectFiles project, ClusterHome home) {
        try (BackgroundCluster cluster = new BackgroundCluster(home)) {
            cluster.awaitStart();
            cluster.apply(project.example(EXAMPLE));
            cluster.awaitPool();
            cluster.keep();
        } catch (IllegalStateException | UncheckedIOException | KubernetesClientException e) {
            return reportFailure(e, home);
        }
        System.out.println(QuickstartOutput.text(home));
        return 0;
    }

    /** Prints why a cluster is not ready, and returns the exit code. */
    static int reportFailure(RuntimeException failure, ClusterHome home) {
        System.err.println("The local cluster is not ready: " + failure.getMessage());
        System.err.println("Logs: " + home.logs());
        return 1;
    }
}
