package dev.tepui.storage.pool.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests readiness when the node has no leader, either because two zones are lost or because it is partitioned. */
class ServiceReadinessTest {
    private static final Readiness READY = new Readiness(List.of());
    private static final Readiness LEADERLESS = new Readiness(List.of("group 3 has no leader"), true);

    private long nowMillis = 1_000_000;
    private final ServiceReadiness service = new ServiceReadiness(() -> nowMillis);

    @Test
    void shouldSendClientsToASurvivorThatRestartedWithoutQuorum() {
        assertThat(service.of(LEADERLESS).ready()).isFalse();
        assertThat(service.of(LEADERLESS.servingReads()).ready()).isTrue();
        nowMillis += ServiceReadiness.OFFERED_MILLIS;
        assertThat(service.of(LEADERLESS.servingReads()).ready())
                .as("unless no client reaches it")
                .isFalse();
    }

    @Test
    void shouldKeepAStartingNodeOutUntilItIsFullyReady() {
        service.recordRequest(0);
        assertThat(service.of(LEADERLESS)).isEqualTo(LEADERLESS);
        assertThat(service.of(READY).ready()).isTrue();
    }

    @Test
    void shouldKeepTheLastMemberReadyWhileClientsAreIdle() {
        service.of(READY);
        assertThat(service.of(LEADERLESS).ready()).isTrue();
        nowMillis += 5_000;
        service.recordRequest(0);
        // A slower request.
        service.recordRequest(9_000);
        nowMillis += ServiceReadiness.OFFERED_MILLIS;
        assertThat(service.of(LEADERLESS).ready()).isTrue();
    }

    @Test
    void shouldReportAnUnreachableNodeAsNotReady() {
        service.of(READY);
        assertThat(service.of(LEADERLESS).ready()).isTrue();
        nowMillis += ServiceReadiness.OFFERED_MILLIS;
        // This request arrived before the partition and waited for a leader.
        service.recordRequest(ServiceReadiness.OFFERED_MILLIS + 1_000);
        assertThat(service.of(LEADERLESS)).isEqualTo(LEADERLESS);

        service.recordRequest(0);
        assertThat(service.of(LEADERLESS).ready()).isTrue();

        // In the next outage the node must be reached again.
        service.of(READY);
        service.of(LEADERLESS);
        nowMillis += ServiceReadiness.OFFERED_MILLIS;
        assertThat(service.of(LEADERLESS)).isEqualTo(LEADERLESS);
    }

    /** The operator was lost with the other zones, and applications were idle or still waiting for those zones. */
    @Test
    void shouldPeriodicallyOfferItselfToClientsAgain() {
        service.of(READY);
        service.of(LEADERLESS);
        nowMillis += ServiceReadiness.OFFERED_EVERY_MILLIS - 1;
        assertThat(service.of(LEADERLESS)).isEqualTo(LEADERLESS);
        nowMillis++;
        assertThat(service.of(LEADERLESS).ready()).isTrue();
        nowMillis += ServiceReadiness.OFFERED_MILLIS;
        assertThat(service.of(LEADERLESS)).isEqualTo(LEADERLESS);
    }

    @Test
    void shouldReportAStoppingOrLaggingNodeAsNotReady() {
        service.of(READY);
        service.recordRequest(0);
        assertThat(service.of(Readiness.not("stopping")).ready()).isFalse();
        assertThat(service.of(new Readiness(List.of("group 3 is catching up"), false))
                        .ready())
                .isFalse();
    }

    @Test
    void shouldLeaveTheServiceForAStuckReplicaOnlyIfOthersServeItsGroup() {
        Readiness ready = new Readiness(List.of());

        assertThat(ready.withoutProgress(List.of(), false).ready()).isTrue();
        assertThat(ready.withoutProgress(List.of(3), true)).isEqualTo(Readiness.not("group 3 makes no progress"));
        assertThat(ready.withoutProgress(List.of(3), false))
                .isEqualTo(new Readiness(List.of("group 3 makes no progress"), true));
    }
}
