package dev.tepui.e2e.bench.chart;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A picture with a title and a legend. A series is identified by its index in the legend. */
final class Svg {
    static final int WIDTH = 760;

    /** Two pairs of a dark and a light shade, which remain distinct with colour blindness. */
    private static final List<String> COLOURS = List.of("#0b63a8", "#c75b00", "#7db7e8", "#f2b279");

    private static final int LEGEND_ENTRY = 130;

    private final StringBuilder elements = new StringBuilder();

    record Point(double x, double y) {}

    Svg(String title, List<String> series) {
        add("<title>%s</title>", escaped(title));
        add("<text x='16' y='22' font-size='15' font-weight='bold'>%s</text>", escaped(title));
        for (int index = 0; index < series.size(); index++) {
            box(index, new Point(16 + index * LEGEND_ENTRY, 35), 11, 11);
            text(32 + index * LEGEND_ENTRY, 45, "start", series.get(index));
        }
    }

    static String number(double value) {
        return new DecimalFormat("#,##0.##", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(value);
    }

    void text(double x, double y, String anchor, String text) {
        add("<text x='%.1f' y='%.1f' text-anchor='%s'>%s</text>", x, y, anchor, escaped(text));
    }

    void gridLine(double x1, double y1, double x2, double y2) {
        add("<path d='M%.1f %.1f L%.1f %.1f' stroke='#ddd'/>", x1, y1, x2, y2);
    }

    void box(int series, Point corner, double width, double height) {
        add(
                "<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='%s'/>",
                corner.x(), corner.y(), width, height, COLOURS.get(series));
    }

    void curve(int series, List<Point> points) {
        String path = points.stream()
                .map(point -> String.format(Locale.ROOT, "%.1f,%.1f", point.x(), point.y()))
                .collect(Collectors.joining(" "));
        add("<polyline points='%s' fill='none' stroke='%s' stroke-width='2'/>", path, COLOURS.get(series));
        points.forEach(point -> box(series, new Point(point.x() - 3, point.y() - 3), 6, 6));
    }

    /** Returns the document. Its background is white, so that the text is readable on a dark page. */
    String finish(int height) {
        return "<svg xmlns='http://www.w3.org/2000/svg' width='" + WIDTH + "' height='" + height
                + "' font-family='sans-serif' font-size='12'>\n<rect width='100%' height='100%' fill='white'/>\n"
                + elements + "</svg>\n";
    }

    private void add(String format, Object... values) {
        elements.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
