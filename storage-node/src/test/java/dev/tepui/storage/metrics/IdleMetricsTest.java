package dev.tepui.storage.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the series with which the chart's tests evaluate the dashboards against the real collectors. */
class IdleMetricsTest {
    private static final Path FIXTURE = Path.of("../crds/src/test/resources/dashboards/idle-member.txt");

    @Test
    void shouldExportEverySeriesOfTheDashboardFixtureBeforeTheFirstRequest() throws IOException {
        List<String> exported = IdleMember.scrape().stream()
                .flatMap(family -> family.samples.stream())
                .map(IdleMetricsTest::nameAndLabels)
                .toList();

        assertThat(Files.readAllLines(FIXTURE))
                .filteredOn(line -> !line.startsWith("#"))
                .map(line -> line.substring(0, line.lastIndexOf(' ')).replaceAll("=\"[^\"]*\"", ""))
                .isNotEmpty()
                .isSubsetOf(exported);
    }

    private static String nameAndLabels(Sample sample) {
        return sample.labelNames.stream().collect(Collectors.joining(",", sample.name + "{", "}"));
    }
}
