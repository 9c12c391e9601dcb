package dev.tepui.storage.group.consensus.raft.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.DiskHealth.State;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskAssessmentTest {
    private final DiskAssessment assessment = new DiskAssessment();

    /** Runs probes of one duration, at most one in four polls, and returns the state after each poll. */
    private List<State> probe(int probes, long millis, long lateMillis) {
        List<State> states = new ArrayList<>();
        long waitPolls = millis / (DiskAssessment.POLL_MILLIS + lateMillis);
        for (int i = 0; i < probes; i++) {
            for (int poll = 0; poll < Math.max(4, waitPolls + 1); poll++) {
                if (poll == waitPolls) {
                    assessment.recordProbe(millis);
                }
                states.add(assessment.poll(lateMillis, poll < waitPolls, false).state());
            }
        }
        return states;
    }

    @Test
    void shouldReportAStallAfterThreeSecondsAndRecoverAfterTen() {
        assertThat(probe(1, 60_000, 0).indexOf(State.STALLED)).isEqualTo(11);

        assertThat(probe(8, 2, 0)).containsOnly(State.SLOW);
        assertThat(probe(2, 2, 0)).endsWith(State.HEALTHY);
    }

    @Test
    void shouldReportAStalledLogWriteAlthoughProbesSucceed() {
        for (int i = 1; i < DiskAssessment.STALLED_POLLS; i++) {
            assessment.recordProbe(1);
            assessment.poll(0, false, true);
        }

        assertThat(assessment.poll(0, false, true)).isEqualTo(new DiskHealth(State.STALLED, 3_000));
    }

    @Test
    void shouldStayStalledWhileEveryProbeTakesSeconds() {
        probe(1, 4_000, 0);

        assertThat(probe(3, 4_000, 0)).containsOnly(State.STALLED);
    }

    @Test
    void shouldReportASlowDiskAfterFiveSecondsAndWhileTheCpuIsBusyAfterwards() {
        assertThat(probe(5, 150, 0)).containsOnlyOnce(State.SLOW);

        assertThat(probe(60, 150, 100)).containsOnly(State.SLOW);
    }

    @Test
    void shouldIgnoreOccasionalSlowProbes() {
        for (int i = 0; i < 10; i++) {
            assertThat(probe(1, 2_000, 0)).containsOnly(State.HEALTHY);
            assertThat(probe(10, 20, 0)).containsOnly(State.HEALTHY);
        }
    }

    @Test
    void shouldNotBlameTheDiskForCpuStarvation() {
        assertThat(probe(100, 300, 80)).containsOnly(State.HEALTHY);
        assertThat(probe(100, 4_000, 1_000)).containsOnly(State.HEALTHY);
    }

    @Test
    void shouldNotBlameTheDiskForAPauseOfTheProcess() {
        assertThat(assessment.poll(60_000, true, true).isHealthy()).isTrue();
        assessment.recordProbe(60_000);

        assertThat(assessment.poll(0, false, false)).isEqualTo(DiskHealth.HEALTHY);
        assertThat(probe(20, 2, 0)).containsOnly(State.HEALTHY);
    }
}
