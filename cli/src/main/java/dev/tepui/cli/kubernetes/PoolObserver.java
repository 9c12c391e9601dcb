package dev.tepui.cli.kubernetes;

import dev.tepui.cli.failure.FailureText;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.CheckedPool;
import dev.tepui.cli.view.MemberMetrics;
import dev.tepui.cli.view.ObservedPool;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Reads a pool's pods, tables and metrics, as far as the user's permissions and the state of the members allow. */
public final class PoolObserver {
    private PoolObserver() {}

    public static ObservedPool observe(Cluster cluster, StoragePool pool) {
        List<String> gaps = new ArrayList<>();
        List<Pod> pods = orNone(() -> cluster.members(pool), gaps);
        // All at once, so that the log indexes of the members are comparable.
        Map<String, CompletableFuture<String>> scrapes = new TreeMap<>();
        for (Pod pod : pods) {
            if ("Running".equals(pod.getStatus().getPhase())) {
                scrapes.put(
                        Names.of(pod),
                        CompletableFuture.supplyAsync(
                                () -> PortForward.metrics(cluster, pod),
                                task -> Thread.ofPlatform().daemon().start(task)));
            }
        }
        List<Table> tables = orNone(() -> cluster.list(Table.class), gaps).stream()
                .filter(table -> Names.poolOf(table).equals(Names.of(pool)))
                .toList();
        CheckedPool checked = StatusCheck.run(cluster, pool, StatusCheck.QUICK);
        if (checked.result() == CheckedPool.Result.NOT_PERMITTED) {
            gaps.add(checked.doubt());
        }
        Map<String, MemberMetrics> metrics = new HashMap<>();
        scrapes.forEach((pod, scrape) -> {
            try {
                metrics.put(pod, new MemberMetrics(scrape.join()));
            } catch (CompletionException e) {
                gaps.add(FailureText.of(e));
            }
        });
        return new ObservedPool(checked, pods, metrics, tables, gaps, Instant.now());
    }

    private static <T> List<T> orNone(Supplier<List<T>> read, List<String> gaps) {
        try {
            return read.get();
        } catch (KubernetesClientException e) {
            gaps.add(FailureText.of(e));
            return List.of();
        }
    }
}
