package dev.tepui.storage.admin;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.QuorumRecovery;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A stub consensus engine without replicas or other members. */
final class NoConsensus implements Consensus {
    @Override
    public boolean bootstrapReplica(Bootstrap bootstrap) {
        return false;
    }

    @Override
    public Replica start(GroupSpec spec) {
        return null;
    }

    @Override
    public void stop(int group) {
        // Nothing runs.
    }

    @Override
    public void forget(int group) {
        // Nothing is kept.
    }

    @Override
    public Set<Integer> lost(Set<Integer> joined) {
        return Set.of();
    }

    @Override
    public Optional<Replica> replica(int group) {
        return Optional.empty();
    }

    @Override
    public List<Replica> replicas() {
        return List.of();
    }

    @Override
    public boolean canResume(int group, StateMachine state) {
        return true;
    }

    @Override
    public QuorumRecovery recovery() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Messenger messenger() {
        throw new UnsupportedOperationException("there is no other member");
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
