package dev.tepui.e2e.bench.report;

import java.util.Locale;

/** A table of results. Each row is also printed to standard error when it is added. */
public final class MarkdownTable {
    private final StringBuilder text = new StringBuilder();

    /** All columns but the first are aligned to the right. */
    public MarkdownTable(String... columns) {
        text.append("| ").append(String.join(" | ", columns)).append(" |\n");
        text.append("|---|").append("---:|".repeat(columns.length - 1)).append('\n');
    }

    /** {@code format} separates the cells with vertical bars. */
    public void add(String format, Object... values) {
        String row = "| " + String.format(Locale.ROOT, format, values) + " |\n";
        System.err.print(row);
        text.append(row);
    }

    @Override
    public String toString() {
        return text + "\n";
    }
}
