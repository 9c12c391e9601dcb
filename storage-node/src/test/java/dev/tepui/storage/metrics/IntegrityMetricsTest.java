package dev.tepui.storage.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.IntegrityState;
import dev.tepui.admin.IntegrityState.Comparison;
import dev.tepui.admin.IntegrityState.Damage;
import java.util.List;
import org.junit.jupiter.api.Test;

class IntegrityMetricsTest {
    @Test
    void shouldExportDamageAndTheAgesOfVerifications() {
        IntegrityState state = new IntegrityState(
                60_000,
                1_000,
                new IntegrityState.Scrub(2_000L, 9_000L, 30, 100),
                List.of(new Comparison(0, 3_000L, null, 0, null, true), new Comparison(1, null, null, 0, null, false)),
                List.of(
                        new Damage("1.sst", null, null, "scrub", 4_000, Damage.WAITING, "No quorum.", null),
                        new Damage("2.sst", null, null, "scrub", 5_000, Damage.REPAIRED, null, 6_000L)),
                true);

        assertThat(samples(new IntegrityMetrics(() -> state, () -> 10_000)))
                .contains(
                        "tepui_damage_unrepaired[Waiting] 1.0",
                        "tepui_damage_unrepaired[Repairing] 0.0",
                        "tepui_damage_age_seconds[] 5.0",
                        "tepui_group_diverged[0] 1.0",
                        "tepui_comparison_age_seconds[0] 7.0",
                        "tepui_comparison_age_seconds[1] 9.0",
                        "tepui_scrub_age_seconds[] 8.0",
                        "tepui_scrub_pending_bytes[] 70.0",
                        "tepui_verification_interval_seconds[] 60.0",
                        "tepui_disk_failing[] 1.0");
    }

    @Test
    void shouldExportNoDamageAgeWithoutDamage() {
        assertThat(samples(IdleMember.integrity())).noneMatch(sample -> sample.startsWith("tepui_damage_age"));
    }

    private static List<String> samples(IntegrityMetrics metrics) {
        return metrics.collect().stream()
                .flatMap(family -> family.samples.stream())
                .map(sample -> sample.name + sample.labelValues + " " + sample.value)
                .toList();
    }
}
