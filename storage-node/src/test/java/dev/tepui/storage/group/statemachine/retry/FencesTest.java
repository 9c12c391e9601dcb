package dev.tepui.storage.group.statemachine.retry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.table.Table;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Commands that reach the catalogue's log late. */
class FencesTest {
    private static final UUID STEP = new UUID(1, 1);
    private static final Command DECLARE =
            new Command.DeclareTable(Machines.definition("orders", false), null, null, "old", 1);
    private static final CatalogueCommand DELETE = new Command.BeginDeleteTable("orders", null);

    private final Machines catalogue = new Machines(new GroupStateMachine(Shard.CATALOGUE, new MemoryStore()));

    private Reply applyAt(long index, Attempt attempt, Command command) {
        return catalogue.applyAt(index, new Request(UUID.randomUUID(), index - 1, 1, attempt, command));
    }

    private static Attempt attempt(int number) {
        return new Attempt(STEP, number, Fence.of("a request", number));
    }

    @Test
    void shouldRejectAnAttemptOnceItsRetryHasBegunAndApplyTheRetry() {
        applyAt(1, Attempt.fencedBy(attempt(2).fence()), new Command.DescribeTable(""));

        assertThat(applyAt(2, attempt(1), DECLARE)).isEqualTo(Fences.SUPERSEDED);
        assertThat(catalogue.machine.catalogue().tables()).isEmpty();
        assertThat(applyAt(3, attempt(2), DECLARE)).isInstanceOf(Reply.TableIs.class);
    }

    @Test
    void shouldGiveARetryTheReplyToTheAttemptThatWasApplied() {
        Reply first = applyAt(1, attempt(1), DECLARE);

        assertThat(applyAt(2, attempt(2), DECLARE)).isEqualTo(first);
    }

    @Test
    void shouldKeepATokenForAtLeastOneEpoch() {
        long epoch = 1 << 17;
        applyAt(epoch - 1, attempt(2), DELETE);

        assertThat(applyAt(2 * epoch - 1, attempt(1), DECLARE)).isEqualTo(Fences.SUPERSEDED);
        assertThat(applyAt(2 * epoch, attempt(1), DECLARE)).isInstanceOf(Reply.TableIs.class);
    }

    @Test
    void shouldApplyAPinnedCommandOnlyToItsTable() {
        catalogue.apply(DECLARE);

        assertThat(catalogue.apply(new Command.IfTableIs("orders", "older", DELETE)))
                .isInstanceOfSatisfying(
                        Reply.Rejected.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(Reply.Rejected.Kind.NOT_FOUND));
        assertThat(catalogue.machine.catalogue().get("orders").status()).isNotEqualTo(Table.Status.DELETING);
        catalogue.apply(new Command.IfTableIs("orders", "old", DELETE));
        assertThat(catalogue.machine.catalogue().get("orders").status()).isEqualTo(Table.Status.DELETING);
    }
}
