package dev.tepui.storage.pool.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class PoolBootstrapTest {
    @Test
    void shouldNotStartAReplicaBeforeEveryCellHasBootstrappedAMajority(@TempDir Path root) {
        FakePool pool = new FakePool(root, 1, "a/a0,a/a1,b/b0,b/b1,c/c0,c/c1");
        pool.members.members().forEach(member -> pool.start(member.host()));

        pool.form("uid", "a0", "b0", "c0", "a1");
        pool.time.pass(10_000);
        assertThat(pool.starts).noneMatch(start -> start.matches(".0 .*"));

        pool.form("uid", "b1");
        pool.awaitMembers("a0", "b0", "c0", "a1", "b1");
        assertThat(pool.nodes.get("b1").directory.node().origin()).isEqualTo(NodeRecord.Origin.FORMED);
    }
}
