package dev.tepui.e2e.bench.chart;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** A chart of the table that has its columns. The first column of the table labels the rows. */
enum Chart {
    LATENCY(
            "Write latency of three members on two shared cores, in ms",
            List.of("Tepui p99 ms", "etcd p99 ms", "Tepui p50 ms", "etcd p50 ms")),
    ISOLATION("A small client's p99 beside other work ÷ its p99 alone", List.of("Read ratio", "Write ratio")),
    CELLS("Three cells ÷ one cell, with equal CPU quotas", List.of("Rate ratio", "CPU ratio"));

    private static final int TOP = 64;
    private static final int RIGHT = Svg.WIDTH - 48;
    private static final int PLOT_LEFT = 56;
    private static final int PLOT_BOTTOM = 320;
    private static final int BARS_LEFT = 360;
    private static final int BAR = 12;

    private final String title;
    private final List<String> series;

    Chart(String title, List<String> series) {
        this.title = title;
        this.series = series;
    }

    String fileName() {
        return name().toLowerCase(Locale.ROOT) + ".svg";
    }

    boolean shows(ResultTable table) {
        return table.columns().containsAll(series);
    }

    String draw(ResultTable table) {
        Svg svg = new Svg(title, series);
        Axis values = Axis.covering(
                series.stream().flatMap(name -> table.numbers(name).stream()).toList());
        return svg.finish(this == LATENCY ? drawLines(svg, table, values) : drawBars(svg, table, values));
    }

    /** Returns the height of the picture. */
    private int drawLines(Svg svg, ResultTable table, Axis values) {
        List<Double> loads = table.numbers(table.columns().getFirst());
        Axis load = Axis.covering(loads);
        for (double tick : values.ticks()) {
            double y = values.position(tick, PLOT_BOTTOM, TOP);
            svg.gridLine(PLOT_LEFT, y, RIGHT, y);
            svg.text(PLOT_LEFT - 8, y + 4, "end", Svg.number(tick));
        }
        for (double tick : load.ticks()) {
            svg.text(load.position(tick, PLOT_LEFT, RIGHT), PLOT_BOTTOM + 18, "middle", Svg.number(tick));
        }
        svg.text(Svg.WIDTH / 2.0, PLOT_BOTTOM + 38, "middle", table.columns().getFirst());
        for (int index = 0; index < series.size(); index++) {
            List<Double> latencies = table.numbers(series.get(index));
            svg.curve(
                    index,
                    IntStream.range(0, loads.size())
                            .mapToObj(row -> new Svg.Point(
                                    load.position(loads.get(row), PLOT_LEFT, RIGHT),
                                    values.position(latencies.get(row), PLOT_BOTTOM, TOP)))
                            .toList());
        }
        return PLOT_BOTTOM + 52;
    }

    /** Returns the height of the picture. */
    private int drawBars(Svg svg, ResultTable table, Axis values) {
        List<String> labels = table.column(table.columns().getFirst());
        int rowHeight = BAR * (series.size() + 1);
        int bottom = TOP + rowHeight * labels.size();
        for (double tick : values.ticks()) {
            double x = values.position(tick, BARS_LEFT, RIGHT);
            svg.gridLine(x, TOP - BAR / 2.0, x, bottom);
            svg.text(x, bottom + 16, "middle", Svg.number(tick));
        }
        for (int row = 0; row < labels.size(); row++) {
            int top = TOP + row * rowHeight;
            svg.text(BARS_LEFT - 8, top + BAR * series.size() / 2.0 + 4, "end", labels.get(row));
            for (int index = 0; index < series.size(); index++) {
                double value = table.numbers(series.get(index)).get(row);
                double end = values.position(value, BARS_LEFT, RIGHT);
                svg.box(index, new Svg.Point(BARS_LEFT, top + index * BAR), end - BARS_LEFT, BAR - 1);
                svg.text(end + 4, top + index * BAR + 10, "start", Svg.number(value));
            }
        }
        return bottom + 30;
    }
}
