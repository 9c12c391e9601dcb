package dev.tepui.e2e.bench.report;

import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.system.IdleUsage;
import dev.tepui.e2e.bench.system.RaftBaseline;
import dev.tepui.e2e.bench.system.Targets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Checks benchmark results against the product's performance targets, and renders one line for each target that was
 * measured.
 */
final class PerformanceTargets {
    private final Results results;
    private final List<String> lines = new ArrayList<>();

    private PerformanceTargets(Results results) {
        this.results = results;
    }

    /** Renders the results as Markdown. */
    static String markdown(Results results) {
        PerformanceTargets targets = new PerformanceTargets(results);
        targets.compareThreeMembers();
        targets.compareOneMember();
        targets.inspectDelays();
        targets.scanRest();
        return "| at 64 connections | measured | target | result |\n|---|---:|---:|---|\n"
                + String.join("", targets.lines);
    }

    private void compareThreeMembers() {
        both(
                results.saturated(Targets.THREE_MEMBERS, Workload.PUT),
                results.saturated(Targets.ONE_MEMBER, Workload.PUT),
                (three, one) -> atMost(
                        3,
                        "CPU of PutItem, three members ÷ one member",
                        three.cpuMicrosPerRequest() / one.cpuMicrosPerRequest(),
                        line(" (%,.0f ÷ %,.0f µs)", three.cpuMicrosPerRequest(), one.cpuMicrosPerRequest())));
        both(
                results.saturated(Targets.THREE_MEMBERS, Workload.PUT),
                results.floor(),
                (three, floor) -> noTarget(
                        "Tepui, three members, PutItem ÷ " + RaftBaseline.NAME,
                        three.perSecond() / floor.perSecond(),
                        line(
                                " (%,.0f ÷ %,.0f/s; %,.0f and %,.0f µs of CPU)",
                                three.perSecond(), floor.perSecond(), three.cpuMicrosPerRequest(), floor.cpuMicros())));
    }

    private void compareOneMember() {
        both(
                results.saturated(Targets.ONE_MEMBER, Workload.GET_EVENTUAL),
                results.saturated(Targets.ECHO, Workload.ECHO),
                (one, echo) -> atLeast(
                        0.9,
                        Targets.ONE_MEMBER + ", " + Workload.GET_EVENTUAL + " ÷ " + Targets.ECHO,
                        one.perSecond() / echo.perSecond(),
                        line(" (%,.0f ÷ %,.0f/s)", one.perSecond(), echo.perSecond())));
    }

    private void inspectDelays() {
        for (String target : List.of(Targets.ONE_MEMBER, Targets.THREE_MEMBERS)) {
            results.steady(target, Workload.PUT)
                    .ifPresent(steady -> atMost(
                            10,
                            target + ", p99 of PutItem in ms at 70 % of saturation, "
                                    + steady.result().took().toSeconds() + " s",
                            steady.p99Millis(),
                            line(" (longest %,.0f)", steady.longestMillis())));
        }
    }

    private void scanRest() {
        String what = Targets.THREE_MEMBERS + ", idle: ";
        ofIdle(2, what + "CPU in % of a core", IdleUsage::cpuPercent);
        ofIdle(200, what + "threads", IdleUsage::threads);
        ofIdle(180, what + "MiB of each member", idle -> idle.residentKib() / 1024.0);
    }

    private void ofIdle(double target, String what, ToDoubleFunction<IdleUsage> value) {
        results.idle(Targets.THREE_MEMBERS).ifPresent(idle -> atMost(target, what, value.applyAsDouble(idle), ""));
    }

    private void atLeast(double target, String what, double value, String details) {
        add(what, line("%.2f", value) + details, line("≥ %s", number(target)), value >= target);
    }

    private void atMost(double target, String what, double value, String details) {
        add(what, number(value) + details, line("≤ %s", number(target)), value <= target);
    }

    private void noTarget(String what, double value, String details) {
        lines.add(line("| %s | %.2f%s |  |  |%n", what, value, details));
    }

    private void add(String what, String measured, String target, boolean met) {
        lines.add(line("| %s | %s | %s | %s |%n", what, measured, target, met ? "met" : "**not met**"));
    }

    @FunctionalInterface
    private interface Comparer<A, B> {
        void compare(A ours, B theirs);
    }

    private static <A, B> void both(Optional<A> ours, Optional<B> theirs, Comparer<A, B> comparer) {
        ours.ifPresent(found -> theirs.ifPresent(other -> comparer.compare(found, other)));
    }

    /** Formats with two decimals where they are significant. */
    static String number(double value) {
        return value == Math.rint(value) || value >= 100 ? line("%,.0f", value) : line("%.2f", value);
    }

    private static String line(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
