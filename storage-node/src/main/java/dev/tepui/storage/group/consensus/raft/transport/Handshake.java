package dev.tepui.storage.group.consensus.raft.transport;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The first message on a connection between members, which identifies the intended recipient. On the wire, strings are
 * encoded as by DataOutput.writeUTF, and {@code data} precedes the last string. Later versions may append fields, which
 * are ignored.
 *
 * @param pool the pool's name
 * @param poolId the pool's ID; empty if the sender has not been bootstrapped
 * @param member the recipient's address ({@code host:port}), regardless of how the network resolved it
 * @param data the identity of the recipient's data when the sender was last connected to it; 0 if it has not been
 *     connected
 * @param sender the sender's address, for diagnostics
 * @param epoch the sender's recovery epoch, or {@link #ISOLATED}; appended as 8 bytes unless it is 0
 */
record Handshake(String pool, String poolId, String member, long data, String sender, long epoch) {
    /** Replaces the epoch of a member that must not exchange messages with any other member. */
    static final long ISOLATED = -1;

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeUTF(pool);
            out.writeUTF(poolId);
            out.writeUTF(member);
            out.writeLong(data);
            out.writeUTF(sender);
            if (epoch != 0) {
                out.writeLong(epoch);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Throws {@link IllegalArgumentException} if the message is not a handshake. */
    static Handshake decode(byte[] message) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(message))) {
            return new Handshake(
                    in.readUTF(),
                    in.readUTF(),
                    in.readUTF(),
                    in.readLong(),
                    in.readUTF(),
                    in.available() < Long.BYTES ? 0 : in.readLong());
        } catch (IOException e) {
            throw new IllegalArgumentException("malformed handshake", e);
        }
    }

    /**
     * Returns why the given node is not the intended recipient, or null if it is. A value that either side does not
     * know is not compared.
     */
    String mismatchWith(Self self) {
        if (!pool.equals(self.pool())) {
            return "the recipient belongs to pool '" + self.pool() + "', not to '" + pool + "'";
        }
        if (!poolId.isEmpty() && !self.poolId().isEmpty() && !poolId.equals(self.poolId())) {
            return "the recipient belongs to another pool named '" + pool + "', with ID " + self.poolId() + ", not "
                    + poolId;
        }
        if (!member.equals(self.address())) {
            return "the recipient is member " + self.address() + ", not " + member;
        }
        return data == 0 || data == self.data() ? null : "member " + member + " no longer has its previous data";
    }

    /** Why the two members are fenced from each other, or null. A member without data has no epoch yet. */
    String fenceAgainst(Self self) {
        boolean bothHaveData = !poolId.isEmpty() && !self.poolId().isEmpty();
        return bothHaveData && (epoch != self.epoch() || epoch == ISOLATED)
                ? "a forced recovery has fenced " + (epoch < self.epoch() ? sender : member)
                : null;
    }

    /**
     * A node's own identity.
     *
     * @param poolId empty until the node has been bootstrapped
     * @param address the address by which the other members know it
     * @param data the identity of its data, which is created and lost together with the data
     */
    record Self(String pool, String poolId, String address, long data, long epoch) {
        /** Creates an identity for a pool that has had no forced recovery. */
        Self(String pool, String poolId, String address, long data) {
            this(pool, poolId, address, data, 0);
        }

        /** Creates the handshake for another member. */
        Handshake to(String member, long knownData) {
            return new Handshake(pool, poolId, member, knownData, address, epoch);
        }
    }
}
