package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadCodec;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.WrittenKeys;
import dev.tepui.storage.model.command.WrittenKeysCodec;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Timeline;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Routes every request to a replica that can serve it: the local leader, a remote leader, a {@linkplain FollowerReads
 * local follower} or, for an eventually consistent read, the nearest replica. See {@link WriteCall} for why writes are
 * safe to retry.
 */
public final class Router implements Groups {
    /**
     * The dependencies of the router.
     *
     * @param random the source of backoff jitter; used under a lock
     */
    public record Parts(
            Supplier<Placement> placement,
            Member self,
            LocalReplicas local,
            Messenger messenger,
            Scheduler scheduler,
            Admission admission,
            ReadThreads readers,
            RequestFactory requests,
            RandomGenerator random,
            RetryLimits limits) {}

    private static final byte[] NO_BYTES = {};
    private static final long SWEEP_MILLIS = 250;

    private final Parts parts;
    private final Admission admission;
    private final ApplyBacklog backlog;
    private final LocalExecution execution;
    private final FollowerReads followers = new FollowerReads(this);
    private final RoutingHints targets;
    private final FailureLog failures;

    /**
     * The calls in flight, tracked so that each ends at its deadline whatever happens to its attempt. They are
     * numbered, because identity hashes would end them in an order that a simulation cannot repeat.
     */
    private final Map<Long, RoutedCall<?>> inFlight = new ConcurrentHashMap<>();

    private final AtomicLong started = new AtomicLong();

    private final AtomicLong callsInFlight = new AtomicLong();
    private final AtomicLong bytesInFlight = new AtomicLong();
    private final AtomicLong rejected = new AtomicLong();
    private final PeriodicTask deadlines;
    private volatile boolean closed;

    /** Creates the router and starts watching deadlines. */
    public Router(Parts parts) {
        this.parts = parts;
        this.admission = parts.admission();
        this.backlog = new ApplyBacklog(parts.scheduler());
        this.execution = new LocalExecution(parts, admission, backlog);
        this.targets = new RoutingHints(parts.placement(), parts.self());
        this.failures = new FailureLog(parts.scheduler());
        this.deadlines = PeriodicTask.of("request-deadlines", SWEEP_MILLIS, parts.scheduler(), this::sweep);
        deadlines.start();
    }

    @Override
    public GroupLayout layout() {
        return parts.placement().get().layout();
    }

    @Override
    public CompletionStage<GroupLayout> layoutAfter(GroupLayout seen) {
        return start(new LayoutWait(this, seen));
    }

    @Override
    public long appliedIndex(int group) {
        return baseIndex(group);
    }

    @Override
    public CompletionStage<Reply> write(int group, Command command) {
        return write(group, command, null);
    }

