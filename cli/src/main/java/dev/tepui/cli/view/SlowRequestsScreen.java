package dev.tepui.cli.view;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** Summarizes slow requests by table and phase, and lists the slowest. Pure. */
public final class SlowRequestsScreen {
    private static final int LISTED = 10;

    private SlowRequestsScreen() {}

    public static String of(List<SlowRequest> records) {
        if (records.isEmpty()) {
            return "The logs have no slow requests from that period.\n";
        }
        List<SlowRequest> slowestFirst = records.stream()
                .sorted(Comparator.comparingLong(SlowRequest::totalMillis).reversed())
                .toList();
        long omitted =
                records.stream().mapToLong(request -> request.number("omitted")).sum();
        return summary(slowestFirst) + "\n" + slowest(slowestFirst)
                + (omitted == 0 ? "" : "\nFurther slow requests that the members have not logged: " + omitted + "\n");
    }

    private static String summary(List<SlowRequest> slowestFirst) {
        TextTable table = new TextTable().row("TABLE", "PHASE", "RECORDS", "MEDIAN", "MAX", "ELECTIONS", "PAUSES");
        slowestFirst.stream()
                .collect(Collectors.groupingBy(
                        request -> List.of(request.text("table"), request.text("phase")),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((key, all) -> table.row(
                        key.getFirst(),
                        key.getLast(),
                        all.size(),
                        all.get(all.size() / 2).totalMillis() + " ms",
                        all.getFirst().totalMillis() + " ms",
                        all.stream().filter(SlowRequest::hasElection).count(),
                        all.stream()
                                .filter(request -> request.pauseMillis() > 0)
                                .count()));
        return table.text();
    }

    private static String slowest(List<SlowRequest> slowestFirst) {
        TextTable table = new TextTable().row("TIME", "TABLE", "OPERATION", "TOTAL", "PHASE", "ON MEMBER", "CALLER");
        slowestFirst.stream()
                .limit(LISTED)
                .forEach(request -> table.row(
                        request.time(),
                        request.text("table"),
                        request.text("operation"),
                        request.totalMillis() + " ms",
                        request.text("phase"),
                        request.place(),
                        request.text("caller")));
        return table.text();
    }
}
