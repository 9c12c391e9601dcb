package dev.tepui.storage.group.consensus;

import java.nio.file.Path;
import java.util.List;

/** The base of classes that add behaviour to another state machine. */
public abstract class ForwardingStateMachine implements StateMachine {

    private final StateMachine state;

    protected ForwardingStateMachine(StateMachine state) {
        this.state = state;
    }

    @Override
    public List<byte[]> apply(List<Entry> entries) {
        return state.apply(entries);
    }

    @Override
    public void arrived(Arrival arrival) {
        state.arrived(arrival);
    }

    @Override
    public void lead(long term) {
        state.lead(term);
    }

    @Override
    public boolean canBeReplayed() {
        return state.canBeReplayed();
    }

    @Override
    public boolean hasCompleteState() {
        return state.hasCompleteState();
    }

    @Override
    public Position applied() {
        return state.applied();
    }

    @Override
    public Position flush() {
        return state.flush();
    }

    @Override
    public StateExport export() {
        return state.export();
    }

    @Override
    public Position importFrom(Path directory) {
        return state.importFrom(directory);
    }
}
