package dev.tepui.storage.pool.request.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ConditionParser;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.expression.UpdateParser;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.Demand;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks which commands wait for admission. */
class LocalExecutionTest {
    private static final List<Command.OfItem> ACTIONS = List.of(
            new Command.DeleteItem(new ItemWrite(new ItemKey(7, 9, null), null, ItemWrite.Returns.NOTHING, null)));

    private static Transaction transactionIn(Integer... groups) {
        return new Transaction(new UUID(0, 1), 0, List.of(groups), 0, null);
    }

    @Test
    void shouldAdmitATransactionOnlyBeforeItHoldsLocks() {
        Demand demand = new Demand(Demand.Kind.WRITE, 7, 9, Costs.ofWrite(1, 0), 0, false);

        assertThat(LocalExecution.demandOf(new Command.PrepareTransaction(transactionIn(0, 1), ACTIONS), 0))
                .isEqualTo(demand);
        assertThat(LocalExecution.demandOf(new Command.CommitTransaction(transactionIn(0), ACTIONS), 0))
                .isEqualTo(demand);
        assertThat(List.of(
                        new Command.CommitTransaction(transactionIn(0, 1), ACTIONS),
                        new Command.FinishTransaction(new UUID(0, 1), true),
                        new Command.CancelTransaction(new UUID(0, 1))))
                .allMatch(command -> LocalExecution.demandOf(command, 0) == null);
    }

    @Test
    void shouldFindUpdatesAndConditionsInATransaction() {
        ItemWrite plain = ACTIONS.getFirst().write();
        Substitutions none = new Substitutions(null, null);
        Condition condition = ConditionParser.parse("ConditionExpression", "a = b", none);
        List<Command.OfItem> writes = List.of(
                ACTIONS.getFirst(),
                new Command.UpdateItem(plain, null, UpdateParser.parse("REMOVE a", none)),
                new Command.DeleteItem(new ItemWrite(plain.key(), condition, ItemWrite.Returns.NOTHING, null)));

        assertThat(writes)
                .map(write -> new Command.PrepareTransaction(transactionIn(0, 1), List.of(write)))
                .map(LocalExecution::hasExpressions)
                .containsExactly(false, true, true);
    }
}