    @Override
    public CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
        return write(group, command, attemptOrNull, Timeline.NONE);
    }

    CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull, Timeline time) {
        Attempt attempt = Attempt.toSend(attemptOrNull);
        Supplier<CompletionStage<Reply>> write = () -> start(new WriteCall(this, group, command, attempt, time));
        return command instanceof Command.ChangeIndex change
                ? backlog.submitIndexChange(group, change, write)
                : write.get();
    }

    @Override
    public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        return read(group, read, consistent, Timeline.NONE);
    }

    @Override
    public Groups timedBy(Timeline request) {
        return new TimedGroups(this, request);
    }

    CompletionStage<ReadReply> read(int group, Read read, boolean consistent, Timeline time) {
        return read instanceof Read.GetItem get
                ? read(group, get, consistent, deadlineMillis(), time)
                : respond(group, read, consistent, deadlineMillis(), time);
    }

    /** Reads one item from the group that owns it. A group redirects only to newer groups, so this terminates. */
    private CompletionStage<ReadReply> read(
            int group, Read.GetItem read, boolean consistent, long deadlineMillis, Timeline time) {
        CompletableFuture<ReadReply> response =
                respond(group, read, consistent, deadlineMillis, time).toCompletableFuture();
        if (response.state() == Future.State.SUCCESS && !(response.resultNow() instanceof ReadReply.Moved)) {
            return response;
        }
        return response.thenCompose(reply -> reply instanceof ReadReply.Moved(int owner)
                ? read(owner, read, consistent, deadlineMillis, time)
                : CompletableFuture.completedFuture(reply));
    }

    private CompletionStage<ReadReply> respond(
            int group, Read read, boolean consistent, long deadlineMillis, Timeline time) {
        if (consistent && read instanceof Read.GetItem get) {
            return followers
                    .tryRead(group, get, time)
                    .thenCompose(reply -> reply == null
                            ? readFromLeader(group, read, deadlineMillis, time)
                            : CompletableFuture.completedFuture(reply));
        }
        if (consistent) {
            return readFromLeader(group, read, deadlineMillis, time);
        }
        if (!parts.local().serves(group)) {
            return start(new NearRead(this, group, read, deadlineMillis, time));
        }
        CompletionStage<ReadReply> response = parts.local().mayMiss(group, read, targets.index(group))
                ? start(new FreshRead(this, group, read, deadlineMillis, time))
                        .exceptionallyCompose(busy -> readLocally(group, read, time))
                        .thenCompose(reply -> reply == null
                                ? start(new NearRead(this, group, read, deadlineMillis, time))
                                : CompletableFuture.completedFuture(reply))
                : readLocally(group, read, time);
        // The local replica may be removed during the read; other members then have the group.
        return response.exceptionallyCompose(failure -> parts.local().serves(group)
                ? CompletableFuture.failedFuture(failure)
                : start(new NearRead(this, group, read, deadlineMillis, time)));
    }

    private CompletionStage<ReadReply> readFromLeader(int group, Read read, long deadlineMillis, Timeline time) {
        return start(new LeaderCall<>(
                this,
                group,
                new LeaderCall.LeaderQuery<>(
                        MessageKind.READ_CONSISTENT,
                        ReadCodec.encode(read),
                        leader -> leader.readBarrier().thenCompose(ignored -> readLocally(group, read, time)),
                        ReadCodec::decodeReadReply),
                deadlineMillis,
                time));
    }

    /**
     * Returns a read index: a replica that has applied it holds every write acknowledged before this call. Fails like
     * {@link #read}.
     */
    public CompletionStage<Long> barrier(int group) {
        return start(new LeaderCall<>(
                this,
                group,
                new LeaderCall.LeaderQuery<>(
                        MessageKind.BARRIER,
                        NO_BYTES,
                        leader -> leader.readBarrier()
                                .thenApply(ignored -> parts.local().appliedIndex(group)),
                        Frame::index),
                deadlineMillis(),
                Timeline.NONE));
    }

    /** Returns what a group has written after an index, up to at least a {@link #barrier}. Fails like {@link #read}. */
    public CompletionStage<WrittenKeys> writtenSince(int group, long index) {
        return start(new LeaderCall<>(
                this,
                group,
                new LeaderCall.LeaderQuery<>(
                        MessageKind.WRITTEN_KEYS,
                        Frame.indexed(index),
                        leader -> leader.readBarrier()
                                .thenApply(ignored -> parts.local().writtenSince(group, index)),
                        WrittenKeysCodec::decode),
                deadlineMillis(),
                Timeline.NONE));
    }

    /** Returns the number of client requests in flight. */
    public long callsInFlight() {
        return callsInFlight.get();
    }

    /** Returns the number of requests that this node has rejected because it was overloaded. */
    public long rejected() {
        return rejected.get() + execution.rejected();
    }

    /** Returns the admission of this node's requests, including those that other nodes forward. */
    public Admission admission() {
        return admission;
    }

    /** Ends every call and accepts no more. */
    public void close() {
        closed = true;
        inFlight.values().forEach(RoutedCall::stop);
    }

    /** Reads the local state: inline if the data is in memory, otherwise on a worker. */
    CompletionStage<ReadReply> readLocally(int group, Read read, Timeline time) {
        return execution.read(group, read, time);
    }

    /** Proposes a request to a local leader. Fails with {@link OverloadedException} if it is not admitted. */
    CompletionStage<Replica.Outcome> propose(Replica leader, Command command, byte[] request, Timeline time) {
        return execution.propose(leader, command, request, time);
    }

    private <T> CompletionStage<T> start(RoutedCall<T> call) {
        RetryLimits limits = parts.limits();
        long bytes = call.bytes();
        boolean admitted = callsInFlight.incrementAndGet() <= limits.callsMax()
                & bytesInFlight.addAndGet(bytes) <= limits.callBytesMax();
        if (closed || !admitted) {
            callsInFlight.decrementAndGet();
            bytesInFlight.addAndGet(-bytes);
            rejected.incrementAndGet();
            return CompletableFuture.failedFuture(
                    closed
                            ? new UnavailableException("stopping")
                            : new OverloadedException("too many requests in flight"));
        }
        Long number = started.incrementAndGet();
        inFlight.put(number, call);
        call.result().whenComplete((value, failure) -> {
            inFlight.remove(number);
            callsInFlight.decrementAndGet();
            bytesInFlight.addAndGet(-bytes);
        });
        call.run();
        return call.result();
    }

    private void sweep() {
        long now = parts.scheduler().nowMillis();
        inFlight.values().forEach(call -> call.expire(now));
        execution.abortAbandonedReads();
        if (closed) {
            deadlines.close();
        }
    }

    long leaderAgeNanos(int group) {
        return parts.local().replica(group).map(Replica::leaderAgeNanos).orElse(Long.MAX_VALUE);
    }

    Optional<Replica> localLeader(int group) {
        return parts.local().replica(group).filter(Replica::isLeader);
    }

    /** Picks the target: the local replica's leader, else a hint from another node, else each member in turn. */
    String leaderOf(int group, int attempt, String lastAsked) {
        String known = parts.local().replica(group).flatMap(Replica::leader).orElse(null);
        if (known != null && !known.equals(lastAsked) && targets.learnLeader(group, known)) {
            return known;
        }
        return targets.leader(group, attempt, lastAsked);
    }

    /** Records that {@code target} is not the leader. Returns whether its hint is worth trying immediately. */
    boolean handleRedirect(int group, String target, String hint) {
        targets.forgetLeader(group, target);
        if (isSelf(hint)) {
            return false;
        }
        return !hint.equals(target) && targets.learnLeader(group, hint);
    }

    long baseIndex(int group) {
        // Remember the index, because the local replica may be removed.
        targets.learnIndex(group, parts.local().appliedIndex(group));
        return targets.index(group);
    }

    /** Returns the deadline of a call that starts now. */
    long deadlineMillis() {
        return parts.scheduler().nowMillis() + parts.limits().deadlineMillis();
    }

    Duration attemptTimeout(long deadlineMillis) {
        long left = Math.max(1, deadlineMillis - parts.scheduler().nowMillis());
        return Duration.ofMillis(Math.min(left, parts.limits().attemptMillis()));
    }

    /** Exponential, capped, with full jitter, so that nodes that lost the same leader do not retry in lockstep. */
    long backoffMillis(int attempts) {
        return parts.limits().backoff().withFullJitter(attempts, parts.random());
    }

    /** Logs why a request failed, unless this node is stopping. */
    void logFailure(int group, RuntimeException failure) {
        if (!closed) {
            failures.failed(group, failure);
        }
    }

    RequestFactory requests() {
        return parts.requests();
    }

    RoutingHints targets() {
        return targets;
    }

    boolean isSelf(String address) {
        return address.equals(parts.self().address());
    }

    Messenger messenger() {
        return parts.messenger();
    }

    Scheduler scheduler() {
        return parts.scheduler();
    }

    RetryLimits limits() {
        return parts.limits();
    }

    LocalReplicas local() {
        return parts.local();
    }

    /** Waits until the local catalogue replica has a new group layout, which happens shortly after a split. */
    private static final class LayoutWait extends RoutedCall<GroupLayout> {
        private static final long POLL_MILLIS = 10;

        private final GroupLayout seen;

        LayoutWait(Router router, GroupLayout seen) {
            super(router, Replica.CATALOGUE, Timeline.NONE);
            this.seen = seen;
        }

        @Override
        void attempt(int number) {
            GroupLayout layout = router.layout();
            if (!layout.equals(seen)) {
                complete(layout);
            } else if (!result().isDone()) {
                router.scheduler().schedule(() -> attempt(number), POLL_MILLIS);
            }
        }

        @Override
        RuntimeException aborted(boolean uncertain, String reason) {
            return new Groups.UnavailableException("a group is being split: " + reason);
        }
    }
}
