package dev.tepui.storage.metrics;

import dev.tepui.storage.api.access.DenialObserver;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.wire.error.ApiError;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;

/**
 * Counts denied requests, including those that Observe mode lets pass. Callers are not a label, because their number is
 * unbounded.
 */
public final class AccessMetrics implements DenialObserver {
    private final Counter rejected;

    public AccessMetrics(CollectorRegistry registry) {
        rejected = Counter.build(Metric.REFUSED_CALLERS.id(), Metric.REFUSED_CALLERS.help())
                .labelNames(Metric.REFUSED_CALLERS.labels())
                .register(registry);
    }

    @Override
    public void rejected(Caller caller, String operation, ApiError why, boolean passes) {
        rejected.labels(why.type().shortName(), Boolean.toString(passes)).inc();
    }
}
