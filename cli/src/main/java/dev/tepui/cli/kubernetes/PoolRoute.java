package dev.tepui.cli.kubernetes;

import dev.tepui.cli.failure.CommandException;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The pods through which a {@link Tunnel} reaches the DynamoDB API of a pool. */
public interface PoolRoute extends AutoCloseable {
    /**
     * Finds the route to a pool of the namespace, or starts one to a shared pool.
     *
     * @param name as for {@link Cluster#pool}
     * @param notes receives messages about the progress
     */
    static PoolRoute open(Cluster cluster, String name, Consumer<String> notes) {
        try {
            return new MemberRoute(cluster, cluster.pool(name));
        } catch (CommandException | KubernetesClientException notOwned) {
            return RelayRoute.start(cluster, RelayRoute.aliasOf(cluster, name).orElseThrow(() -> notOwned), notes);
        }
    }

    /** The name after which the namespace's Secret and CA bundle of the pool are named. */
    String name();

    String region();

    /** The pods to try, or throws {@link CommandException} if there are none. */
    List<Pod> readyPods();

    /** Whether the pod must be reached on the TLS port. */
    boolean usesTls(Pod pod);

    /** How long a ready pod may still reject connections. */
    default Duration startUp() {
        return Duration.ZERO;
    }

    @Override
    default void close() {
        // Members outlive the command.
    }
}
