package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.QuorumRecovery.Epoch;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.task.Stages;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/**
 * Implements {@link Messenger} with one connection per target, which is separate from the Raft connection. A broken
 * connection is reopened, and the target's name is then resolved again.
 */
public final class RaftMessenger implements Messenger, AutoCloseable {
    private static final Duration EPOCH_TIMEOUT = Duration.ofSeconds(1);

    private final MemberConnector connector;
    private final Map<String, Endpoint> endpoints = new ConcurrentHashMap<>();
    private final HandshakeVerifier handshakeVerifier;
    /** The identity of a group's local replica, empty when there is none. */
    private final IntFunction<OptionalInt> identities;

    private volatile Handler handler;
    private volatile boolean closed;

    public RaftMessenger(HandshakeVerifier handshakeVerifier, IntFunction<OptionalInt> identities) {
        this.handshakeVerifier = handshakeVerifier;
        this.identities = identities;
        connector = new MemberConnector(MemberConnections.forMessenger(handshakeVerifier));
    }

    @Override
    public void handle(Handler newHandler) {
        handler = newHandler;
    }

    @Override
    public CompletionStage<byte[]> send(String address, byte[] request, Duration timeout) {
        return send(address, new Envelope(Envelope.REQUEST, request), timeout);
    }

    /** The identity of a group's replica at {@code address}. */
    public CompletionStage<Integer> identity(String address, int group, Duration timeout) {
        byte[] payload = ByteBuffer.allocate(Integer.BYTES).putInt(group).array();
        return send(address, new Envelope(Envelope.IDENTITY, payload), timeout)
                .thenApply(reply -> ByteBuffer.wrap(reply).getInt());
    }

    /** The recovery epoch of the member at {@code address}. */
    public CompletionStage<Epoch> epoch(String address) {
        return send(address, new Envelope(Envelope.EPOCH, new byte[0]), EPOCH_TIMEOUT)
                .toCompletableFuture()
                // Connecting to a frozen member takes longer, and a starting member waits for this.
                .orTimeout(2 * EPOCH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(ByteBuffer::wrap)
                .thenApply(reply -> new Epoch(reply.getLong(), reply.get() != 0));
    }

    private CompletionStage<byte[]> send(String address, Envelope envelope, Duration timeout) {
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        if (closed) {
            result.completeExceptionally(new NotSentException("not sent to " + address + ": this member is stopping"));
            return result;
        }
        Endpoint target = endpoints.computeIfAbsent(address, PeerIds::endpoint);
        if (target.getPort() == 0) {
            result.completeExceptionally(new NotSentException("not sent to the standalone server, which has no port"));
            return result;
        }
        OutboundConnection open = connector.connections().find(target);
        if (open != null) {
            invoke(open, envelope, timeout, new Reply(target, result));
            return result;
        }
        connector.connect(target).whenComplete((connected, failure) -> {
            OutboundConnection connection = connector.connections().find(target);
            if (connection != null) {
                invoke(connection, envelope, timeout, new Reply(target, result));
            } else {
                Throwable cause = Stages.unwrap(failure);
                new Reply(target, result).notSent(cause == null ? "the connection was closed" : cause.getMessage());
            }
        });
        return result;
    }

    private static void invoke(OutboundConnection connection, Envelope envelope, Duration timeout, Reply reply) {
        try {
            connection.send(envelope, timeout.toMillis(), reply);
        } catch (RemotingException e) {
            reply.notSent(e.getMessage());
        }
    }

    private record Reply(Endpoint target, CompletableFuture<byte[]> result) implements BiConsumer<Object, Throwable> {
        void notSent(String reason) {
            result.completeExceptionally(new NotSentException("not sent to " + target + ": " + reason));
        }

        @Override
        public void accept(Object reply, Throwable failure) {
            if (failure != null) {
                result.completeExceptionally(failure);
                return;
            }
            if (!(reply instanceof Envelope envelope)) {
                result.completeExceptionally(
                        new IllegalStateException("unexpected response from " + target + ": " + reply));
                return;
            }
            switch (envelope.kind()) {
                case Envelope.REPLY -> result.complete(envelope.payload());
                case Envelope.REJECTED ->
                    result.completeExceptionally(
                            new NotSentException("rejected by " + target + ": " + text(envelope.payload())));
                default ->
                    result.completeExceptionally(
                            new IllegalStateException("failed at " + target + ": " + text(envelope.payload())));
            }
        }
    }

    public MemberConnections connections() {
        return connector.connections();
    }

    /** Responds to an inbound envelope, on a network thread. */
    public void onEnvelope(Envelope request, RpcContext context) {
        if (request.kind() == Envelope.HANDSHAKE) {
            context.sendResponse(handshakeVerifier.respond(request.payload(), context.getConnection()));
            return;
        }
        if (request.kind() == Envelope.EPOCH) {
            context.sendResponse(reply(handshakeVerifier.epoch()));
            return;
        }
        String objection = handshakeVerifier.rejectionReason(context.getConnection());
        if (objection != null) {
            context.sendResponse(Envelope.text(Envelope.REJECTED, objection));
            return;
        }
        switch (request.kind()) {
            case Envelope.REQUEST -> onRequest(request.payload(), context);
            case Envelope.IDENTITY -> context.sendResponse(identity(request.payload()));
            default ->
                context.sendResponse(Envelope.text(Envelope.REJECTED, "unknown kind of message " + request.kind()));
        }
    }

    private void onRequest(byte[] payload, RpcContext context) {
        Handler current = handler;
        if (current == null || closed) {
            context.sendResponse(Envelope.text(Envelope.REJECTED, "the member is not serving requests"));
            return;
        }
        try {
            current.handle(payload)
                    .whenComplete((reply, failure) -> context.sendResponse(
                            failure == null
                                    ? new Envelope(Envelope.REPLY, reply)
                                    : Envelope.text(Envelope.FAILED, FailureText.of(failure))));
        } catch (RuntimeException e) {
            context.sendResponse(Envelope.text(Envelope.FAILED, FailureText.of(e)));
        }
    }

    private static Envelope reply(Epoch epoch) {
        ByteBuffer payload = ByteBuffer.allocate(Long.BYTES + 1).putLong(epoch.number());
        return new Envelope(
                Envelope.REPLY, payload.put((byte) (epoch.isComplete() ? 1 : 0)).array());
    }

    private Envelope identity(byte[] payload) {
        if (payload.length != Integer.BYTES) {
            return Envelope.text(Envelope.REJECTED, "malformed");
        }
        OptionalInt identity = identities.apply(ByteBuffer.wrap(payload).getInt());
        return identity.isEmpty()
                ? Envelope.text(Envelope.REJECTED, "the member has no replica of this group")
                : new Envelope(
                        Envelope.REPLY,
                        ByteBuffer.allocate(Integer.BYTES)
                                .putInt(identity.getAsInt())
                                .array());
    }

    private static String text(byte[] payload) {
        return new String(payload, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        closed = true;
        connector.close();
    }
}
