package dev.tepui.e2e.bench.chart;

import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Saves the results of a benchmark: the report, a CSV file for each of its tables, and the charts. */
public final class ResultFiles {
    private ResultFiles() {}

    /** Prints a report and saves it in {@code target/bench/SIZE}. */
    public static void publish(ProjectFiles project, String size, String markdown) throws IOException {
        System.out.println(markdown);
        Path directory = project.root().resolve("target/bench").resolve(size);
        write(directory, markdown);
        System.err.println("The results are in " + directory);
    }

    /** Replaces the directory. */
    static void write(Path directory, String markdown) throws IOException {
        DirectoryTree.delete(directory);
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("report.md"), markdown);
        List<ResultTable> tables = ResultTable.allIn(markdown);
        for (int index = 0; index < tables.size(); index++) {
            Files.writeString(
                    directory.resolve("table-" + (index + 1) + ".csv"),
                    tables.get(index).csv());
        }
        for (Map.Entry<String, String> chart : charts(markdown).entrySet()) {
            Files.writeString(directory.resolve(chart.getKey()), chart.getValue());
        }
    }

    /** Returns the charts of the tables in a Markdown text, by file name. */
    static Map<String, String> charts(String markdown) {
        Map<String, String> charts = new TreeMap<>();
        for (ResultTable table : ResultTable.allIn(markdown)) {
            for (Chart chart : Chart.values()) {
                if (chart.shows(table)) {
                    charts.put(chart.fileName(), chart.draw(table));
                }
            }
        }
        return charts;
    }
}
