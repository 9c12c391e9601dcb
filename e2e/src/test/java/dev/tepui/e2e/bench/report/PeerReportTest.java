package dev.tepui.e2e.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.bench.run.Size;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerReportTest {
    private final PeerReport report = new PeerReport(Size.PEERS);

    @Test
    void shouldCheckRelativeTargetsAgainstTheRatio() {
        report.tepui.put(Figure.WRITES, 3_000);
        report.etcd.put(Figure.WRITES, 2_000);
        report.tepui.put(Figure.STRONG_READS, 10_000);
        report.etcd.put(Figure.STRONG_READS, 5_000);

        assertThat(report.markdown().lines())
                .contains(
                        "| Writes/s, 64 connections | 3,000 | 2,000 | 1.50 | ≥ 1.25 × etcd | met |",
                        "| Strong reads/s | 10,000 | 5,000 | 2 | ≥ 2.50 × etcd | **not met** |");
    }

    @Test
    void shouldCheckAbsoluteTargetsAgainstTepuisFigure() {
        report.tepui.put(Figure.START_UP, 6);
        report.etcd.put(Figure.START_UP, 12);
        report.tepui.put(Figure.FIRST_WINDOW, 80);

        assertThat(report.markdown().lines())
                .contains(
                        "| Start to ready, s | 6 | 12 | 0.50 | ≤ 5 | **not met** |",
                        "| Write rate in the first 15 s, % of the plateau | 80 |  |  | ≥ 70 | met |");
    }

    @Test
    void shouldGiveNoVerdictOnARatioWithoutThePeer() {
        report.tepui.put(Figure.LONE_WRITES, 300);
        report.addNote("Skipped etcd");

        assertThat(report.markdown().lines())
                .contains("| Writes/s, one connection | 300 |  |  | ≥ 1 × etcd | not measured |", "- Skipped etcd");
    }

    @Test
    void shouldCompareTheMediansOfAVariant() {
        List.of(100, 900, 300).forEach(rate -> report.tepui.put(Figure.LONE_WRITES, rate));
        report.addVariant("../before").put(Figure.LONE_WRITES, 200);

        assertThat(report.markdown().lines())
                .containsSubsequence(
                        "| three members | Tepui | ../before | Tepui ÷ variant |",
                        "| Writes/s, one connection | 300 | 200 | 1.50 |");
    }

    @Test
    void shouldNotDivideByZero() {
        report.tepui.put(Figure.RESTART_ERRORS, 2);
        report.etcd.put(Figure.RESTART_ERRORS, 0);

        assertThat(report.markdown().lines()).contains("| Rolling restart: failed writes | 2 | 0 |  |  |  |");
    }

    @Test
    void shouldListWarmUpCurvesOfDifferentLengths() {
        report.tepui.addWindow(200);
        report.tepui.addWindow(400);
        report.etcd.addWindow(2_000);

        assertThat(report.markdown().lines()).containsSequence("| 15 | 200 | 2,000 |", "| 30 | 400 |  |");
    }
}
