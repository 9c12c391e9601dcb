package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Timeline;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A read-only request that only the group's leader can serve. It has no side effects, so it is retried freely. */
final class LeaderCall<T> extends RoutedCall<T> {
    /**
     * The request in its local and remote forms.
     *
     * @param kind the frame kind for a remote leader
     * @param body the frame body
     * @param local queries the local leader; a failed stage causes a retry
     * @param parse parses a remote response; throws IllegalArgumentException
     */
    record LeaderQuery<T>(
            MessageKind kind, byte[] body, Function<Replica, CompletionStage<T>> local, Function<byte[], T> parse) {}

    private final LeaderQuery<T> question;

    LeaderCall(Router router, int group, LeaderQuery<T> question, long deadlineMillis, Timeline time) {
        super(router, group, deadlineMillis, time);
        this.question = question;
    }

    @Override
    void attempt(int number) {
        Optional<Replica> local = router.localLeader(group);
        if (local.isPresent()) {
            time.enter(Phase.REPLICATION);
            question.local().apply(local.get()).whenComplete((value, failure) -> {
                if (failure == null) {
                    complete(value);
                } else {
                    retryUnlessOverloaded(false, THIS_MEMBER, failure);
                }
            });
            return;
        }
        String target = nextTarget(number);
        if (target == null) {
            retry(false, "no leader");
            return;
        }
        router.messenger()
                .send(
                        target,
                        Frame.request(question.kind(), group, question.body()),
                        router.attemptTimeout(deadlineMillis))
                .whenComplete((response, failure) -> onResponse(target, response, failure));
    }

    private void onResponse(String target, byte[] bytes, Throwable failure) {
        if (failure != null) {
            router.targets().forgetLeader(group, target);
            retry(false, target + ": " + FailureText.of(failure));
            return;
        }
        try {
            Frame.Response response = parse(target, bytes);
            switch (response.status()) {
                case OK -> {
                    router.targets().learnLeader(group, target);
                    complete(question.parse().apply(response.body()));
                }
                case NOT_LEADER ->
                    retry(router.handleRedirect(group, target, response.text()), target + " is not the leader");
                default -> retryUnlessOverloaded(false, target, response.failure());
            }
        } catch (IllegalArgumentException garbage) {
            retry(false, target + ": " + garbage.getMessage());
        }
    }

    @Override
    RuntimeException aborted(boolean uncertain, String reason) {
        return new Groups.UnavailableException(reason);
    }
}
