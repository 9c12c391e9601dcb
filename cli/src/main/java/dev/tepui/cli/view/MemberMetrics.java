package dev.tepui.cli.view;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The metrics of one member, rounded to whole numbers. */
public final class MemberMetrics {
    private static final Pattern SAMPLE =
            Pattern.compile("(tepui_\\w+)(?:\\{(.*)})? (-?\\d+(?:\\.\\d+)?(?:[eE][-+]?\\d+)?)");

    private record Sample(String name, String labels, long value) {
        String label(String label) {
            Matcher found = Pattern.compile("(?:^|,)" + label + "=\"([^\"]*)\"").matcher(labels);
            return found.find() ? found.group(1) : "";
        }
    }

    private final Map<String, List<Sample>> samples;

    /** @param text the Prometheus text format */
    public MemberMetrics(String text) {
        samples = text.lines()
                .map(SAMPLE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Sample(
                        line.group(1),
                        line.group(2) == null ? "" : line.group(2),
                        Math.round(Double.parseDouble(line.group(3)))))
                .collect(Collectors.groupingBy(Sample::name));
    }

    /** The lowest value of a metric; empty if the member does not report it. */
    Optional<Long> min(String name) {
        return series(name).stream().map(Sample::value).min(Long::compare);
    }

    /** Whether any series of a metric is above 0. */
    boolean isPositive(String name) {
        return series(name).stream().anyMatch(sample -> sample.value() > 0);
    }

    /** The highest value of a metric for each value of a label. */
    Map<String, Long> by(String label, String name) {
        return series(name).stream().collect(Collectors.toMap(sample -> sample.label(label), Sample::value, Math::max));
    }

    /** The sum of a metric's series for each table. A series that two members report during a failover counts once. */
    static Map<String, Long> sumByTable(Collection<MemberMetrics> members, String name) {
        return members.stream()
                .flatMap(member -> member.series(name).stream())
                .collect(Collectors.toMap(Sample::labels, sample -> sample, (one, other) -> one))
                .values()
                .stream()
                .collect(Collectors.groupingBy(sample -> sample.label("table"), Collectors.summingLong(Sample::value)));
    }

    /** The replication groups that the member leads. */
    List<String> ledGroups() {
        return series("tepui_raft_role").stream()
                .filter(sample -> sample.value() == 1 && sample.label("role").equals("LEADER"))
                .map(sample -> sample.label("group"))
                .toList();
    }

    private List<Sample> series(String name) {
        return samples.getOrDefault(name, List.of());
    }
}
