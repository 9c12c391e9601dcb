package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.task.GrowingTimeout;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Scheduler;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and verifies the replicas of other members, and responds to their requests. Thread-safe and non-blocking. */
final class OtherCopies implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OtherCopies.class);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);

    /** Within this time, a replica is read once for all groups that shrink to its member, and not once for each. */
    private static final long RECENT_MILLIS = Duration.ofHours(6).toMillis();

    private final GrowingTimeout checkTimeout = new GrowingTimeout();

    /** This member's latest check of each group. A retry shares one that is in progress. */
    private final Map<Integer, CompletableFuture<byte[]>> checks = new ConcurrentHashMap<>();

    private final Supplier<Placement> placement;
    private final Member self;
    private final NodeDirectory directory;
    private final Consensus consensus;
    private final Scheduler scheduler;
    private final Executor blocking;
    private final CopySpace space;
    private final RepairableGroups groups;
    private final BackgroundBudget budget;
    private final Supplier<MemberHealth> own;
    private final ExecutorService reader;

    /** The member that has read all of its replica, by group. */
    private final Map<Integer, Member> verified = new ConcurrentHashMap<>();

    private record Copy(int group, Member member) {}

    /** When {@link #verifyLast} had a replica read for the sake of another group. */
    private final Map<Copy, Long> readAtMillis = new ConcurrentHashMap<>();

    OtherCopies(
            Supplier<Placement> placement,
            Member self,
            NodeDirectory directory,
            Consensus consensus,
            Scheduler scheduler,
            Executor blocking,
            CopySpace space,
            RepairableGroups groups,
            BackgroundBudget budget,
            Supplier<MemberHealth> own) {
        this.own = own;
        this.placement = placement;
        this.self = self;
        this.directory = directory;
        this.consensus = consensus;
        this.scheduler = scheduler;
        this.blocking = blocking;
        this.space = space;
        this.groups = groups;
        this.budget = budget;
        reader = scheduler.machine().newPool("replica-check", 1, Integer.MAX_VALUE);
    }

    void registerHandlers(MessageDispatcher messages) {
        messages.registerWithoutBody(
                () -> CompletableFuture.completedFuture(own.get().encode()), MessageKind.REPLICA_HEALTH);
        messages.register(request -> checkOnce(new BinaryReader(request, 1).getInt()), MessageKind.REPLICA_CHECK);
    }

    /** Fails instead of throwing when this member is stopping and its reader rejects the task. */
    private CompletionStage<byte[]> checkOnce(int checked) {
        return checks.compute(
                checked,
                (group, latest) -> latest == null || latest.isDone()
                        ? CompletableFuture.completedFuture(group).thenApplyAsync(this::check, reader)
                        : latest);
    }

    private byte[] check(int group) {
        if (!space.allowsReplacement()) {
            throw new OperationalException("the volume has too little free space to send a replica");
        }
        long index = this.groups.stored(group).readAll(budget.pacer(Work.SNAPSHOT));
        return new BinaryWriter(Long.BYTES).putLong(index).toByteArray();
    }

    /** Asks every member of the pool, because a group that moves has replicas outside its cell. Never fails. */
    CompletionStage<PoolHealth> poll() {
        Map<Member, CompletableFuture<MemberHealth>> asked = new LinkedHashMap<>();
        placement.get().allMembers().stream()
                .filter(member -> !member.equals(self))
                .forEach(member -> asked.put(member, poll(member)));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Map<Member, MemberHealth> others = new LinkedHashMap<>();
                    asked.forEach((member, health) -> others.put(member, health.join()));
                    return new PoolHealth(self, others);
                });
    }

    private CompletableFuture<MemberHealth> poll(Member member) {
        return consensus
                .messenger()
                .send(member.address(), MessageKind.REPLICA_HEALTH.withoutBody(), POLL_TIMEOUT)
                .thenApply(MemberHealth::decode)
                .exceptionally(failure -> {
                    LOG.debug("cannot poll the health of a member member={}", member.host(), failure);
                    return MemberHealth.UNAVAILABLE;
                })
                .toCompletableFuture();
    }

    /** Tries to have one intact replica of each group verified, and returns the health after that. */
    CompletionStage<PoolHealth> verify(Collection<Integer> groups) {
        return poll().thenCompose(before -> {
                    CompletionStage<Void> done = CompletableFuture.completedFuture(null);
                    for (int group : groups) {
                        for (Member member : before.intact(group)) {
                            done = done.thenCompose(previous -> isVerified(group, before)
                                    ? CompletableFuture.completedFuture(null)
                                    : verify(group, member));
                        }
                    }
                    return done;
                })
                .thenCompose(checked -> poll());
    }

    /**
     * Completes with whether the member that will have the last replica of a group has read it without an error. The
     * member reads its other replicas first: they share files with this one, and a repair discards a whole file.
     */
    CompletionStage<Boolean> verifyLast(int group, Member member) {
        Supplier<CompletionStage<Set<Integer>>> intact =
                () -> (member.equals(self) ? CompletableFuture.completedFuture(own.get()) : poll(member))
                        .thenApply(MemberHealth::intact);
        return intact.get().thenCompose(before -> {
            if (!before.contains(group)) {
                return CompletableFuture.completedFuture(false);
            }
            CompletionStage<?> read = CompletableFuture.completedFuture(null);
            for (int other : new TreeSet<>(before)) {
                read = other == group ? read : read.thenCompose(_ -> checkUnlessRecent(new Copy(other, member)));
            }
            return read.thenCompose(_ -> requestCheck(group, member))
                    .thenCompose(_ -> intact.get())
                    .thenApply(after -> after.contains(group));
        });
    }

    private CompletionStage<Void> checkUnlessRecent(Copy copy) {
        long now = scheduler.nowMillis();
        readAtMillis.values().removeIf(at -> now - at > RECENT_MILLIS);
        return readAtMillis.containsKey(copy)
                ? CompletableFuture.completedFuture(null)
                : requestCheck(copy.group(), copy.member())
                        .thenRun(() -> readAtMillis.put(copy, scheduler.nowMillis()));
    }

    private CompletionStage<byte[]> requestCheck(int group, Member member) {
        if (member.equals(self)) {
            return checkOnce(group);
        }
        byte[] request = new BinaryWriter(5)
                .putByte(MessageKind.REPLICA_CHECK.code())
                .putInt(group)
                .toByteArray();
        return consensus
                .messenger()
                .send(member.address(), request, checkTimeout.get())
                .whenComplete((response, failure) -> {
                    if (failure != null) {
                        checkTimeout.recordFailure();
                    }
                });
    }

    private CompletionStage<Void> verify(int group, Member member) {
        return requiredIndex(group)
                .thenCompose(required -> requestCheck(group, member).thenAccept(response -> {
                    if (new BinaryReader(response).getLong() >= required) {
                        verified.put(group, member);
                    }
                }))
                .exceptionally(failure -> {
                    LOG.warn(
                            "cannot verify another replica group={} member={} reason={}",
                            group,
                            member.host(),
                            FailureText.of(failure));
                    return null;
                });
    }

    /** An older copy lacks entries that this member has purged from its log, and that no other member may have. */
    CompletionStage<Long> requiredIndex(int group) {
        return CompletableFuture.supplyAsync(
                () -> directory.node().replicas().contains(group) ? snapshotIndex(group) : 0, blocking);
    }

    private long snapshotIndex(int group) {
        try {
            return consensus.recovery().log(group).snapshotIndex();
        } catch (DamageException e) {
            directory.incidents().report(e.damage(), e.getMessage());
            throw e;
        }
    }

    /** Whether a member has verified its replica, and still reports it as intact. */
    private boolean isVerified(int group, PoolHealth health) {
        return health.intact(group).contains(verified.get(group));
    }

    /** The groups for which that holds. */
    Set<Integer> verified(PoolHealth health) {
        return verified.keySet().stream()
                .filter(group -> isVerified(group, health))
                .collect(Collectors.toSet());
    }

    /** A later repair needs its own verification. */
    void forgetVerified() {
        verified.clear();
        checkTimeout.reset();
    }

    @Override
    public void close() {
        reader.shutdownNow();
    }
}
