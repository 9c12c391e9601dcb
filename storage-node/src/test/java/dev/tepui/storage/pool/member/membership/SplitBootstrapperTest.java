package dev.tepui.storage.pool.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests groups created by a split on members that did not take part in the split. */
@Timeout(30)
@IntegrationTest
class SplitBootstrapperTest {
    @TempDir
    Path root;

    /** Group 0 has split, and the new group 4 is moving from the first member to the second. */
    private FakePool movingChild() {
        FakePool pool = new FakePool(root, 1, "a/a0,a/a1");
        FakePool.Node from = pool.start("a0");
        pool.start("a1");
        pool.form("uid", "a0", "a1");
        pool.awaitMembers("a0", "a1");
        FakeGroup child = new FakeGroup(4, pool.time, new Random(1), pool.faults, command -> command);
        child.members().add("a0:1");
        child.lead("a0:1");
        pool.groups.put(4, child);
        from.replicas.put(4, child.at("a0:1"));
        from.directory.save(from.directory.node().withJoined(Set.of(4)));
        pool.placement = pool.placement
                .first()
                .splitting(0, 100)
                .split(new GroupLayout.Split(0, 4, 100, 7, 0))
                .moving(4, 1);
        return pool;
    }

    /** The parent's removal may have been interrupted, leaving a state that still contains the new group's items. */
    @Test
    void shouldRemoveAParentsRemainsBeforeItsChildArrives() {
        FakePool pool = movingChild();

        pool.time.runUntil(() -> pool.nodes.get("a1").replicas.containsKey(4), 1_000_000);

        assertThat(pool.forgotten).containsSubsequence("a1 group 0", "a1 group 4");
        assertThat(pool.nodes.get("a0").replicas).containsKey(0);
    }

    /** The parent's log may start before the split, so its local replica would write the child's items. */
    @Test
    void shouldAcquireAParentOnlyAfterItsChildHasArrived() {
        FakePool pool = movingChild();
        FakePool.Node to = pool.nodes.get("a1");
        pool.time.runUntil(() -> to.replicas.containsKey(4), 1_000_000);

        pool.placement = pool.placement.moving(0, 1);
        pool.time.pass(20_000);
        assertThat(to.replicas).doesNotContainKey(0);

        pool.groups.get(4).members().add("a1:1");
        pool.time.runUntil(() -> to.replicas.containsKey(0), 1_000_000);
    }

    /** The catalogue state on disk may predate the split while the log of all groups is damaged. */
    @Test
    void shouldStartWithoutTheDamagedLogOfAGroupThatItsCatalogueDoesNotKnow() throws IOException {
        FakePool pool = new FakePool(root, 1);
        pool.start("a0");
        pool.start("b0");
        pool.form("uid", "a0", "b0");
        pool.awaitMembers("a0", "b0");
        FakePool.Node member = pool.nodes.get("b0");
        member.directory.save(member.directory.node().withJoined(Set.of(4)));
        member.close();
        pool.fill("b0");
        pool.lost.put("b0", new HashSet<>(Set.of(4)));

        FakePool.Node back = pool.start("b0");
        pool.awaitMembers("b0");

        assertThat(back.directory.node().replicas()).doesNotContain(4);
    }
}
