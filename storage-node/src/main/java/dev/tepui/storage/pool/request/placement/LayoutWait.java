package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.task.Timeline;

/** Waits until the local catalogue replica has a new group layout, which happens shortly after a split. */
final class LayoutWait extends RoutedCall<GroupLayout> {
    private static final long POLL_MILLIS = 10;

    private final GroupLayout seen;

    LayoutWait(Router router, GroupLayout seen) {
        super(router, Replica.CATALOGUE, Timeline.NONE);
        this.seen = seen;
    }

    @Override
    void attempt(int number) {
        GroupLayout layout = router.layout();
        if (!layout.equals(seen)) {
            complete(layout);
        } else if (!result().isDone()) {
            router.scheduler().schedule(() -> attempt(number), POLL_MILLIS);
        }
    }

    @Override
    RuntimeException aborted(boolean uncertain, String reason) {
        return new Groups.UnavailableException("a group is being split: " + reason);
    }
}
