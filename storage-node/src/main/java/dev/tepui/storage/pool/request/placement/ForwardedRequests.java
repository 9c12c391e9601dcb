package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.NotLeaderException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadCodec;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.command.WrittenKeysCodec;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.placement.Frame.Status;
import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timeline;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Handles requests that the routers of other nodes forward to this node. It never forwards again; a node that is not
 * the leader responds with a leader hint. A request that does not decode is rejected before it can reach a log.
 */
public final class ForwardedRequests {
    /** A message that has waited in the socket during a pause is read only shortly after it. */
    private static final long PAUSE_MARGIN_NANOS = 50_000_000;

    private final Router router;
    private final Map<UUID, CompletionStage<Replica.Outcome>> proposals = new ConcurrentHashMap<>();

    /** Serves requests from the local replicas of {@code router}. */
    public ForwardedRequests(Router router) {
        this.router = router;
    }

    /** Registers the handler of forwarded reads and writes. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.register(
                this::handle,
                MessageKind.READ_CONSISTENT,
                MessageKind.READ_EVENTUAL,
                MessageKind.BARRIER,
                MessageKind.WRITE_INDEXED,
                MessageKind.READ_FRESH,
                MessageKind.WRITTEN_KEYS);
    }

    /** Responds to a message of another member; never blocks, and fails only if the header is truncated. */
    public CompletionStage<byte[]> handle(byte[] message) {
        if (message.length < Frame.REQUEST_HEADER_BYTES) {
            return CompletableFuture.failedFuture(new IllegalArgumentException("the request header is truncated"));
        }
        int group = Frame.group(message);
        Timeline time = new Timeline(router.scheduler()::nowNanos);
        return respond(group, message, time).thenApply(response -> {
            long paused = router.scheduler().machine().pausedNanos(time.end() + PAUSE_MARGIN_NANOS);
            return response.with(ForwardedTimes.of(time, paused, router.leaderAgeNanos(group)))
                    .encode();
        });
    }

    private CompletionStage<Frame.Response> respond(int group, byte[] message, Timeline time) {
        try {
            byte[] body = Frame.body(message);
            return switch (MessageKind.of(message)) {
                case WRITE_INDEXED -> write(group, body, time);
                case READ_CONSISTENT -> {
                    Read read = ReadCodec.decodeRead(body);
                    yield behindBarrier(
                            group,
                            time,
                            ignored -> router.readLocally(group, read, time)
                                    .thenApply(reply -> Frame.respond(Status.OK, ReadCodec.encode(reply))));
                }
                case READ_EVENTUAL -> readNear(group, time, ReadCodec.decodeRead(body));
                case READ_FRESH ->
                    readFresh(group, time, ReadCodec.decodeRead(Frame.afterIndex(body)), Frame.index(body));
                case BARRIER ->
                    behindBarrier(
                            group,
                            time,
                            leader -> CompletableFuture.completedFuture(Frame.respond(
                                    Status.OK, Frame.indexed(router.local().appliedIndex(group)))));
                case WRITTEN_KEYS -> writtenSince(group, time, Frame.index(body));
                default -> rejected("unknown kind of request");
            };
        } catch (IllegalArgumentException garbage) {
            return rejected("unreadable: " + garbage.getMessage());
        }
    }

    private CompletionStage<Frame.Response> write(int group, byte[] request, Timeline time) {
        Optional<Replica> replica = router.local().replica(group);
        if (replica.isEmpty() || !replica.get().isLeader()) {
            return notLeader(group, replica);
        }
        // Decoded here, because the state machine must never see an entry that it cannot read.
        Request decoded = CommandCodec.decodeRequest(request);
        return proposeOnce(replica.get(), decoded, request, time).handle((outcome, failure) -> {
            if (Stages.unwrap(failure) instanceof Groups.OverloadedException) {
                return Frame.reject(failure);
            }
            if (failure != null) {
                return Frame.respond(Status.UNKNOWN, "proposal failed: " + FailureText.of(failure));
            }
            return switch (outcome) {
                case Replica.Applied applied ->
                    Frame.respond(Status.OK, Frame.indexed(applied.index(), applied.reply()));
                case Replica.Rejected rejected -> Frame.respond(Status.REJECTED, rejected.reason());
                case Replica.Unknown unknown -> Frame.respond(Status.UNKNOWN, unknown.reason());
            };
        });
    }

    /**
     * A retry shares the outcome of its request's proposal in flight. Senders retry when the log is slow, and further
     * copies would keep it slow. If two attempts race here, the state machine still recognizes the second one.
     */
    private CompletionStage<Replica.Outcome> proposeOnce(
            Replica leader, Request request, byte[] encoded, Timeline time) {
        UUID id = request.id();
        CompletionStage<Replica.Outcome> inFlight = proposals.get(id);
        if (inFlight != null) {
            time.enter(Phase.REPLICATION);
            return inFlight;
        }
        CompletionStage<Replica.Outcome> proposal = router.propose(leader, request.command(), encoded, time);
        proposals.put(id, proposal);
        return proposal.whenComplete((outcome, failure) -> proposals.remove(id));
    }

    private CompletionStage<Frame.Response> behindBarrier(
            int group, Timeline time, Function<Replica, CompletionStage<Frame.Response>> then) {
        Optional<Replica> replica = router.local().replica(group);
        if (replica.isEmpty() || !replica.get().isLeader()) {
            return notLeader(group, replica);
        }
        Replica leader = replica.get();
        time.enter(Phase.REPLICATION);
        return leader.readBarrier().thenCompose(ignored -> then.apply(leader)).exceptionally(failure -> {
            return Stages.unwrap(failure) instanceof NotLeaderException
                    ? Frame.respond(Status.NOT_LEADER, leader.leader().orElse(""))
                    : Frame.reject(failure);
        });
    }

    private CompletionStage<Frame.Response> readFresh(int group, Timeline time, Read read, long known) {
        return router.local().serves(group) && router.local().mayMiss(group, read, known)
                ? notLeader(group, router.local().replica(group))
                : readNear(group, time, read);
    }

    private CompletionStage<Frame.Response> writtenSince(int group, Timeline time, long index) {
        return behindBarrier(
                group,
                time,
                leader -> CompletableFuture.completedFuture(Frame.respond(
                        Status.OK, WrittenKeysCodec.encode(router.local().writtenSince(group, index)))));
    }

    private CompletionStage<Frame.Response> readNear(int group, Timeline time, Read read) {
        if (!router.local().serves(group)) {
            return rejected("the member has no replica that has caught up");
        }
        return router.readLocally(group, read, time)
                .thenApply(reply -> Frame.respond(Status.OK, ReadCodec.encode(reply)))
                .exceptionally(Frame::reject);
    }

    /** A node without a replica may have had one, and then knows where the group moved. */
    private CompletionStage<Frame.Response> notLeader(int group, Optional<Replica> replica) {
        String known = router.targets().leader(group);
        String hint = replica.flatMap(Replica::leader).orElse(known == null ? "" : known);
        return CompletableFuture.completedFuture(Frame.respond(Status.NOT_LEADER, hint));
    }

    private static CompletionStage<Frame.Response> rejected(String reason) {
        return CompletableFuture.completedFuture(Frame.respond(Status.REJECTED, reason));
    }
}
