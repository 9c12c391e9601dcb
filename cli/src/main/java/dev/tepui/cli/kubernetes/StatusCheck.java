package dev.tepui.cli.kubernetes;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.CheckedPool;
import dev.tepui.crd.v1alpha1.StoragePool;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;

/** Requests a reconciliation of a pool, because its status is stale while the operator is down. */
public final class StatusCheck {
    /** Enough for a reconciliation that waits for unreachable members. */
    public static final Duration QUICK = Duration.ofSeconds(10);

    private StatusCheck() {}

    /** Blocks until the operator has updated the status, or for the timeout. */
    public static CheckedPool run(Cluster cluster, StoragePool pool, Duration timeout) {
        String request = Instant.now().toString();
        try {
            cluster.annotate(pool, Names.RECONCILE_REQUESTED_AT, request);
            StoragePool current = cluster.await(
                    pool,
                    state -> state.getStatus() != null && request.equals(state.getStatus().lastHandledReconcileAt),
                    timeout,
                    "The operator has not updated the pool's status.");
            return new CheckedPool(current, CheckedPool.Result.CURRENT);
        } catch (CommandException e) {
            if (e.exitCode() != ExitCode.TIMEOUT) {
                throw e;
            }
            return new CheckedPool(pool, CheckedPool.Result.STALE);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return new CheckedPool(pool, CheckedPool.Result.NOT_PERMITTED);
        }
    }
}
