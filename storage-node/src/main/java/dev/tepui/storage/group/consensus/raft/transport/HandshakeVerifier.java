package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import dev.tepui.storage.group.consensus.MemberTls;
import dev.tepui.storage.group.consensus.QuorumRecovery.Epoch;
import dev.tepui.storage.group.consensus.raft.transport.Handshake.Self;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds this node's identity and verifies that inbound messages are addressed to it. A connection leads to a single
 * process for its lifetime, so each one starts with a {@link Handshake} that covers all its messages, including
 * JRaft's. Thread-safe.
 */
public final class HandshakeVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(HandshakeVerifier.class);

    private static final String ATTRIBUTE = "tepui.introduction";

    private final PoolIdentity pool;

    /** The last error from each address at which the expected member was not found. */
    private final Map<String, String> rejections = new ConcurrentHashMap<>();

    private volatile Self self;
    private volatile Epoch epoch = new Epoch(0, true);

    /** An accepted handshake and the identity that accepted it. The node's identity changes when it is bootstrapped. */
    private record Accepted(Handshake handshake, Self by) {}

    public HandshakeVerifier(PoolIdentity pool, String address, long data) {
        this.pool = pool;
        this.self = new Self(pool.name(), "", address, data);
    }

    /** Returns this node's identity; the same instance as long as it has not changed. */
    Self self() {
        Self known = self;
        if (!known.poolId().isEmpty()) {
            return known;
        }
        String id = pool.id().get();
        if (id.isEmpty()) {
            return known;
        }
        synchronized (this) {
            if (self.poolId().isEmpty()) {
                self = new Self(known.pool(), id, known.address(), known.data(), self.epoch());
            }
            return self;
        }
    }

    /** See {@code QuorumRecovery.enter}. Connections introduce themselves again when something has changed. */
    public synchronized void enter(Epoch entered, boolean isolated) {
        epoch = entered;
        long announced = isolated ? Handshake.ISOLATED : entered.number();
        if (announced != self.epoch()) {
            self = new Self(self.pool(), self.poolId(), self.address(), self.data(), announced);
        }
    }

    Epoch epoch() {
        return epoch;
    }

    /** Returns the mTLS configuration; null if members do not authenticate. */
    public MemberTls tls() {
        return pool.tls().get();
    }

    /**
     * Records that this node did not reach the intended member. Logs it once, because the attempt is retried
     * continually.
     */
    void recordRejection(String member, String objection) {
        if (!objection.equals(rejections.put(member, objection))) {
            LOG.warn(
                    "cannot verify the identity of a member; sending it no messages member={} reason={}",
                    member,
                    objection);
        }
    }

    /** Records that this node has reached the intended member. */
    void recordSuccess(String member) {
        rejections.remove(member);
    }

    /** Responds to the first message of a connection. */
    Envelope respond(byte[] message, Connection connection) {
        Self now = self();
        String objection;
        try {
            Handshake handshake = Handshake.decode(message);
            objection = handshake.mismatchWith(now);
            if (objection == null) {
                connection.setAttribute(ATTRIBUTE, new Accepted(handshake, now));
                return new Envelope(
                        Envelope.REPLY,
                        ByteBuffer.allocate(Long.BYTES).putLong(now.data()).array());
            }
        } catch (IllegalArgumentException garbage) {
            objection = garbage.getMessage();
        }
        return Envelope.text(Envelope.WRONG_RECIPIENT, objection);
    }

    /** Returns why a message on a connection is rejected, or null if it may be addressed to this node. */
    public String rejectionReason(Connection connection) {
        Accepted accepted = (Accepted) connection.getAttribute(ATTRIBUTE);
        if (accepted == null) {
            return "the sender has not sent a handshake";
        }
        Self now = self();
        String fence = accepted.handshake().fenceAgainst(now);
        if (fence != null || accepted.by() == now) {
            return fence;
        }
        String objection = accepted.handshake().mismatchWith(now);
        if (objection == null) {
            connection.setAttribute(ATTRIBUTE, new Accepted(accepted.handshake(), now));
        }
        return objection;
    }

    /** Wraps a JRaft processor so that it receives only messages addressed to this node. */
    public <T> RpcProcessor<T> guard(RpcProcessor<T> processor) {
        return new Guarded<>(processor);
    }

    private final class Guarded<T> implements RpcProcessor<T> {
        private final RpcProcessor<T> processor;

        Guarded(RpcProcessor<T> processor) {
            this.processor = processor;
        }

        @Override
        public void handleRequest(RpcContext context, T request) {
            String objection = rejectionReason(context.getConnection());
            if (objection == null) {
                processor.handleRequest(context, request);
            } else {
                context.sendResponse(
                        RpcFactoryHelper.responseFactory().newResponse(null, RaftError.EPERM, "%s", objection));
            }
        }

        @Override
        public String interest() {
            return processor.interest();
        }

        @Override
        public Executor executor() {
            return processor.executor();
        }

        @Override
        public ExecutorSelector executorSelector() {
            return processor.executorSelector();
        }
    }
}
