package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.error.RaftError;
import dev.tepui.storage.group.consensus.NotLeaderException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.task.OperationalException;
import java.util.concurrent.CompletableFuture;

/**
 * A Raft ReadIndex callback that completes when all previously acknowledged writes have been applied on this replica.
 */
final class ReadBarrier extends ReadIndexClosure {
    private static final long NO_TIMEOUT = -1;

    private final int group;
    private final CompletableFuture<Void> passed;

    ReadBarrier(int group, CompletableFuture<Void> passed) {
        // No timeout of its own, because JRaft's timer would wake up a thousand times a second after the first read.
        super(NO_TIMEOUT);
        this.group = group;
        this.passed = passed;
    }

    @Override
    public void run(Status status, long index, byte[] context) {
        if (status.isOk()) {
            passed.complete(null);
        } else if (status.getRaftError() == RaftError.EPERM) {
            passed.completeExceptionally(new NotLeaderException(group));
        } else {
            passed.completeExceptionally(new OperationalException(
                    "cannot confirm the leadership of " + Replica.nameOf(group) + ": " + status.getErrorMsg()));
        }
    }
}
