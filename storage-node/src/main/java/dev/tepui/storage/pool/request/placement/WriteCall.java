package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.Messenger.NotSentException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timeline;
import java.time.Duration;
import java.util.Optional;

/**
 * Routes a write to its group's log so that it is applied at most once.
 *
 * <p>Every attempt carries the same request ID, and the state machine replies to a retry without applying it. A new ID
 * is used in one case only: the request was rejected as expired, and no earlier attempt can be in a log. Once an
 * attempt's outcome is uncertain, an abort reports "outcome unknown", never "nothing happened".
 *
 * <p>After a split, a single-item write continues at the new group, as a new request of the same client attempt. The
 * old group redirects only requests that it has not applied and never will.
 */
final class WriteCall extends RoutedCall<Reply> {
    private final Command command;
    private final Attempt client;
    private volatile byte[] request;

    WriteCall(Router router, int group, Command command, Attempt clientOrNull, Timeline time) {
        super(router, group, time);
        this.command = command;
        this.client = clientOrNull;
        this.request = newRequest(router.baseIndex(group));
    }

    private byte[] newRequest(long baseIndex) {
        return CommandCodec.encode(router.requests().of(command, client, baseIndex));
    }

    @Override
    long bytes() {
        return request.length;
    }

    @Override
    void attempt(int number) {
        Optional<Replica> local = router.localLeader(group);
        if (local.isPresent()) {
            router.propose(local.get(), command, request, time).whenComplete((outcome, failure) -> {
                if (Stages.unwrap(failure) instanceof Groups.OverloadedException) {
                    retryUnlessOverloaded(false, THIS_MEMBER, failure);
                    return;
                }
                if (failure != null) {
                    retryUncertain("proposal failed: " + FailureText.of(failure));
                    return;
                }
                switch (outcome) {
                    case Replica.Applied applied -> onReply(applied.reply());
                    case Replica.Rejected rejected -> retry(false, rejected.reason());
                    case Replica.Unknown unknown -> retryUncertain(unknown.reason());
                }
            });
            return;
        }
        if (!command.isForwardable()) {
            fail(isUncertain(), "only the group's leader may propose this command");
            return;
        }
        String target = nextTarget(number);
        if (target == null) {
            retry(false, "no leader");
            return;
        }
        Duration timeout = router.attemptTimeout(deadlineMillis);
        router.messenger()
                .send(target, Frame.request(MessageKind.WRITE_INDEXED, group, request), timeout)
                .whenComplete((response, failure) -> onResponse(target, response, failure));
    }

    private void onResponse(String target, byte[] bytes, Throwable failure) {
        if (failure != null) {
            router.targets().forgetLeader(group, target);
            Throwable cause = Stages.unwrap(failure);
            if (cause instanceof NotSentException) {
                retry(false, cause.getMessage());
            } else {
                retryUncertain(target + ": " + FailureText.of(cause));
            }
            return;
        }
        Frame.Response response;
        byte[] reply;
        try {
            response = parse(target, bytes);
            reply = response.status() == Frame.Status.OK ? learnIndex(response.body()) : response.body();
        } catch (IllegalArgumentException garbage) {
            retryUncertain(target + ": " + garbage.getMessage());
            return;
        }
        switch (response.status()) {
            case OK -> {
                router.targets().learnLeader(group, target);
                onReply(reply);
            }
            case NOT_LEADER ->
                retry(router.handleRedirect(group, target, response.text()), target + " is not the leader");
            case REJECTED -> retryUnlessOverloaded(false, target, response.failure());
            default -> retryUncertain(target + ": " + response.text());
        }
    }

    /**
     * Records the write's index, so that this node can detect that its own replica lacks the write. Returns the reply.
     */
    private byte[] learnIndex(byte[] body) {
        router.targets().learnIndex(group, Frame.index(body));
        return Frame.afterIndex(body);
    }

    private void onReply(byte[] bytes) {
        if (bytes.length == 0) {
            fail(true, "the write has met damaged or unreadable data; see the status of the pool");
            return;
        }
        Reply reply;
        try {
            reply = CommandCodec.decodeReply(bytes);
        } catch (IllegalArgumentException garbage) {
            fail(true, "unreadable reply: " + garbage.getMessage());
            return;
        }
        switch (reply) {
            case Reply.Expired expired -> {
                router.targets().learnIndex(group, expired.appliedIndex());
                if (isUncertain()) {
                    fail(true, "the outcome of an earlier attempt can no longer be determined");
                } else {
                    // This ID was rejected and no other attempt carried it, so it will never be applied.
                    request = newRequest(expired.appliedIndex());
                    retry(true, "expired");
                }
            }
            case Reply.Moved(int owner)
            when command instanceof Command.OfItem -> {
                request = newRequest(router.baseIndex(owner));
                redirectTo(owner);
            }
            case Reply.AppliedEarlier earlier -> fail(true, "the write was applied, but its reply was lost");
            default -> complete(reply);
        }
    }

    @Override
    RuntimeException aborted(boolean uncertain, String reason) {
        return uncertain ? new Groups.OutcomeUnknownException(reason) : new Groups.UnavailableException(reason);
    }
}
