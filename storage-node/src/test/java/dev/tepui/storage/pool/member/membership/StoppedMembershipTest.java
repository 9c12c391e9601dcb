package dev.tepui.storage.pool.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class StoppedMembershipTest {
    @TempDir
    Path root;

    /** Otherwise the process would exit immediately with a failure code, in the middle of a graceful shutdown. */
    @Test
    void shouldNotFailWhenANodeIsStoppedWhileItStarts() throws Exception {
        FakePool pool = new FakePool(root, 1, "a/a0");
        pool.start("a0");
        pool.form("uid", "a0");
        pool.awaitMembers("a0");
        pool.fill("a0");
        pool.nodes.get("a0").close();
        pool.onCatalogue = () -> {
            pool.nodes.get("a0").membership.close();
            throw new IllegalStateException("closed");
        };

        assertThat(pool.start("a0").membership.complete().toCompletableFuture()).isNotDone();
    }
}
