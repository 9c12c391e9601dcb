package dev.tepui.cli.view;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What was read about a pool.
 *
 * @param metrics by pod name; a member whose metrics could not be read has no entry
 * @param gaps why a part could not be read
 */
public record ObservedPool(
        CheckedPool checked,
        List<Pod> pods,
        Map<String, MemberMetrics> metrics,
        List<Table> tables,
        List<String> gaps,
        Instant now) {
    public StoragePool pool() {
        return checked.pool();
    }

    boolean isStale() {
        return checked.result() == CheckedPool.Result.STALE;
    }
}
