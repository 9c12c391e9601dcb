package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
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

    /** Downgrades a member, so that it responds as the first version does. */
    private void takeBack(String host) {
        Messenger.Handler first = message ->
                CompletableFuture.failedFuture(new IllegalArgumentException("unknown kind of message " + message[0]));
        network.at(host + ":8010").handle(first);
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
    void shouldWaitForEveryMemberOfTheFirstVersion() {
        PoolVersionUpgrader rise = start(THREE);
        takeBack("b0");
        takeBack("c0");
        assertThat(versionLater()).isEqualTo(PoolVersion.FIRST);
        assertThat(rise.state().keptBackBy()).containsExactly("b0", "c0");

        upgrade("b0", rise);
        assertThat(versionLater()).isEqualTo(PoolVersion.FIRST);
        assertThat(rise.state().keptBackBy()).containsExactly("c0");

        takeBack("b0");
        upgrade("c0", rise);
        assertThat(versionLater()).isEqualTo(PoolVersion.FIRST);
        assertThat(rise.state().keptBackBy()).containsExactly("b0");

        upgrade("b0", rise);
        assertThat(versionLater()).isEqualTo(PoolVersion.NEWEST);
        assertThat(rise.state().keptBackBy()).isEmpty();
    }

    @Test
    void shouldIgnoreAnEarlierResponseOfAnUnreachableMember() {
        PoolVersionUpgrader rise = start(THREE);
        takeBack("b0");
        assertThat(versionLater()).isEqualTo(PoolVersion.FIRST);
        network.stop("c0:8010");
        upgrade("b0", rise);
        assertThat(versionLater()).isEqualTo(PoolVersion.FIRST);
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
