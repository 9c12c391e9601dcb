package dev.tepui.storage.group.consensus.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.group.consensus.raft.Pool;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Independent
@Timeout(120)
@IntegrationTest
class MembershipChangesTest {

    @Test
    void shouldLetALeaderThatCannotExportLeaveAnAdditionToAnother(@TempDir Path directory) throws IOException {
        try (Pool pool = new Pool(directory, 3, 1, 100).startAll()) {
            // JRaft does not wait for a member that lacks fewer than a thousand entries.
            await().atMost(Pool.PATIENCE).until(() -> {
                Pool.Member leading = pool.leader(0);
                IntStream.range(0, 200)
                        .forEach(n -> leading.replica(0).propose("k=v".getBytes(StandardCharsets.UTF_8)));
                return pool.members.stream().allMatch(member -> member.consensus.firstIndex(0) > 1_100);
            });
            Pool.Member joining = pool.follower(0);
            pool.kill(joining);
            pool.wipe(joining);
            retry(() -> pool.leader(0).replica(0).removeMember(joining.address));
            pool.running()
                    .forEach(member -> member.machines.get(0).failExportWith = new OperationalException("damaged"));
            pool.start(joining, List.of());
            Pool.Member damaged = await().atMost(Pool.PATIENCE)
                    .until(
                            () -> {
                                Pool.Member leading = pool.leader(0);
                                leading.replica(0).addMember(joining.address);
                                return leading;
                            },
                            leading -> leading.machines.get(0).hasFailedExport);
            Pool.Member intact = pool.members.stream()
                    .filter(member -> member != damaged && member != joining)
                    .findAny()
                    .orElseThrow();
            intact.machines.get(0).failExportWith = null;
            assertThat(damaged.replica(0).transferLeadership(intact.address)).failsWithin(Pool.PATIENCE);

            assertThat(damaged.replica(0).stepDownIfAdding()).isTrue();

            retry(() -> pool.leader(0).replica(0).transferLeadership(intact.address));
            retry(() -> intact.replica(0).addMember(joining.address));
            pool.awaitEqualContent(0);
        }
    }

    private static void retry(Supplier<CompletionStage<Void>> step) {
        await().atMost(Pool.PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> step.get().toCompletableFuture().join());
    }
}
