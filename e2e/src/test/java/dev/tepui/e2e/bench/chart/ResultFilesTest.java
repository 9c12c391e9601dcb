package dev.tepui.e2e.bench.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultFilesTest {
    private static final String REPORT = """
            Some text.

            | Request | Three cells | Rate ratio | CPU ratio |
            |---|---:|---:|---:|
            | Get, "strong" & <1 KiB | 3,831 | 3 | **1.5** |

            | Name | Value |
            |---|---|
            | empty | |""";

    @TempDir
    Path directory;

    @Test
    void shouldWriteEachTableAsCsv() throws IOException {
        ResultFiles.write(directory, REPORT);

        assertThat(directory.resolve("table-1.csv"))
                .hasContent("Request,Three cells,Rate ratio,CPU ratio\n\"Get, \"\"strong\"\" & <1 KiB\",3831,3,1.5");
        assertThat(directory.resolve("table-2.csv")).hasContent("Name,Value\nempty,");
    }

    @Test
    void shouldDrawBarsInProportionToTheirValues() {
        assertThat(ResultFiles.charts(REPORT)).containsOnlyKeys("cells.svg");
        assertThat(ResultFiles.charts(REPORT).get("cells.svg"))
                .contains("width='352.0'", "width='176.0'", "&amp; &lt;1 KiB");
    }

    @Test
    void shouldRemoveTheResultsOfAnEarlierRun() throws IOException {
        ResultFiles.write(directory, REPORT);
        ResultFiles.write(directory, "No table.");

        assertThat(directory.toFile().list()).containsExactly("report.md");
    }

    @ParameterizedTest
    @CsvSource({"0, 0.2, 5", "3.03, 0.5, 7", "32.3, 5, 7", "70, 10, 7", "71, 20, 4", "2290, 500, 5"})
    void shouldEndAnAxisAtARoundNumber(double max, double step, int steps) {
        assertThat(Axis.covering(List.of(0.0, max))).isEqualTo(new Axis(step, steps));
    }
}
