package dev.tepui.storage.group.consensus.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ProposalBatchesTest {
    private static final byte[] NOTHING = {};

    private final List<Integer> sent = new ArrayList<>();
    private final List<Proposal> proposals = new ArrayList<>();
    private final ProposalBatches batches =
            new ProposalBatches(Runnable::run, task -> sent.add(task.getData().getInt(0)));

    private void propose(int number) {
        Proposal proposal = new Proposal();
        proposals.add(proposal);
        batches.add(new Task(ByteBuffer.allocate(Integer.BYTES).putInt(0, number), proposal));
    }

    @Test
    void shouldBatchProposalsWhileABatchIsInFlight() {
        for (int number = 0; number < 4; number++) {
            propose(number);
        }
        assertThat(sent).containsExactly(0);

        proposals.get(0).applied(7, NOTHING, 0);
        assertThat(sent).containsExactly(0, 1, 2, 3);

        propose(4);
        assertThat(sent).hasSize(4);

        proposals.get(1).applied(8, NOTHING, 0);
        assertThat(sent).containsExactly(0, 1, 2, 3, 4);
    }

    @Test
    void shouldOverlapOneFullBatchWithTheBatchInFlight() {
        int full = ProposalBatches.FULL_PROPOSALS;
        for (int number = 0; number < 1 + 2 * full; number++) {
            propose(number);
        }
        assertThat(sent).hasSize(1 + full);

        proposals.get(0).applied(7, NOTHING, 0);
        assertThat(sent).hasSize(1 + 2 * full).isSorted();
    }

    @Test
    void shouldTreatOneLargeProposalAsAFullBatch() {
        propose(0);
        batches.add(new Task(ByteBuffer.allocate(ProposalBatches.FULL_BYTES).putInt(0, 1), new Proposal()));

        assertThat(sent).containsExactly(0, 1);
    }

    @Test
    void shouldNotWaitForBatchesOfAnEarlierTerm() {
        propose(0);
        propose(1);

        batches.restart();
        assertThat(sent).containsExactly(0, 1);

        proposals.get(0).applied(7, NOTHING, 0);
        propose(2);
        assertThat(sent).containsExactly(0, 1);
    }

    @Test
    void shouldContinueAtOnceAfterRejections() {
        List<Proposal> rejected = new ArrayList<>();
        ProposalBatches toNoRecipient = new ProposalBatches(Runnable::run, task -> {
            rejected.add((Proposal) task.getDone());
            task.getDone().run(new Status(RaftError.EPERM, "Is not leader."));
        });

        for (int number = 0; number < 10; number++) {
            toNoRecipient.add(new Task(ByteBuffer.allocate(0), new Proposal()));
        }

        assertThat(rejected).hasSize(10).allMatch(Proposal::isDone);
    }

    @Test
    void shouldIncludeTheProposalsThatArriveBeforeItsStep() {
        Queue<Runnable> steps = new ArrayDeque<>();
        ProposalBatches delayed =
                new ProposalBatches(steps::add, task -> sent.add(task.getData().remaining()));
        delayed.add(new Task(ByteBuffer.allocate(1), new Proposal()));
        delayed.add(new Task(ByteBuffer.allocate(2), new Proposal()));

        steps.remove().run();

        assertThat(sent).containsExactly(1, 2);
        assertThat(steps).isEmpty();
    }
}
