package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadCodec;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.task.Timeline;

/**
 * An eventually consistent read that is sent to the leader because the local replica's log shows, or may contain, an
 * unapplied change of the data. During a leadership change it waits for the new leader or for the local replica to
 * catch up, but only briefly, since a stale response is better than none.
 *
 * <p>It completes with null if the local replica stops serving, as after a move, when no leader contacts it again.
 */
final class FreshRead extends RoutedCall<ReadReply> {
    private final Read read;
    private final FreshnessWait wait;

    FreshRead(Router router, int group, Read read, long deadlineMillis, Timeline time) {
        super(router, group, deadlineMillis, time);
        this.read = read;
        wait = new FreshnessWait(router, group);
    }

    @Override
    void attempt(int number) {
        if (!router.local().serves(group)) {
            complete(null);
            return;
        }
        String leader = router.local().replica(group).flatMap(Replica::leader).orElse(null);
        boolean caughtUp = !router.local().mayMiss(group, read, router.targets().index(group));
        if (caughtUp || wait.isOver(leader)) {
            readHere();
        } else if (leader == null || router.isSelf(leader)) {
            // A newly elected leader applies its log once it has committed its first entry.
            retry(false, "no leader");
        } else {
            ask(leader);
        }
    }

    private void ask(String leader) {
        router.messenger()
                .send(leader, wait.request(ReadCodec.encode(read), false), FreshnessWait.LEADER_TIMEOUT)
                .thenApply(bytes -> parse(leader, bytes))
                .thenAccept(response -> {
                    if (response.status() == Frame.Status.OK) {
                        complete(ReadCodec.decodeReadReply(response.body()));
                    } else {
                        retry(false, leader + ": " + response.text());
                    }
                })
                .exceptionally(failure -> {
                    retry(false, leader + ": " + FailureText.of(failure));
                    return null;
                });
    }

    private void readHere() {
        router.readLocally(group, read, time).whenComplete((reply, failure) -> {
            if (failure == null) {
                complete(reply);
            } else {
                fail(false, "the local read failed: " + FailureText.of(failure));
            }
        });
    }

    @Override
    RuntimeException aborted(boolean uncertain, String reason) {
        return new Groups.UnavailableException(reason);
    }
}
