package dev.tepui.storage.background.comparison;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.statemachine.ComparedReplica;
import dev.tepui.storage.group.statemachine.HeldSnapshot;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.ComparisonCodec;
import dev.tepui.storage.pool.integrity.repair.ReplicaRepairs;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.VerificationPace;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Pacer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Responds to the {@link ComparisonMessage}s for this member's replicas. Thread-safe. */
final class ComparisonResponder implements Messenger.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(ComparisonResponder.class);
    private static final byte[] EMPTY = {};

    private final IntFunction<Optional<ComparedReplica>> replicas;
    private final ReplicaRepairs repairs;
    private final Executor lane;
    private final VerificationPace pace;
    private final Machine machine;

    ComparisonResponder(
            IntFunction<Optional<ComparedReplica>> replicas,
            ReplicaRepairs repairs,
            BackgroundRunner runner,
            long intervalMillis) {
        this.replicas = replicas;
        this.repairs = repairs;
        lane = runner.lane("replica-digest", 1);
        pace = new VerificationPace(runner.budget(), Work.COMPARISON, intervalMillis);
        machine = runner.machine();
    }

    @Override
    public CompletionStage<byte[]> handle(byte[] request) {
        ComparisonMessage message = ComparisonMessage.decode(request);
        HeldSnapshot snapshot = replicas.apply(message.group())
                .flatMap(ComparedReplica::snapshot)
                .orElse(null);
        // A replica that awaits its repair has no say, and must not be blamed again after it.
        if (snapshot == null || snapshot.index() != message.index() || repairs.mayReplace(message.group())) {
            return CompletableFuture.completedFuture(EMPTY);
        }
        if (message instanceof ComparisonMessage.Digest digest) {
            return CompletableFuture.supplyAsync(() -> digest(snapshot, digest), lane);
        }
        // A late report must not affect a rebuilt replica, which may have replayed the same entry.
        if (snapshot.wasRead()) {
            repairs.reportDivergence(message.group());
        }
        return CompletableFuture.completedFuture(EMPTY);
    }

    private byte[] digest(HeldSnapshot snapshot, ComparisonMessage.Digest request) {
        Pacer pacer = pace.after(replicas.apply(request.group())
                .map(replica -> replica.state().pass())
                .map(pass -> machine.epochMillis() - pass.startedMillis())
                .orElse(0L));
        try {
            return snapshot.digest(
                            request.from(), request.withRecords(), bytes -> pacer.pace(Costs.ofScannedItem(bytes)))
                    .map(ComparisonCodec::encode)
                    .orElse(EMPTY);
        } catch (StoreException unreadable) {
            // The store reports damage itself. The key of a table that has just been deleted may also be missing.
            LOG.info("cannot compute a digest group={} reason={}", request.group(), unreadable.getMessage());
            snapshot.release();
            return EMPTY;
        }
    }
}
