package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.archiving.ShutdownPlan.Step;
import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.TaskFailureLog;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the exit of a stopping member until every acknowledged write is in a recovery point that a successor pool
 * would find, unless the members that keep running have quorum. Stopping members poll all members for their
 * {@link ShutdownReport}, and follow the {@link ShutdownPlan}. The archiving itself stays with the leaders.
 */
public final class ShutdownArchiver {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownArchiver.class);

    /** From the start of the shutdown. Pods have a grace period of 60 seconds, and the member still has to close. */
    static final long DEADLINE_MILLIS = 45_000;

    private static final long POLL_MILLIS = 200;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    /**
     * A member counts as unreachable after this time without a response. A single late response must not end the wait.
     */
    private static final long SILENCE_MILLIS = 3_000;
    /** How far a leader's estimate of the pool's time may be ahead of this member's. */
    private static final long CLOCK_MARGIN_MILLIS = 500;

    private static final long SECOND_MILLIS = 1_000;

    /** The members of the pool and the messenger that reaches them. */
    public record Peers(Supplier<Placement> placement, Member self, Messenger messenger) {}

    /** How the wait has ended. */
    public enum Outcome {
        /** No table needs it, or the members that keep running continue archiving. */
        NOT_NEEDED,
        /** Every write that the stopping members have acknowledged can be restored without the pool. */
        ARCHIVED,
        /** The newest writes are only on the volumes. */
        INCOMPLETE
    }

    private record Received(ShutdownReport report, long atMillis) {}

    private final ArchiveContext parts;
    private final Peers peers;
    private final UrgentArchiveLease urgency;
    private final TaskFailureLog failures;
    private final BooleanSupplier isStaleCopy;
    private final Map<Member, Received> received = new ConcurrentHashMap<>();
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private volatile ShutdownReport own = ShutdownReport.SERVING;
    private volatile long deadlineMillis;
    private volatile String obstacle = "the members did not respond";

    /** {@code isStaleCopy} is true while the pool must not write to the object store, see {@link StalePoolGuard}. */
    ShutdownArchiver(ArchiveContext parts, Peers peers, UrgentArchiveLease urgency, BooleanSupplier isStaleCopy) {
        this.isStaleCopy = isStaleCopy;
        this.parts = parts;
        this.peers = peers;
        this.urgency = urgency;
        failures = new TaskFailureLog("final-archiving", parts.scheduler()::nowMillis);
    }

    /** Responds to a poll, whose body is 1 if the sender is waiting for the archive; never blocks. */
    public CompletionStage<byte[]> handle(byte[] message) {
        if (message[1] == 1) {
            urgency.renew();
        }
        return CompletableFuture.completedFuture(own.encode());
    }

    /** Marks this member as stopping in its responses to other members. */
    public void announceShutdown() {
        deadlineMillis = parts.scheduler().nowMillis() + DEADLINE_MILLIS;
        own = ShutdownReport.DRAINING;
    }

    /**
     * Completes when the member may exit, at the latest {@link #DEADLINE_MILLIS} after {@link #announceShutdown}; never
     * fails. Call it once, when the member's API is closed.
     */
    public CompletionStage<Outcome> awaitArchived() {
        OptionalLong poolMillis = parts.catalogue().poolTime().millis();
        long required = Math.ceilDiv(poolMillis.orElse(0) + CLOCK_MARGIN_MILLIS, SECOND_MILLIS) * SECOND_MILLIS;
        own = new ShutdownReport(ShutdownReport.Phase.DRAINED, required);
        if (!isNeeded()) {
            return CompletableFuture.completedFuture(Outcome.NOT_NEEDED);
        }
        if (isStaleCopy.getAsBoolean()) {
            abort("the pool's volumes are older copies, so it does not archive");
            return outcome;
        }
        if (poolMillis.isEmpty()) {
            abort("the pool's time is unknown, because most members are unreachable");
            return outcome;
        }
        long now = parts.scheduler().nowMillis();
        // Until a member responds, it may be acknowledging writes and it cannot be relied on to keep running.
        members().forEach(member -> received.put(member, new Received(ShutdownReport.DRAINING, now)));
        parts.scheduler().schedule(() -> abort(obstacle), Math.max(0, deadlineMillis - now));
        poll(false);
        return outcome;
    }

    private boolean isNeeded() {
        if (parts.location().store() == null || !parts.isReady()) {
            return false;
        }
        return !RecoveryCoverage.protectedTables(parts.catalogue().current().get())
                .isEmpty();
    }

    private List<Member> members() {
        return peers.placement().get().allMembers();
    }

    private void poll(boolean isWaiting) {
        byte[] message = {MessageKind.SHUTDOWN_POLL.code(), (byte) (isWaiting ? 1 : 0)};
        Stages.all(members().stream().map(member -> ask(member, message)))
                .thenCompose(asked -> follow(ShutdownPlan.of(peers.placement().get(), reports())))
                .whenComplete((followed, failure) -> {
                    if (failure != null) {
                        obstacle = FailureReason.of(failure);
                        failures.log("", failure);
                    }
                    if (!outcome.isDone()) {
                        parts.scheduler().schedule(() -> poll(true), POLL_MILLIS);
                    }
                });
    }

    private CompletableFuture<Void> ask(Member member, byte[] message) {
        CompletionStage<byte[]> response = member.equals(peers.self())
                ? handle(message)
                : peers.messenger().send(member.address(), message, TIMEOUT);
        return response.thenAccept(bytes -> received.put(
                        member,
                        new Received(
                                ShutdownReport.decode(bytes), parts.scheduler().nowMillis())))
                // The member's last report expires.
                .exceptionally(unreachable -> null)
                .toCompletableFuture();
    }

    private Map<Member, ShutdownReport> reports() {
        long now = parts.scheduler().nowMillis();
        Map<Member, ShutdownReport> reports = new HashMap<>();
        received.forEach((member, last) -> {
            if (now - last.atMillis() < SILENCE_MILLIS) {
                reports.put(member, last.report());
            }
        });
        return reports;
    }

    private CompletionStage<Void> follow(ShutdownPlan plan) {
        if (plan.step() == Step.EXIT) {
            outcome.complete(Outcome.NOT_NEEDED);
            return CompletableFuture.completedFuture(null);
        }
        if (plan.step() == Step.AWAIT_MEMBERS) {
            obstacle = "other members did not close their API";
            return CompletableFuture.completedFuture(null);
        }
        obstacle = "archiving did not catch up in time";
        // Also without quorum: the other members may have exited because the target was reached.
        return CompletableFuture.runAsync(
                        () -> completeIfInStore(plan.targetMillis()),
                        run -> parts.threads().execute(ArchiveThreads.Lane.CATALOGUE, run))
                .whenComplete((checked, failure) -> {
                    if (plan.step() == Step.NO_QUORUM) {
                        abort("the pool has no quorum");
                    }
                });
    }

    private void completeIfInStore(long targetMillis) {
        if (!isInStore(targetMillis)) {
            return;
        }
        if (received.values().stream().allMatch(last -> last.report().phase() == ShutdownReport.Phase.DRAINED)) {
            recordEnd(targetMillis);
        }
        if (outcome.complete(Outcome.ARCHIVED)) {
            LOG.info("final archiving complete recoveryPoint={}", Instant.ofEpochMilli(targetMillis));
        }
    }

    /** The record only shortens a successor's wait, so a failure does not delay the shutdown. */
    private void recordEnd(long targetMillis) {
        try {
            parts.location().files().recordEnd(targetMillis);
        } catch (ObjectStoreException failure) {
            LOG.warn("cannot record the end of the pool reason={}", failure.getMessage());
        }
    }

    /** Reads what a successor would read; blocks. */
    private boolean isInStore(long targetMillis) {
        Catalogue catalogue = parts.catalogue().current().get();
        PoolFiles files = parts.location().files();
        PoolState state = PoolFiles.unlessDamaged(files::state, null);
        return state != null
                && RecoveryCoverage.of(catalogue, state).includes(targetMillis)
                && files.backupIds()
                        .containsAll(catalogue.backups().values().stream()
                                .filter(Backup::isCompleted)
                                .map(Backup::id)
                                .toList());
    }

    private void abort(String reason) {
        if (outcome.complete(Outcome.INCOMPLETE)) {
            LOG.warn(
                    "final archiving incomplete: the newest writes may be only on the volumes, so keep the volumes"
                            + " reason={}",
                    reason);
        }
    }
}
