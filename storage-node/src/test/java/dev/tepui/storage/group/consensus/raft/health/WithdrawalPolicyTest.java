package dev.tepui.storage.group.consensus.raft.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.DiskHealth.State;
import dev.tepui.storage.group.consensus.raft.transport.Participation;
import java.util.List;
import org.junit.jupiter.api.Test;

class WithdrawalPolicyTest {
    private static final DiskHealth FAST = new DiskHealth(State.HEALTHY, 2);
    private static final DiskHealth SLOW = new DiskHealth(State.SLOW, 200);
    private static final DiskHealth STALLED = new DiskHealth(State.STALLED, 3_000);
    private static final DiskHealth RECOVERING = new DiskHealth(State.SLOW, 2);

    private final WithdrawalPolicy policy = new WithdrawalPolicy();

    private Participation poll(DiskHealth own, DiskHealth... others) {
        return policy.poll(own, List.of(others), 3, true);
    }

    @Test
    void shouldWithdrawUntilTheDiskIsHealthy() {
        assertThat(poll(SLOW, FAST, FAST)).isEqualTo(Participation.FOLLOWER);
        assertThat(poll(STALLED, FAST, SLOW)).isEqualTo(Participation.NONE);
        assertThat(poll(RECOVERING, FAST, FAST)).isEqualTo(Participation.FOLLOWER);
        assertThat(poll(FAST, FAST, FAST)).isEqualTo(Participation.FULL);
    }

    @Test
    void shouldNotWithdrawFromAFaultThatAllDisksShare() {
        DiskHealth almostStalled = new DiskHealth(State.HEALTHY, 1_500);

        assertThat(poll(STALLED, almostStalled, almostStalled)).isEqualTo(Participation.FULL);
        assertThat(poll(STALLED, STALLED, STALLED)).isEqualTo(Participation.FULL);
        assertThat(poll(SLOW, SLOW, SLOW)).isEqualTo(Participation.FULL);
        assertThat(poll(RECOVERING, FAST, FAST)).isEqualTo(Participation.FULL);
    }

    @Test
    void shouldReturnWhenTheOthersLoseQuorum() {
        poll(SLOW, FAST, FAST);

        assertThat(poll(SLOW, FAST)).isEqualTo(Participation.FULL);
    }

    @Test
    void shouldNotWithdrawFromAGroupOfOneOrTwo() {
        assertThat(policy.poll(STALLED, List.of(), 1, true)).isEqualTo(Participation.FULL);
        assertThat(policy.poll(STALLED, List.of(FAST), 2, true)).isEqualTo(Participation.FULL);
    }

    @Test
    void shouldLeadSlowlyForAWhileIfTheOthersElectNoLeader() {
        for (int i = 0; i <= WithdrawalPolicy.LEADERLESS_POLLS; i++) {
            policy.poll(SLOW, List.of(FAST, FAST), 3, false);
        }

        for (int i = 1; i < WithdrawalPolicy.RETRY_POLLS; i++) {
            assertThat(poll(SLOW, FAST, FAST)).isEqualTo(Participation.FULL);
        }
        assertThat(poll(SLOW, FAST, FAST)).isEqualTo(Participation.FOLLOWER);
    }
}
