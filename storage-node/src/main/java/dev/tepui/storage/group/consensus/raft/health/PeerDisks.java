package dev.tepui.storage.group.consensus.raft.health;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.DiskHealth.State;
import dev.tepui.storage.group.consensus.raft.transport.Envelope;
import dev.tepui.storage.group.consensus.raft.transport.MemberConnector;
import dev.tepui.storage.group.consensus.raft.transport.OutboundConnection;
import dev.tepui.storage.model.code.CodeTable;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls other members for the health of their disks. Thread-safe and non-blocking.
 *
 * <pre>
 * request   empty
 * response  state 1 · latency in milliseconds 8
 * </pre>
 */
final class PeerDisks {
    private static final Logger LOG = LoggerFactory.getLogger(PeerDisks.class);
    private static final long TIMEOUT_MILLIS = 2_000;
    private static final int RESPONSE_BYTES = 1 + Long.BYTES;
    private static final Envelope REQUEST = new Envelope(Envelope.DISK_HEALTH, new byte[0]);
    private static final CodeTable<State> STATES = CodeTable.of(State.class, constant -> switch (constant) {
        case HEALTHY -> 0;
        case SLOW -> 1;
        case STALLED -> 2;
    });

    private final MemberConnector connector;
    private final Map<Endpoint, DiskHealth> reported = new ConcurrentHashMap<>();

    PeerDisks(MemberConnector connector) {
        this.connector = connector;
    }

    static Envelope response(DiskHealth health) {
        ByteBuffer payload = ByteBuffer.allocate(RESPONSE_BYTES).put((byte) STATES.code(health.state()));
        return new Envelope(
                Envelope.REPLY, payload.putLong(health.latencyMillis()).array());
    }

    /** Returns null for a failure. */
    static DiskHealth parse(Object response) {
        if (!(response instanceof Envelope envelope) || envelope.kind() != Envelope.REPLY) {
            return null;
        }
        ByteBuffer payload = ByteBuffer.wrap(envelope.payload());
        State state = payload.remaining() == RESPONSE_BYTES ? STATES.find(payload.get()) : null;
        return state == null ? null : new DiskHealth(state, payload.getLong());
    }

    /** Sends each member a request, and returns the latest reports of those that are reachable. */
    Map<Endpoint, DiskHealth> poll(Set<Endpoint> members) {
        reported.keySet().retainAll(members);
        members.forEach(this::ask);
        return Map.copyOf(reported);
    }

    private void ask(Endpoint member) {
        OutboundConnection connection = connector.connections().find(member);
        if (connection == null) {
            reported.remove(member);
            connector.connect(member);
            return;
        }
        try {
            connection.send(
                    REQUEST,
                    TIMEOUT_MILLIS,
                    (response, failure) -> reported.compute(member, (same, earlier) -> parse(response)));
        } catch (RemotingException e) {
            LOG.debug("cannot ask a member for the health of its disk member={}", member, e);
            reported.remove(member);
        }
    }
}
