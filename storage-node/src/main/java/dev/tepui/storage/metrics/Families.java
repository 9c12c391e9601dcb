package dev.tepui.storage.metrics;

import dev.tepui.storage.group.consensus.LatencyHistogram;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates the samples of a {@link Metric} for collectors that read their values on each scrape. */
public final class Families {
    private Families() {}

    public static CounterMetricFamily counter(Metric metric) {
        return new CounterMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
    }

    public static GaugeMetricFamily gauge(Metric metric) {
        return new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
    }

    /** The keys are the values of the metric's labels. */
    static MetricFamilySamples histogram(Metric metric, Map<List<String>, LatencyHistogram> series) {
        List<String> names = List.of(metric.labels());
        List<MetricFamilySamples.Sample> samples = new ArrayList<>();
        series.forEach((values, histogram) -> {
            List<LatencyHistogram.Bucket> buckets = histogram.buckets();
            for (LatencyHistogram.Bucket bucket : buckets) {
                String bound = bucket.maxNanos() == Long.MAX_VALUE
                        ? "+Inf"
                        : Collector.doubleToGoString(bucket.maxNanos() / Collector.NANOSECONDS_PER_SECOND);
                samples.add(new MetricFamilySamples.Sample(
                        metric.id() + "_bucket", with(names, "le"), with(values, bound), bucket.count()));
            }
            long count = buckets.getLast().count();
            samples.add(new MetricFamilySamples.Sample(metric.id() + "_count", names, values, count));
            samples.add(new MetricFamilySamples.Sample(metric.id() + "_sum", names, values, histogram.sumSeconds()));
        });
        return new MetricFamilySamples(metric.id(), Collector.Type.HISTOGRAM, metric.help(), samples);
    }

    private static List<String> with(List<String> first, String last) {
        return Stream.concat(first.stream(), Stream.of(last)).toList();
    }
}
