package dev.tepui.storage.admin;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.pool.member.membership.ReplicaStates;
import java.util.List;

/** A stub that stores nothing. */
final class NoStates implements ReplicaStates {
    @Override
    public List<Consensus.Bootstrap> bootstraps() {
        return List.of();
    }

    @Override
    public void bootstrapped(int group) {
        // Nothing is kept.
    }

    @Override
    public void flush() {
        // Nothing is kept.
    }

    @Override
    public StateMachine open(int group) {
        return new GroupStateMachine(new Shard(group, 0, 0), new MemoryStore());
    }

    @Override
    public void joined(int group) {}

    @Override
    public void close(int group) {}

    @Override
    public void remove(int group) {}
}
