package dev.tepui.e2e.bench.chart;

import dev.tepui.testing.GoldenFile;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The charts of the manual show the figures of its tables. {@code -Ddocs.update=true} redraws them. */
class ChartReferenceTest {
    private static final Path DOCS = ProjectFiles.find().root().resolve("docs");

    @ParameterizedTest
    @EnumSource
    void shouldShowTheFiguresOfTheManual(Chart chart) throws IOException {
        String drawn = ResultFiles.charts(Files.readString(DOCS.resolve("benchmarks.md")))
                .get(chart.fileName());
        Path committed = DOCS.resolve("charts").resolve(chart.fileName());
        GoldenFile.assertPageMatches(committed, drawn);
    }
}
