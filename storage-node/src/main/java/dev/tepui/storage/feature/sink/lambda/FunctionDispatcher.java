package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Claim;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Claimed;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Presence;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Result;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Wake;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Dispatches batches, which wait on the group leaders, to function instances, which are connected to any member. See
 * docs/decisions/change-data-capture.md. Thread-safe.
 */
public final class FunctionDispatcher implements AutoCloseable {
    private static final long EXPIRY_MILLIS = 500;
    private static final Duration MESSAGE_TIMEOUT = Duration.ofSeconds(5);
    private static final byte[] EMPTY = {};

    private final InvocationQueues queues;
    private final FunctionInstances instances;
    private final List<PeriodicTask> tasks;

    /**
     * Creates the dispatcher; {@link #start} starts its background tasks.
     *
     * @param self this member's address
     * @param members supplies the addresses of all members
     */
    public FunctionDispatcher(String self, Supplier<List<String>> members, Messenger messenger, Scheduler scheduler) {
        MemberLink link = new MemberLink() {
            @Override
            public String self() {
                return self;
            }

            @Override
            public List<String> members() {
                return members.get();
            }

            @Override
            public CompletionStage<byte[]> send(String address, FunctionMessage message) {
                return address.equals(self)
                        ? handle(message)
                        : messenger.send(address, message.encode(), MESSAGE_TIMEOUT);
            }
        };
        queues = new InvocationQueues(
                link, scheduler::nowMillis, scheduler.machine().random());
        instances = new FunctionInstances(link, scheduler::nowMillis);
        tasks = List.of(
                PeriodicTask.of("function-timeouts", EXPIRY_MILLIS, scheduler, queues::expire),
                PeriodicTask.of(
                        "function-presence",
                        FunctionInstances.PRESENCE_MILLIS,
                        scheduler,
                        instances::announcePresence));
    }

    /** Registers the handler of other members' messages. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.register(
                message -> handle(FunctionMessage.decode(message)),
                MessageKind.FUNCTION_PRESENCE,
                MessageKind.FUNCTION_WAKE,
                MessageKind.FUNCTION_CLAIM,
                MessageKind.FUNCTION_RESULT);
    }

    private CompletionStage<byte[]> handle(FunctionMessage message) {
        Claimed claimed = null;
        switch (message) {
            case Presence presence -> queues.onPresence(presence);
            case Wake wake -> instances.onWake(wake);
            case Claim(String function) -> claimed = queues.claim(function);
            case Result result -> queues.onResult(result);
        }
        return CompletableFuture.completedFuture(claimed == null ? EMPTY : claimed.encode());
    }

    InvocationQueues queues() {
        return queues;
    }

    FunctionInstances instances() {
        return instances;
    }

    /** Starts the background tasks. */
    public void start() {
        tasks.forEach(PeriodicTask::start);
    }

    @Override
    public void close() {
        tasks.forEach(PeriodicTask::close);
    }
}
