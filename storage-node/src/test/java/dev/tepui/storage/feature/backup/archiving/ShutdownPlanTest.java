package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.archiving.ShutdownPlan.Step;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShutdownPlanTest {
    private static final MemberList MEMBERS = MemberList.parse("a/a0,a/a1,b/b0,b/b1,c/c0,c/c1", 8010);

    /** One character per member of each cell: serving, draining, unreachable (-), or drained in that second. */
    @ParameterizedTest
    @CsvSource({
        "1ss, sss, 2, EXIT, 1000",
        "1ss, s-s, 2, EXIT, 1000",
        "sss, 123, 1, EXIT, 3000",
        "1dd, ddd, 2, AWAIT_MEMBERS, 1000",
        "121, 1d1, 2, AWAIT_MEMBERS, 2000",
        "121, 131, 2, AWAIT_TARGET, 3000",
        "12-, 11-, 2, AWAIT_TARGET, 2000",
        "1s-, sss, 2, AWAIT_TARGET, 6000",
        "111, sss, 2, AWAIT_TARGET, 6000",
        "1--, 111, 2, NO_QUORUM, 1000",
        "1ss, --s, 2, NO_QUORUM, 1000"
    })
    void shouldWaitOnlyIfThePoolIsAboutToLoseQuorum(String first, String second, int groups, Step step, long target) {
        Map<Member, ShutdownReport> reports = new HashMap<>();
        for (int index = 0; index < 6; index++) {
            char phase = (first + second).charAt(index);
            Member member = MEMBERS.cell(index / 3).get(index % 3);
            switch (phase) {
                case '-' -> reports.remove(member);
                case 's' -> reports.put(member, ShutdownReport.SERVING);
                case 'd' -> reports.put(member, ShutdownReport.DRAINING);
                default ->
                    reports.put(member, new ShutdownReport(ShutdownReport.Phase.DRAINED, (phase - '0') * 1_000L));
            }
        }

        assertThat(ShutdownPlan.of(Placement.initial(MEMBERS, groups), reports))
                .isEqualTo(new ShutdownPlan(step, target));
    }

    @Test
    void shouldKeepTheBytesOfAReport() {
        Map.of(
                        "000000000000000000", ShutdownReport.SERVING,
                        "010000000000000000", ShutdownReport.DRAINING,
                        "0200000000000003e8", new ShutdownReport(ShutdownReport.Phase.DRAINED, 1_000))
                .forEach((hex, report) -> {
                    assertThat(HexFormat.of().formatHex(report.encode())).isEqualTo(hex);
                    assertThat(ShutdownReport.decode(HexFormat.of().parseHex(hex)))
                            .isEqualTo(report);
                });
    }
}
