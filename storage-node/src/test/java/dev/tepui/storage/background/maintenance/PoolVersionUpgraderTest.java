package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the catalogue's leader in a pool with members of two versions. */
class PoolVersionUpgraderTest {
    private static final MemberList THREE = MemberList.parse("a/a0,b/b0,c/c0", 8010);

    private final VirtualTime time = new VirtualTime();
    private final FakeNetwork network = new FakeNetwork(time, Seed.random(PoolVersionUpgraderTest.class), new Faults());
    private final InMemoryPool pool = new InMemoryPool();
    private Placements placements;
    private boolean leads = true;
    private int questions;

    private PoolVersionUpgrader start(MemberList members) {
        placements = new Placements(Placement.initial(members, 4));
        PoolVersionUpgrader rise = new PoolVersionUpgrader(
                pool,
                placements,
                group -> leads,
                members.members().getFirst(),
                network.at(members.members().getFirst().address()),
                time);
        members.members().forEach(member -> upgrade(member.host(), rise));
        rise.start();
        return rise;
    }

    private void upgrade(String host, PoolVersionUpgrader program) {
        MessageDispatcher messages = new MessageDispatcher();
        program.registerHandlers(messages);
        network.at(host + ":8010").handle(message -> {
            questions++;
            return messages.handle(message);
        });
    }

    private void downgrade(String host, int version) {
        byte[] response = ByteBuffer.allocate(Integer.BYTES).putInt(version).array();
        network.at(host + ":8010").handle(message -> CompletableFuture.completedFuture(response));
    }

    /** Runs a few rounds, refreshing this node's catalogue after each, and returns the pool version. */
    private int versionLater() {
        for (int i = 0; i < 10; i++) {
            time.pass(500);
            placements.learn(pool.current());
        }
        return placements.poolVersion();
    }

    @Test
    void shouldRaiseTheVersionOfASingleNodeAtOnce() {
        PoolVersionUpgrader rise = start(MemberList.parse("a/a0", 8010));
        time.pass(600);
        assertThat(pool.current().poolVersion()).isEqualTo(PoolVersion.NEWEST);
        assertThat(rise.state().keptBackBy()).isEmpty();
    }

    @Test
    void shouldReachASupportedVersionOnceNoOlderMemberResponds() {
        start(THREE);
        downgrade("b0", PoolVersion.PREVIOUS - 1);
        assertThat(versionLater()).isEqualTo(PoolVersion.PREVIOUS - 1);
        assertThat(placements.supportedVersion()).isNotDone();

        network.stop("b0:8010");

        assertThat(versionLater()).isEqualTo(PoolVersion.PREVIOUS);
        assertThat(placements.supportedVersion()).isCompleted();
    }

    @Test
    void shouldWaitForEveryMemberOfThePreviousRelease() {
        PoolVersionUpgrader rise = start(THREE);
        downgrade("b0", PoolVersion.PREVIOUS);
        downgrade("c0", PoolVersion.PREVIOUS);
        assertThat(versionLater()).isEqualTo(PoolVersion.PREVIOUS);
        assertThat(rise.state().keptBackBy()).containsExactly("b0", "c0");

        upgrade("b0", rise);
        assertThat(versionLater()).isEqualTo(PoolVersion.PREVIOUS);
        assertThat(rise.state().keptBackBy()).containsExactly("c0");

        downgrade("b0", PoolVersion.PREVIOUS);
        upgrade("c0", rise);
        assertThat(versionLater()).isEqualTo(PoolVersion.PREVIOUS);
        assertThat(rise.state().keptBackBy()).containsExactly("b0");

        upgrade("b0", rise);
        assertThat(versionLater()).isEqualTo(PoolVersion.NEWEST);
        assertThat(rise.state().keptBackBy()).isEmpty();
    }

    @Test
    void shouldIgnoreAnEarlierResponseOfAnUnreachableMember() {
        PoolVersionUpgrader rise = start(THREE);
        downgrade("b0", PoolVersion.PREVIOUS);
        assertThat(versionLater()).isEqualTo(PoolVersion.PREVIOUS);
        network.stop("c0:8010");
        upgrade("b0", rise);
        assertThat(versionLater()).isEqualTo(PoolVersion.PREVIOUS);
        assertThat(rise.state().keptBackBy()).containsExactly("c0");
        network.restart("c0:8010");
        assertThat(versionLater()).isEqualTo(PoolVersion.NEWEST);
    }

    @Test
    void shouldSendNoUnnecessaryQueries() {
        leads = false;
        PoolVersionUpgrader rise = start(THREE);
        assertThat(versionLater()).isEqualTo(PoolVersion.FIRST);
        assertThat(questions).isZero();
        assertThat(rise.state().keptBackBy()).isEmpty();
        leads = true;
        assertThat(versionLater()).isEqualTo(PoolVersion.NEWEST);
        int asked = questions;
        assertThat(versionLater()).isEqualTo(PoolVersion.NEWEST);
        assertThat(questions).isEqualTo(asked);
    }
}
