package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftFields;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.replica.JRaftStateMachine;
import dev.tepui.storage.group.consensus.raft.transport.Envelope;
import dev.tepui.storage.group.consensus.raft.transport.VoteGuard;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * One message that repeats the last heartbeat of every idle group that the sender leads and the recipient follows.
 *
 * <pre>
 * request   for each group: group 4 · identity of the follower 4 · term 8 · commit index 8
 * response  for each group: 1 if the replica still follows in that term, otherwise 0
 * </pre>
 */
final class CombinedHeartbeat {
    private static final int PART_BYTES = 2 * Integer.BYTES + 2 * Long.BYTES;

    record Part(int group, int identity, long term, long committed) {}

    private CombinedHeartbeat() {}

    static Envelope request(List<Part> parts) {
        ByteBuffer payload = ByteBuffer.allocate(parts.size() * PART_BYTES);
        for (Part part : parts) {
            payload.putInt(part.group()).putInt(part.identity());
            payload.putLong(part.term()).putLong(part.committed());
        }
        return new Envelope(Envelope.HEARTBEATS, payload.array());
    }

    /** Returns whether a response, which is null after a failure, acknowledges the part at the given position. */
    static boolean acknowledges(Object response, int position) {
        return response instanceof Envelope reply
                && reply.kind() == Envelope.REPLY
                && position < reply.payload().length
                && reply.payload()[position] == 1;
    }

    /** Passes a request to the replicas at {@code self}. It takes no group's lock, so it may run on an event loop. */
    static Envelope respond(byte[] request, Endpoint self, VoteGuard guard) {
        if (request.length % PART_BYTES != 0) {
            return Envelope.text(Envelope.REJECTED, "malformed");
        }
        ByteBuffer parts = ByteBuffer.wrap(request);
        byte[] acknowledgements = new byte[request.length / PART_BYTES];
        for (int i = 0; i < acknowledgements.length; i++) {
            Part part = new Part(parts.getInt(), parts.getInt(), parts.getLong(), parts.getLong());
            acknowledgements[i] = (byte) (accept(part, self, guard) ? 1 : 0);
        }
        return new Envelope(Envelope.REPLY, acknowledgements);
    }

    private static boolean accept(Part part, Endpoint self, VoteGuard guard) {
        String name = PeerIds.groupName(part.group());
        if (!(NodeManager.getInstance().get(name, new PeerId(self, part.identity())) instanceof NodeImpl replica)) {
            return false;
        }
        // The order matters. A concurrent vote either sees this contact, or has raised the term that is checked next.
        guard.onLeader(name, part.term());
        if (!JRaftStateMachine.admitHeartbeat(replica, part.term(), part.committed())) {
            return false;
        }
        JRaftFields.recordLeaderContact(replica);
        return true;
    }
}
