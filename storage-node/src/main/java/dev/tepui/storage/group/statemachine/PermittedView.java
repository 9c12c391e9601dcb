package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.LargeItemPermits;

/** The state as one log entry sees it. The entry waits for permits before it reads or buffers large values. */
record PermittedView(PointView state, LargeItemPermits.Use permits) implements PointView {

    @Override
    public byte[] get(Family family, byte[] key) {
        return permits.admit(state.get(family, key));
    }

    @Override
    public void retain(int bytes) {
        permits.retain(bytes);
    }
}
