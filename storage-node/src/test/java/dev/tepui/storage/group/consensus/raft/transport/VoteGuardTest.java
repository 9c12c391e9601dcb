package dev.tepui.storage.group.consensus.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A replica that has heard from a leader must not vote for another candidate for an election timeout. */
class VoteGuardTest {
    private static final String GROUP = "tepui-1";

    private long nowMs = 5_000;
    private long term = 7;
    private long ledTerm;
    private int asked;
    private Runnable meanwhile = () -> {};
    private final VoteGuard guard = new VoteGuard(1000, () -> TimeUnit.MILLISECONDS.toNanos(nowMs));
    private List<PeerId> known = List.of(new PeerId("127.0.0.1", 1));
    private boolean granted = true;
    private String candidate;
    private final GuardedProcessors.Vote votes =
            new GuardedProcessors.Vote(Runnable::run, guard, replica -> known, replica -> ledTerm);
    /** A replica that grants every vote, or none. */
    private final RaftServerService replica = (RaftServerService) Proxy.newProxyInstance(
            RaftServerService.class.getClassLoader(), new Class<?>[] {RaftServerService.class}, (p, method, args) -> {
                asked++;
                candidate = ((RequestVoteRequest) args[0]).getServerId();
                meanwhile.run();
                return respond(7, granted);
            });

    @Test
    void shouldRejectVotesForAnElectionTimeoutAfterLeaderContact() {
        nowMs += 10_000;
        guard.onLeader(GROUP, 6);
        nowMs += 999;
        assertThat(vote(GROUP, false)).isEqualTo(respond(0, false));
        assertThat(vote(GROUP, true)).isEqualTo(respond(0, false));
        assertThat(asked).isZero();
        nowMs++;
        assertThat(vote(GROUP, false)).isEqualTo(respond(7, true));
    }

    @Test
    void shouldVoteAtOnceAfterLeadingInALaterTerm() {
        guard.onLeader(GROUP, 5);
        ledTerm = 6;
        assertThat(vote(GROUP, false)).isEqualTo(respond(7, true));
    }

    @Test
    void shouldRejectVotesAfterContactWithALaterLeader() {
        ledTerm = 5;
        guard.onLeader(GROUP, 6);
        guard.onLeader(GROUP, 4);
        assertThat(vote(GROUP, false)).isEqualTo(respond(0, false));
    }

    @Test
    void shouldTrackGroupsSeparately() {
        nowMs += 1000;
        guard.onLeader(GROUP, 6);
        assertThat(vote("tepui-2", false)).isEqualTo(respond(7, true));
    }

    /** The last leader contact before the restart is unknown. */
    @Test
    void shouldRejectVotesForAnElectionTimeoutAfterTheStart() {
        nowMs += 999;
        assertThat(vote(GROUP, true)).isEqualTo(respond(0, false));
        assertThat(vote(GROUP, false)).isEqualTo(respond(0, false));
        nowMs++;
        assertThat(vote(GROUP, true)).isEqualTo(respond(7, true));
    }

    /**
     * The leader's message was acknowledged first, so its lease depends on this node, and the vote must not be sent.
     */
    @Test
    void shouldWithholdAVoteAfterConcurrentLeaderContact() {
        nowMs += 1000;
        meanwhile = () -> guard.onLeader(GROUP, 6);
        assertThat(vote(GROUP, false)).isEqualTo(respond(0, false));
        assertThat(asked).isOne();
    }

    /** JRaft rejects unknown candidates, but the voter may have been unavailable when the candidate was added. */
    @Test
    void shouldAskForAPreVoteUnderTheNameOfAMemberThatTheVoterKnows() {
        nowMs += 1000;
        known = List.of(new PeerId("127.0.0.1", 99));
        assertThat(vote(GROUP, true)).isEqualTo(respond(7, true));
        assertThat(candidate).isEqualTo("127.0.0.1:99");
        assertThat(vote(GROUP, false)).isEqualTo(respond(7, true));
        assertThat(candidate).isEqualTo("127.0.0.1:1");
    }

    /** The voter has just been added and its log is empty, so no candidate can be behind it. */
    @Test
    void shouldGrantPreVotesOfItsTermWhileItHasNoConfiguration() {
        nowMs += 1000;
        known = List.of();
        granted = false;
        assertThat(vote(GROUP, true)).isEqualTo(respond(7, true));
        term = 6;
        assertThat(vote(GROUP, true)).isEqualTo(respond(7, false));
    }

    private RequestVoteResponse vote(String group, boolean preVote) {
        RequestVoteRequest request = RequestVoteRequest.newBuilder()
                .setGroupId(group)
                .setServerId("127.0.0.1:1")
                .setPeerId("127.0.0.1:2")
                .setTerm(term)
                .setLastLogIndex(1)
                .setLastLogTerm(1)
                .setPreVote(preVote)
                .build();
        return (RequestVoteResponse) votes.processRequest0(replica, request, null);
    }

    private static RequestVoteResponse respond(long term, boolean granted) {
        return RequestVoteResponse.newBuilder()
                .setTerm(term)
                .setGranted(granted)
                .build();
    }
}
