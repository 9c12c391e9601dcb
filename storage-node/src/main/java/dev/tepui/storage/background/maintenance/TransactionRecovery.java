package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.transaction.DecisionBroadcaster;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Stages;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes transactions that their node has abandoned, in the groups that this node leads. For a prepared part, it
 * queries the coordinator, which aborts the transaction if it is undecided. For a commit decision, it notifies the
 * participants again. Candidates are read from a replica and may be stale, and leaders of different terms may run
 * concurrently; both are safe, because querying a finished transaction changes nothing.
 */
public final class TransactionRecovery extends PeriodicWorker.Polling {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionRecovery.class);
    private static final long PERIOD_MILLIS = 500;

    /**
     * How long a transaction is left to its own node, by this node's clock. An election takes one to three seconds, so
     * a shorter time would abort transactions that are only waiting for a leader.
     */
    private static final long GRACE_MILLIS = 3_000;

    private static final int TRANSACTIONS_MAX = 256;

    private record GroupTransaction(int group, UUID transaction) {}

    private final Groups groups;
    private final DecisionBroadcaster finishing;
    private final IntPredicate leads;
    private final Scheduler scheduler;

    /** When unfinished transactions were first seen. */
    private final Map<GroupTransaction, Long> firstSeenMillis = new ConcurrentHashMap<>();

    private final AtomicLong recovered = new AtomicLong();

    /**
     * Creates the worker; {@link #start} starts it.
     *
     * @param leads whether this node leads a group
     */
    public TransactionRecovery(Groups groups, IntPredicate leads, Scheduler scheduler) {
        super("transaction-recovery", PERIOD_MILLIS, scheduler);
        this.groups = groups;
        this.finishing = new DecisionBroadcaster(groups, scheduler);
        this.leads = leads;
        this.scheduler = scheduler;
    }

    /** Returns the number of transaction parts that this node has recovered since it started. */
    public long recovered() {
        return recovered.get();
    }

    /** Returns how long this node has known the oldest unfinished transaction part in the groups that it leads. */
    public long oldestSeconds() {
        long now = scheduler.nowMillis();
        return firstSeenMillis.values().stream()
                        .mapToLong(seen -> now - seen)
                        .max()
                        .orElse(0)
                / 1_000;
    }

    /** Does not wait for the groups, so that one without quorum does not block the others. */
    @Override
    protected void poll() {
        Set<Integer> led =
                IntStream.range(0, groups.count()).filter(leads).boxed().collect(Collectors.toSet());
        firstSeenMillis.keySet().removeIf(place -> !led.contains(place.group()));
        led.forEach(group -> task.fork("group=" + group, () -> recover(group)));
    }

    private CompletionStage<Void> recover(int group) {
        return groups.read(group, new Read.GetTransactions(TRANSACTIONS_MAX), false)
                .thenCompose(reply -> {
                    ReadReply.TransactionsAre found = (ReadReply.TransactionsAre) reply;
                    forgetAllBut(group, found);
                    Stream<CompletionStage<Void>> parts = found.prepared().stream()
                            .filter(part -> isDue(group, part.transaction()))
                            .map(part -> settle(group, part));
                    Stream<CompletionStage<Void>> commitments = found.committed().stream()
                            .filter(commitment -> isDue(group, commitment.transaction()))
                            .map(commitment -> complete(group, commitment));
                    return Stages.all(Stream.concat(parts, commitments));
                });
    }

    private void forgetAllBut(int group, ReadReply.TransactionsAre found) {
        Set<UUID> unfinished = Stream.concat(
                        found.prepared().stream().map(ReadReply.PreparedPart::transaction),
                        found.committed().stream().map(ReadReply.Commitment::transaction))
                .collect(Collectors.toSet());
        firstSeenMillis.keySet().removeIf(place -> place.group() == group && !unfinished.contains(place.transaction()));
    }

    private boolean isDue(int group, UUID transaction) {
        long now = scheduler.nowMillis();
        return now - firstSeenMillis.computeIfAbsent(new GroupTransaction(group, transaction), place -> now)
                >= GRACE_MILLIS;
    }

    private CompletionStage<Void> settle(int group, ReadReply.PreparedPart part) {
        UUID id = part.transaction();
        return groups.write(part.coordinator(), new Command.CancelTransaction(id))
                .thenCompose(reply -> {
                    Reply.Decided decided = (Reply.Decided) reply;
                    recovered(group, id, decided.committed());
                    return groups.write(
                                    group,
                                    new Command.FinishTransaction(id, decided.committed(), decided.afterMillis()))
                            .thenApply(done -> null);
                });
    }

    private CompletionStage<Void> complete(int group, ReadReply.Commitment commitment) {
        List<Integer> others = commitment.participants().stream()
                .filter(participant -> participant != group)
                .toList();
        recovered(group, commitment.transaction(), true);
        return finishing.commit(commitment.transaction(), commitment.afterMillis(), group, others);
    }

    private void recovered(int group, UUID transaction, boolean committed) {
        recovered.incrementAndGet();
        LOG.info(
                "recovered an abandoned transaction group={} transaction={} committed={}",
                group,
                transaction,
                committed);
    }
}
