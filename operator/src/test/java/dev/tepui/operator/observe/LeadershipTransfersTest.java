package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.nodeclient.NodeResponse;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeadershipTransfersTest {
    private boolean ready = true;
    private Instant now = Instant.parse("2026-11-23T12:00:00Z");
    private final LeadershipTransfers leadershipTransfers = new LeadershipTransfers(new Clock() {
        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    });

    private boolean isInFlightAfter(int seconds, String role) {
        now = now.plusSeconds(seconds);
        StoragePool pool = new StoragePool();
        pool.getMetadata().setUid("uid");
        StoragePoolSpec spec = new StoragePoolSpec();
        spec.replicationGroups = 1;
        pool.setSpec(spec);
        List<NodeStatus.Group> groups = List.of(
                new NodeStatus.Group(NodeStatus.CATALOGUE_GROUP, "LEADER", null, 1, 1, 1, null),
                new NodeStatus.Group(0, role, null, 1, 1, 1, null));
        NodeStatus member = new NodeStatus(
                "a", "a", "default", true, "id", ready, "0.1", null, null, null, null, null, null, null, null, null,
                null, null, null, null, null, groups, null, null, null);
        return leadershipTransfers.isInFlight(new ObservedPool(
                pool,
                Map.of(),
                Map.of(),
                true,
                Optional.empty(),
                Map.of("a", new NodeResponse.Ok<>(member)),
                List.of(),
                Map.of(),
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE));
    }

    @Test
    void shouldGiveMembersAShortTimeToLearnOfANewLeader() {
        ready = false;

        assertThat(isInFlightAfter(0, "LEADER")).isTrue();
        assertThat(isInFlightAfter(5, "LEADER")).isFalse();
    }

    @Test
    void shouldTreatOnlyAShortLeaderlessPeriodAsATransfer() {
        assertThat(isInFlightAfter(0, "LEADER")).isFalse();
        assertThat(isInFlightAfter(1, "FOLLOWER")).isTrue();
        assertThat(isInFlightAfter(4, "CANDIDATE")).isTrue();
        assertThat(isInFlightAfter(1, "FOLLOWER")).isFalse();
        assertThat(isInFlightAfter(60, "FOLLOWER")).isFalse();

        assertThat(isInFlightAfter(1, "LEADER")).isFalse();
        assertThat(isInFlightAfter(1, "FOLLOWER")).as("another one").isTrue();
    }
}
