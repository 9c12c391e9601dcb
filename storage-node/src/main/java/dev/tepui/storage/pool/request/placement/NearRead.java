package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadCodec;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.task.Timeline;
import java.time.Duration;
import java.util.List;

/**
 * An eventually consistent read of a group that this node cannot serve locally yet. It tries the other members in turn,
 * nearest first. A member that may miss an acknowledged write names the leader, which is tried next. A stale response
 * is accepted after {@link FreshnessWait}, or if the leader is unavailable.
 */
final class NearRead extends RoutedCall<ReadReply> {
    private final Read read;
    private final byte[] bytes;
    private final FreshnessWait wait;

    /** Attempts are sequential, so one thread at a time uses these fields. */
    private volatile String leader;

    private volatile boolean acceptsStale;

    NearRead(Router router, int group, Read read, long deadlineMillis, Timeline time) {
        super(router, group, deadlineMillis, time);
        this.read = read;
        bytes = ReadCodec.encode(read);
        wait = new FreshnessWait(router, group);
    }

    @Override
    void attempt(int number) {
        if (router.local().serves(group)) {
            // The local replica has caught up since the read arrived.
            router.readLocally(group, read, time).whenComplete((reply, failure) -> {
                if (failure == null) {
                    complete(reply);
                } else {
                    retryUnlessOverloaded(false, THIS_MEMBER, failure);
                }
            });
            return;
        }
        List<String> nearest = router.targets().nearest(group);
        if (nearest.isEmpty()) {
            retry(false, "no other member has a replica");
            return;
        }
        if (leader != null) {
            String target = leader;
            leader = null;
            byte[] request = wait.request(bytes, acceptsStale);
            // Reset if the leader responds that it is behind.
            acceptsStale = true;
            ask(target, request, FreshnessWait.LEADER_TIMEOUT, true);
            return;
        }
        // Try the next member immediately, but back off before a second round.
        boolean othersLeft = number + 1 < nearest.size();
        byte[] request = wait.request(bytes, acceptsStale);
        ask(nearest.get(number % nearest.size()), request, router.attemptTimeout(deadlineMillis), othersLeft);
    }

    private void ask(String target, byte[] request, Duration timeout, boolean othersLeft) {
        router.messenger().send(target, request, timeout).whenComplete((responded, failure) -> {
            if (failure != null) {
                retry(othersLeft, target + ": " + FailureText.of(failure));
                return;
            }
            try {
                onResponse(target, parse(target, responded), othersLeft);
            } catch (IllegalArgumentException garbage) {
                retry(othersLeft, target + ": " + garbage.getMessage());
            }
        });
    }

    private void onResponse(String target, Frame.Response response, boolean othersLeft) {
        switch (response.status()) {
            case OK -> complete(ReadCodec.decodeReadReply(response.body()));
            case NOT_LEADER -> {
                leader = response.text().isEmpty() ? null : response.text();
                acceptsStale = wait.isOver(leader);
                retry(true, target + " is behind");
            }
            default -> retryUnlessOverloaded(othersLeft, target, response.failure());
        }
    }

    @Override
    RuntimeException aborted(boolean uncertain, String reason) {
        return new Groups.UnavailableException(reason);
    }
}
