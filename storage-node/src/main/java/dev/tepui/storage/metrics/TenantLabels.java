package dev.tepui.storage.metrics;

import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Account;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Presents the stored names of tenants' tables as {@code namespace/table} in the label {@code table}. Pure. */
public record TenantLabels(Tenants tenants) {
    /** Omits every series that names a tenant or one of its tables. */
    public static MetricFamilySamples withoutTenants(MetricFamilySamples family) {
        List<Sample> samples = family.samples.stream()
                .filter(sample -> !sample.labelNames.contains("tenant"))
                .toList();
        return new TenantLabels(Tenants.NONE)
                .present(new MetricFamilySamples(family.name, family.unit, family.type, family.help, samples));
    }

    /** Omits the series of accounts that have been removed. */
    public MetricFamilySamples present(MetricFamilySamples family) {
        return new MetricFamilySamples(
                family.name,
                family.unit,
                family.type,
                family.help,
                family.samples.stream()
                        .map(this::present)
                        .flatMap(Optional::stream)
                        .toList());
    }

    private Optional<Sample> present(Sample sample) {
        int label = sample.labelNames.indexOf("table");
        String table = label < 0 ? "" : sample.labelValues.get(label);
        if (Account.OWNER.owns(table)) {
            return Optional.of(sample);
        }
        return tenants.displayName(table).map(name -> {
            List<String> values = new ArrayList<>(sample.labelValues);
            values.set(label, name);
            return new Sample(sample.name, sample.labelNames, values, sample.value);
        });
    }
}
