package dev.tepui.cli.kubernetes;

import dev.tepui.admin.text.Shell;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;

/** Reaches a pool of the user's namespace through the pods of its members. */
record MemberRoute(Cluster cluster, StoragePool pool) implements PoolRoute {
    @Override
    public String name() {
        return Names.of(pool);
    }

    @Override
    public String region() {
        return pool.getSpec().region;
    }

    @Override
    public List<Pod> readyPods() {
        List<Pod> ready = cluster.members(pool).stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod))
                .toList();
        if (ready.isEmpty()) {
            throw new CommandException(
                    "No member of the pool is ready. See why with: " + Shell.command("kubectl tepui status", name()));
        }
        return ready;
    }

    @Override
    public boolean usesTls(Pod pod) {
        return PoolTls.isRequired(pool)
                && pod.getSpec().getContainers().stream()
                        .flatMap(container -> container.getPorts().stream())
                        .anyMatch(declared -> declared.getContainerPort() == Tunnel.API_TLS_PORT);
    }
}
