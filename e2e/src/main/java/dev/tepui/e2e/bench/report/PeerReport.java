package dev.tepui.e2e.bench.report;

import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.EtcdCluster;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Targets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the results of the comparison with peers and renders them as Markdown. A missing figure is left blank. */
public final class PeerReport {
    private static final List<Figure> OF_SINGLE_PROCESSES =
            List.of(Figure.WRITES, Figure.WRITE_CPU, Figure.STRONG_READS, Figure.STRONG_READ_CPU);

    public final PeerResults tepui;
    public final PeerResults etcd;
    public final PeerResults oneMember;
    public final PeerResults dynalite;

    private final Size size;
    private final List<PeerResults> variants = new ArrayList<>();
    private final List<Measurement> sizing = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private String latencyCurve = "";

    public PeerReport(Size size) {
        this.size = size;
        tepui = new PeerResults(Targets.THREE_MEMBERS, size);
        etcd = new PeerResults(EtcdCluster.NAME, size);
        oneMember = new PeerResults(Targets.ONE_MEMBER, size);
        dynalite = new PeerResults(Targets.DYNALITE, size);
    }

    /** Adds a column for another build or other settings of Tepui. */
    public PeerResults addVariant(String name) {
        variants.add(new PeerResults(name, size));
        return variants.getLast();
    }

    public void setLatencyCurve(String markdown) {
        latencyCurve = markdown;
    }

    /** Adds a workload of the secure pool. */
    public void addSizing(Measurement measurement) {
        sizing.add(measurement);
    }

    /** Adds a line to the end of the report, and prints it to standard error. */
    public void addNote(String note) {
        notes.add(note);
        System.err.println(note);
    }

    public String markdown() {
        StringBuilder text = new StringBuilder("""
                | three members | Tepui | etcd | Tepui ÷ etcd | target | result |
                |---|---:|---:|---:|---:|---|
                """);
        for (Figure figure : Figure.values()) {
            text.append(comparison(figure, tepui, etcd)).append(verdict(figure));
        }
        variants.forEach(variant -> appendVariant(text, variant));
        text.append('\n').append(latencyCurve);
        text.append("| writes/s after the start, until s | Tepui | etcd |\n|---:|---:|---:|\n");
        for (int i = 0; i < Math.max(tepui.curve().size(), etcd.curve().size()); i++) {
            String end = PerformanceTargets.number(size.warmUp().window().toMillis() * (i + 1) / 1e3);
            text.append("| %s | %s | %s |\n".formatted(end, window(tepui, i), window(etcd, i)));
        }
        text.append("\n| one process | Tepui | dynalite, without fsync | Tepui ÷ dynalite |\n|---|---:|---:|---:|\n");
        OF_SINGLE_PROCESSES.forEach(
                figure -> text.append(comparison(figure, oneMember, dynalite)).append('\n'));
        text.append(Report.sizing("a cell with authentication, encryption and TLS", sizing));
        text.append('\n');
        notes.forEach(note -> text.append("- ").append(note).append('\n'));
        return text.toString();
    }

    private void appendVariant(StringBuilder text, PeerResults variant) {
        text.append("\n| three members | Tepui | ").append(variant.system()).append(" | Tepui ÷ variant |\n");
        text.append("|---|---:|---:|---:|\n");
        Stream.of(Figure.values())
                .filter(figure -> variant.get(figure).isPresent())
                .forEach(figure ->
                        text.append(comparison(figure, tepui, variant)).append('\n'));
    }

    private String comparison(Figure figure, PeerResults ours, PeerResults peer) {
        return "| %s | %s | %s | %s |"
                .formatted(
                        figure.label(size),
                        cell(ours.get(figure)),
                        cell(peer.get(figure)),
                        cell(ratio(figure, ours, peer)));
    }

    private String verdict(Figure figure) {
        Figure.Bound bound = figure.bound();
        if (bound == null) {
            return "  |  |\n";
        }
        String result = (bound.ofRatio() ? ratio(figure, tepui, etcd) : tepui.get(figure))
                .map(value -> bound.isMetBy(value) ? "met" : "**not met**")
                .orElse("not measured");
        return " " + bound.text() + " | " + result + " |\n";
    }

    private static Optional<Double> ratio(Figure figure, PeerResults ours, PeerResults peer) {
        return peer.get(figure)
                .filter(theirs -> theirs > 0)
                .flatMap(theirs -> ours.get(figure).map(value -> value / theirs));
    }

    private static String window(PeerResults results, int index) {
        return cell(results.curve().stream().skip(index).findFirst());
    }

    private static String cell(Optional<Double> value) {
        return value.map(PerformanceTargets::number).orElse("");
    }
}
