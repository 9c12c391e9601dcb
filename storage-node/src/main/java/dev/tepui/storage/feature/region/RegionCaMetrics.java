package dev.tepui.storage.feature.region;

import dev.tepui.storage.feature.region.link.RegionPeers;
import dev.tepui.storage.feature.region.link.RegionPeers.Peer;
import dev.tepui.storage.metrics.Metric;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Exports, per peer region, the time until the last of its trusted CA certificates expires. Regions without a
 * certificate are omitted.
 */
public final class RegionCaMetrics extends Collector {
    private final Supplier<RegionPeers> peers;
    private final LongSupplier epochMillis;

    /** The peers are read at every scrape. */
    public RegionCaMetrics(Supplier<RegionPeers> peers, LongSupplier epochMillis) {
        this.peers = peers;
        this.epochMillis = epochMillis;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Metric metric = Metric.REGION_AUTHORITY_EXPIRY_SECONDS;
        GaugeMetricFamily family = new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
        long now = epochMillis.getAsLong();
        for (Peer peer : peers.get().all()) {
            if (peer.trust() != null) {
                Stream.of(peer.trust().getAcceptedIssuers())
                        .mapToLong(ca -> ca.getNotAfter().getTime())
                        .max()
                        .ifPresent(end -> family.addMetric(List.of(peer.region()), (end - now) / 1e3));
            }
        }
        return List.of(family);
    }
}
