package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Reads the {@link EarlierData} of missing pools from the Kubernetes API. The Tables of a pool share evidence for a few
 * seconds. The absence of evidence is never cached, because it lets the operator create a pool. Thread-safe.
 */
final class EarlierDataObserver {
    private static final Duration VALIDITY = Duration.ofSeconds(15);

    private final Map<PoolNames, Finding> findings = new ConcurrentHashMap<>();
    private final Clock clock;

    private record Finding(EarlierData data, Instant expiry) {}

    EarlierDataObserver(Clock clock) {
        this.clock = clock;
    }

    /** @param tables the Tables of the pool's namespace */
    EarlierData observe(PoolNames pool, Stream<Table> tables, KubernetesClient client) {
        Instant now = clock.instant();
        findings.values().removeIf(finding -> finding.expiry().isBefore(now));
        Finding known = findings.get(pool);
        if (known != null) {
            return known.data();
        }
        EarlierData data = EarlierData.of(
                pool, NamespaceVolumes.read(pool.namespace(), client).of(pool, Instant.MAX), tables.toList());
        if (data.exists()) {
            findings.put(pool, new Finding(data, now.plus(VALIDITY)));
        }
        return data;
    }
}
