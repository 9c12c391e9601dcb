package dev.tepui.cli.view;

import dev.tepui.admin.text.Printable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Aligns columns as kubectl does. A null cell is unknown, and is shown as a dash. */
public final class TextTable {
    private static final int GAP_CHARS = 3;
    private static final List<String> BYTE_UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB");

    private final List<List<String>> rows = new ArrayList<>();

    public TextTable row(Object... cells) {
        rows.add(Arrays.stream(cells)
                .map(cell -> cell == null ? "-" : Printable.of(cell.toString()))
                .toList());
        return this;
    }

    /** One line per row, each with its line end. */
    public String text() {
        int[] widths = new int[rows.getFirst().size()];
        for (List<String> row : rows) {
            Arrays.setAll(
                    widths, column -> Math.max(widths[column], row.get(column).length()));
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            for (int column = 0; column < widths.length - 1; column++) {
                text.append(row.get(column))
                        .append(" "
                                .repeat(widths[column]
                                        + GAP_CHARS
                                        - row.get(column).length()));
            }
            text.append(row.getLast()).append('\n');
        }
        return text.toString();
    }

    /** A size in binary units; null if it is unknown. */
    public static String bytes(Long bytes) {
        if (bytes == null) {
            return null;
        }
        int unit = Math.min((63 - Long.numberOfLeadingZeros(Math.max(bytes, 1))) / 10, BYTE_UNITS.size() - 1);
        return unit == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, "%.1f %s", bytes / Math.pow(1024, unit), BYTE_UNITS.get(unit));
    }
}
