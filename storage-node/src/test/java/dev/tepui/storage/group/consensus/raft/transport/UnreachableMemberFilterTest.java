package dev.tepui.storage.group.consensus.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import dev.tepui.storage.group.consensus.raft.CapturedLog;
import dev.tepui.storage.group.consensus.raft.Pool;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

@Timeout(120)
@IntegrationTest
class UnreachableMemberFilterTest {
    private static final int GROUPS = 3;

    private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final UnreachableMemberFilter filter = new UnreachableMemberFilter();
    private final CapturedLog raft = new CapturedLog("com.alipay.sofa.jraft", Level.WARN);
    private final CapturedLog own = new CapturedLog(UnreachableMembers.class.getName(), Level.INFO);

    @BeforeEach
    void installFilter() {
        filter.start();
        context.addTurboFilter(filter);
    }

    @AfterEach
    void removeFilter() {
        raft.close();
        own.close();
        context.getTurboFilterList().remove(filter);
    }

    /** Also fails if a new version of JRaft words its lines differently. */
    @Test
    void shouldLogAnAbsentMemberOnceForAllGroups(@TempDir Path directory) throws Exception {
        try (Pool pool = new Pool(directory, 3, GROUPS, 1_000).startAll()) {
            writeToAllGroups(pool);
            Pool.Member absent = pool.leader(0);
            await().until(() -> !UnreachableMembers.OF_PROCESS.contains(absent.address));
            own.clear();

            pool.kill(absent);
            writeToAllGroups(pool);
            await().until(() -> UnreachableMembers.OF_PROCESS.contains(absent.address));
            raft.clear();

            await().during(Duration.ofSeconds(3))
                    .untilAsserted(
                            () -> assertThat(raft.about(absent.address)).noneMatch(line -> line.startsWith("Fail")));
            pool.start(absent, pool.addresses());
            await().until(() -> !UnreachableMembers.OF_PROCESS.contains(absent.address));
            assertThat(own.about(absent.address))
                    .satisfiesExactly(
                            line -> assertThat(line).startsWith("a member is unreachable "),
                            line -> assertThat(line).startsWith("a member is reachable again "));
        }
    }

    @Test
    void shouldKeepOtherWarningsAndThoseAboutReachableMembers() {
        Logger replicator = LoggerFactory.getLogger(Replicator.class);
        UnreachableMembers.OF_PROCESS.recordFailure("filtered-a:1", System.nanoTime(), "timeout");

        replicator.warn("Fail to issue RPC to {}", new PeerId("filtered-a", 1));
        replicator.warn("Fail to issue RPC to {}", new PeerId("filtered-b", 1));
        replicator.warn("Fail to install snapshot at peer={}", new PeerId("filtered-a", 1));

        assertThat(raft.about("filtered-"))
                .containsExactly("Fail to issue RPC to filtered-b:1", "Fail to install snapshot at peer=filtered-a:1");
    }

    private static void writeToAllGroups(Pool pool) {
        for (int group = 0; group < GROUPS; group++) {
            pool.put(group, "key", "value");
        }
    }
}
