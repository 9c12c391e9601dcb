package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.LargeItemPermits;

/** The state as one log entry sees it. The entry waits for permits before it reads or buffers large values. */
record PermittedView(PointView state, LargeItemPermits.Use permits, RecentItemSizes sizes) implements PointView {

    @Override
    public byte[] get(Family family, byte[] key) {
        byte[] value = state.get(family, key);
        sizes.record(family, key, value);
        return permits.admit(value);
    }

    @Override
    public void retain(int bytes) {
        permits.retain(bytes);
    }
}
