package dev.tepui.storage.group.consensus.raft.log;

import dev.tepui.storage.group.consensus.Consensus.GroupSpec;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.OptionalInt;

/** The identities of a node and of its replicas, as recorded in the log store; see {@link PeerIds}. */
public record StoredIdentities(LogStore store) {
    static final String KEY = "identity";

    /** The pseudo group ID for node-wide records; sorts after all groups. */
    static final int NODE = Integer.MAX_VALUE;

    public OptionalInt ofReplica(int group) {
        byte[] known = read(group);
        return known == null
                ? OptionalInt.empty()
                : OptionalInt.of(ByteBuffer.wrap(known).getInt());
    }

    /**
     * Returns the permanent identity of this node's replica, creating it if necessary. A replica without votes or
     * entries may still become an initial member.
     */
    public int establishForReplica(GroupSpec spec) {
        OptionalInt known = ofReplica(spec.group());
        boolean untouched = !GroupMetaStorage.exists(store, spec.group()) && !store.hasEntries(spec.group());
        if (known.isPresent() && !(untouched && !spec.voters().isEmpty())) {
            return known.getAsInt();
        }
        int identity = spec.voters().isEmpty() ? PeerIds.newIdentity() : PeerIds.BOOTSTRAPPER;
        write(spec.group(), ByteBuffer.allocate(Integer.BYTES).putInt(identity).array());
        return identity;
    }

    /** Returns the random non-zero number that has identified this node's Raft state since it was created. */
    public long establishForNode() {
        byte[] known = read(NODE);
        if (known != null) {
            return ByteBuffer.wrap(known).getLong();
        }
        long identity = 1 + new SecureRandom().nextLong(Long.MAX_VALUE - 1);
        write(NODE, ByteBuffer.allocate(Long.BYTES).putLong(identity).array());
        return identity;
    }

    private byte[] read(int group) {
        return store.get(LogStore.Part.META, LogStore.metaKey(group, KEY));
    }

    private void write(int group, byte[] value) {
        store.write(group, batch -> batch.put(store.family(LogStore.Part.META), LogStore.metaKey(group, KEY), value));
    }
}
