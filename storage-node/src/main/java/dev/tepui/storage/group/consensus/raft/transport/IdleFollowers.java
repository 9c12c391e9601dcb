package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.util.Endpoint;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** The {@link IdleFollower} of each member that one replica has led. Thread-safe. */
public final class IdleFollowers {
    private final Map<Endpoint, IdleFollower> followers = new ConcurrentHashMap<>();
    private final BooleanSupplier awaitsQuorum;

    /**
     * Creates the collection.
     *
     * @param awaitsQuorum whether a read waits for a quorum, for which JRaft sends messages that equal its heartbeats
     */
    public IdleFollowers(BooleanSupplier awaitsQuorum) {
        this.awaitsQuorum = awaitsQuorum;
    }

    public IdleFollower at(Endpoint member) {
        IdleFollower known = followers.get(member);
        return known != null ? known : followers.computeIfAbsent(member, ignored -> new IdleFollower());
    }

    boolean mayHoldHeartbeats() {
        return !awaitsQuorum.getAsBoolean();
    }

    public void forEach(BiConsumer<Endpoint, IdleFollower> action) {
        followers.forEach(action);
    }
}
