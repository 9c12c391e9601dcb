package dev.tepui.crd.chart;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.tepui.crd.evaluation.Evaluator;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the example rules that convert capacity units and bytes into costs, based on the chart's rules. */
@SystemTest
class PricesTest {
    static final Path PRICES = Path.of("../examples/prices.yaml");
    private static final Path UNIT_TESTS = Path.of("src/test/resources/alerts/prices_test.yaml");

    @TempDir
    private Path temporary;

    @Test
    void shouldPassPrometheusOwnChecksAndUnitTests() throws IOException, InterruptedException {
        Path rules = temporary.resolve("prices.yaml");
        new YAMLMapper().writeValue(rules.toFile(), Evaluator.yaml(PRICES).path("spec"));
        Files.copy(Chart.TEPUI.resolve("alerts/tepui.yaml"), temporary.resolve("tepui.yaml"));
        Path tests = Files.copy(UNIT_TESTS, temporary.resolve("prices_test.yaml"));

        Promtool.run("check", "rules", rules.toString());
        Promtool.run("test", "rules", tests.toString());
    }
}
