package dev.tepui.e2e.bench.chart;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A table of results, without emphasis and without thousands separators in its numbers. */
record ResultTable(List<String> columns, List<List<String>> rows) {
    private static final Pattern TABLE = Pattern.compile("(?m)(?:^\\|.*\\|$\\R?)++");
    private static final Pattern NUMBER = Pattern.compile("[0-9][0-9,.]*");

    /** Returns the tables of a Markdown text, in their order. */
    static List<ResultTable> allIn(String markdown) {
        return TABLE.matcher(markdown)
                .results()
                .map(table -> table.group().lines().map(ResultTable::cells).toList())
                .map(lines -> new ResultTable(lines.getFirst(), lines.subList(2, lines.size())))
                .toList();
    }

    private static List<String> cells(String line) {
        return Stream.of(line.substring(1, line.length() - 1).split("\\|", -1))
                .map(cell -> cell.replace("**", "").strip())
                .map(cell -> NUMBER.matcher(cell).matches() ? cell.replace(",", "") : cell)
                .toList();
    }

    List<String> column(String name) {
        return rows.stream().map(row -> row.get(columns.indexOf(name))).toList();
    }

    List<Double> numbers(String column) {
        return column(column).stream().map(Double::valueOf).toList();
    }

    String csv() {
        return Stream.concat(Stream.of(columns), rows.stream())
                .map(row -> row.stream().map(ResultTable::quoted).collect(Collectors.joining(",", "", "\n")))
                .collect(Collectors.joining());
    }

    private static String quoted(String cell) {
        return cell.contains(",") || cell.contains("\"") ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
    }
}
