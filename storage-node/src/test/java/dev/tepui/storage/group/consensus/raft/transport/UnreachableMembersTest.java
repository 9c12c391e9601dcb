package dev.tepui.storage.group.consensus.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.tepui.storage.group.consensus.raft.CapturedLog;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UnreachableMembersTest {
    private static final String MEMBER = "absent:1";
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final CapturedLog log = new CapturedLog(UnreachableMembers.class.getName(), Level.INFO);
    private long now;
    private final UnreachableMembers members = new UnreachableMembers(() -> now);

    @AfterEach
    void stopCapturing() {
        log.close();
    }

    @Test
    void shouldLogTheStartOneReminderPerMinuteAndTheEnd() {
        for (; now < 130 * SECOND; now += SECOND / 10) {
            members.recordFailure(MEMBER, now, "timeout");
        }
        members.recordSuccess(MEMBER);
        members.recordSuccess(MEMBER);

        assertThat(log.about(MEMBER))
                .containsExactly(
                        "a member is unreachable member=absent:1 reason=timeout",
                        "a member is still unreachable member=absent:1 seconds=60 reason=timeout",
                        "a member is still unreachable member=absent:1 seconds=120 reason=timeout",
                        "a member is reachable again member=absent:1 seconds=130");
        assertThat(members.contains(MEMBER)).isFalse();
    }

    @Test
    void shouldIgnoreAFailedAttemptThatBeganBeforeASuccess() {
        now = SECOND;
        members.recordSuccess(MEMBER);

        members.recordFailure(MEMBER, 0, "timeout");

        assertThat(log.about(MEMBER)).isEmpty();
        assertThat(members.contains(MEMBER)).isFalse();
    }

    @Test
    void shouldNotCountAMemberAsUnreachableWithoutARecentFailure() {
        members.recordFailure(MEMBER, now, "timeout");
        assertThat(members.contains(MEMBER)).isTrue();

        now += 10 * SECOND;

        assertThat(members.contains(MEMBER)).isFalse();
    }
}
