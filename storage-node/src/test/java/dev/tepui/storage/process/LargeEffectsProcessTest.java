package dev.tepui.storage.process;

import static dev.tepui.storage.process.LargeTable.INCREMENT;
import static dev.tepui.storage.process.LargeTable.SUCCESS;
import static dev.tepui.storage.process.LargeTable.call;
import static dev.tepui.storage.process.LargeTable.createItems;
import static dev.tepui.storage.process.LargeTable.increments;
import static dev.tepui.storage.process.LargeTable.item;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Small requests with large effects end no member with the default heap, including one that applies them at once. */
@SystemTest
@Timeout(300)
@IntegrationTest
class LargeEffectsProcessTest {

    @TempDir
    private Path root;

    @Test
    void shouldApplyThemAndCatchUpWithThem() throws Exception {
        try (PoolOfProcesses pool = new PoolOfProcesses(root, List.of("a", "b", "c")).with("TEPUI_GROUPS", "1")) {
            pool.form();
            NodeProcess first = pool.nodes.getFirst();
            NodeProcess returning = pool.nodes.getLast();
            createItems(first, 100);
            returning.terminate();

            String copies = "'UpdateExpression':'SET " + LargeInputs.each(400, i -> "a" + i + "=v") + "'";
            assertThat(call(first, "UpdateItem", item(0) + copies))
                    .contains("ValidationException", "Item size to update");
            assertThat(call(first, "TransactWriteItems", increments(100))).contains("ValidationError", "4MB");
            assertThat(call(first, "TransactWriteItems", increments(35))).contains(SUCCESS);
            for (int i = 0; i < 400; i++) {
                assertThat(call(first, "UpdateItem", item(0) + INCREMENT)).contains(SUCCESS);
            }
            pool.awaitReady(returning.start());

            assertThat(call(returning, "GetItem", item(0) + "'ProjectionExpression':'n'"))
                    .contains("401");
            assertThat(pool.nodes).allMatch(NodeProcess::isAlive);
        }
    }
}
