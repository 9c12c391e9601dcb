package dev.tepui.storage.pool.request.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Function;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.LocalScheduler;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.task.Scheduler;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests tokens that are reused for different actions in other groups before their claim is written. */
class TokenClaimsTest {
    private static final int TABLE = 1;
    private static final int[] HASHES = {0, 0x5000, 0x9000, 0xD000};
    private static final Condition NEVER = new Condition.Test(
            Function.ATTRIBUTE_EXISTS, List.of(new Operand.Path(List.of(new Operand.Name("nothing")))));

    /** Time does not pass, so no claim is ever written. */
    private static final Scheduler STANDSTILL = new LocalScheduler() {
        @Override
        public long nowMillis() {
            return 0;
        }

        @Override
        public void schedule(Runnable task, long delayMillis) {}
    };

    private final InMemoryPool pool = new InMemoryPool();

    /** Two members, so that state local to one member does not help. */
    private final Transactions one = transactions(STANDSTILL);

    private final Transactions other = transactions(STANDSTILL);

    private Transactions transactions(Scheduler scheduler) {
        return new Transactions(
                pool,
                new ConflictRetries(STANDSTILL, new Random(1)),
                scheduler,
                UUID::randomUUID,
                FakePoolTime.of(() -> 1_764_000_000_000L),
                UnaryOperator.identity());
    }

    @Test
    void shouldRejectOtherActionsImmediatelyWhateverTheirCoordinator() {
        for (int first = 0; first < HASHES.length; first++) {
            String token = "token " + first;
            assertThat(write(one, token, first, null)).isInstanceOf(WriteOutcome.Committed.class);

            for (int second = 0; second < HASHES.length; second++) {
                if (second != first) {
                    WriteOutcome rejected = new WriteOutcome.TokenRejected(Reply.TokenRejected.Problem.MISMATCH);
                    assertThat(write(other, token, second, null)).isEqualTo(rejected);
                    assertThat(write(other, token, second, null)).as("again").isEqualTo(rejected);
                }
            }
            assertThat(write(other, token, first, null)).isInstanceOf(WriteOutcome.Repeated.class);
        }
    }

    @Test
    void shouldAcceptOtherActionsWhenNothingWasCommitted() {
        assertThat(write(one, "token", 0, NEVER)).isInstanceOf(WriteOutcome.Cancelled.class);

        assertThat(write(other, "token", 1, null)).isInstanceOf(WriteOutcome.Committed.class);
        assertThat(write(one, "token", 2, null))
                .isEqualTo(new WriteOutcome.TokenRejected(Reply.TokenRejected.Problem.MISMATCH));
    }

    /** Neither the member that claims the token nor the one that checks it knows of the split yet. */
    @Test
    void shouldClaimATokenInTheGroupThatOwnsItAfterASplit() {
        VirtualTime time = new VirtualTime();
        int hash = new Transaction.Token("token", null, 0).hash();
        assertThat(write(transactions(time), "token", 0, null)).isInstanceOf(WriteOutcome.Committed.class);
        int home = pool.layout().groupOf(hash);
        pool.split(home, hash);

        time.pass(1_000);

        assertThat(write(other, "token", 1, null))
                .isEqualTo(new WriteOutcome.TokenRejected(Reply.TokenRejected.Problem.MISMATCH));
        assertThat(pool.layout().groupOf(hash)).isEqualTo(home);
    }

    private static WriteOutcome write(Transactions transactions, String token, int item, Condition condition) {
        ItemKey key = new ItemKey(TABLE, HASHES[item], new Bytes(new byte[] {1}));
        Command.OfItem delete = new Command.DeleteItem(new ItemWrite(key, condition, ItemWrite.Returns.NOTHING, null));
        return transactions
                .write(List.of(delete), token, new Bytes(new byte[] {(byte) item}))
                .toCompletableFuture()
                .join();
    }
}
