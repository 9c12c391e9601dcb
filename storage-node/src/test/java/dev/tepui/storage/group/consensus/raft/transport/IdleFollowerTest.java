package dev.tepui.storage.group.consensus.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class IdleFollowerTest {
    private static final AppendEntriesRequest HEARTBEAT = AppendEntriesRequest.newBuilder()
            .setGroupId("tepui-1")
            .setServerId("127.0.0.1:1")
            .setPeerId("127.0.0.1:2")
            .setTerm(3)
            .setPrevLogTerm(3)
            .setPrevLogIndex(10)
            .setCommittedIndex(10)
            .build();

    private final IdleFollower follower = new IdleFollower();
    private int sent;

    @Test
    void shouldHoldAHeartbeatOnlyAfterBothKindsWereAcknowledged() {
        follower.onSend(HEARTBEAT);
        assertThat(follower.heartbeatToRepeat()).isEmpty();
        follower.onAcknowledged(HEARTBEAT);
        assertThat(follower.heartbeatToRepeat()).contains(HEARTBEAT);
        assertThat(hold(HEARTBEAT)).isFalse();

        follower.onRepeated(HEARTBEAT);

        assertThat(hold(HEARTBEAT)).isTrue();
        assertThat(sent).isZero();
    }

    /** Only a later heartbeat can inform the follower that its last entry is committed. */
    @Test
    void shouldNotHoldAHeartbeatWhileAnEntryIsUncommitted() {
        AppendEntriesRequest uncommitted =
                HEARTBEAT.toBuilder().setCommittedIndex(9).build();
        acknowledge(uncommitted);
        assertThat(hold(uncommitted)).isFalse();
    }

    @Test
    void shouldNotHoldAProbe() {
        AppendEntriesRequest probe =
                HEARTBEAT.toBuilder().setData(ByteString.EMPTY).build();
        acknowledge(probe);
        assertThat(hold(probe)).isFalse();
    }

    @Test
    void shouldResumeHeartbeatsWithTheNextEntryAndIgnoreLateAcknowledgements() {
        acknowledge(HEARTBEAT);
        hold(HEARTBEAT);

        follower.onSend(HEARTBEAT.toBuilder()
                        .setData(ByteString.copyFromUtf8("entry"))
                        .build())
                .run();
        follower.onAcknowledged(HEARTBEAT);
        follower.onRepeated(HEARTBEAT);
        follower.wake().run();

        assertThat(sent).isOne();
        assertThat(hold(HEARTBEAT)).isFalse();
    }

    @Test
    void shouldHoldOneHeartbeatAtMost() {
        acknowledge(HEARTBEAT);
        hold(HEARTBEAT);

        assertThat(hold(HEARTBEAT)).isFalse();
        follower.onSend(HEARTBEAT).run();
        assertThat(sent).isOne();
    }

    @Test
    void shouldNotDiscardTheHeartbeatOfALaterTerm() {
        AppendEntriesRequest later = HEARTBEAT.toBuilder().setTerm(4).build();
        acknowledge(later);
        hold(later);

        follower.discard(HEARTBEAT);
        assertThat(follower.holdsHeartbeat()).isTrue();
        follower.discard(later);
        assertThat(follower.holdsHeartbeat()).isFalse();
        assertThat(sent).isZero();
    }

    private void acknowledge(AppendEntriesRequest request) {
        follower.onSend(request);
        follower.onAcknowledged(request);
        follower.onRepeated(request);
    }

    private boolean hold(AppendEntriesRequest request) {
        return follower.tryHold(request, () -> sent++);
    }
}
