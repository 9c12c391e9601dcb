package dev.tepui.storage.simulation.kernel;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.task.OperationalException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The network between simulated processes. It delays, reorders and loses messages. It also duplicates the requests of
 * members, but not those of clients, whose writes would then rightly be applied twice.
 */
public final class Links {
    private static final int DELAY_MIN_MICROS = 100;
    private static final int DELAY_MAX_MICROS = 1_500;
    private static final int CONGESTED_MAX_MICROS = 200_000;
    private static final int LATE_MAX_MICROS = 6_000_000;

    /** One direction between two hosts. */
    public record Link(String from, String to) {}

    private final EventLoop loop;
    private final List<Link> blocked = new ArrayList<>();
    private double lateShare;
    private double congestion;
    private double lostShare;
    private double duplicatedShare;

    public Links(EventLoop loop) {
        this.loop = loop;
    }

    /** Loses all messages on a link until a matching {@link #unblock}. */
    public void block(Link link) {
        blocked.add(link);
    }

    public void unblock(Link link) {
        blocked.remove(link);
    }

    /** Sets the share of all messages that arrive seconds late. */
    public void delay(double share) {
        lateShare = share;
    }

    /** Slows all messages down. The degree is between 0 and 1. */
    public void congest(double degree) {
        congestion = degree;
    }

    /** Sets the share of all messages that are lost. */
    public void lose(double share) {
        lostShare = share;
    }

    /** Sets the share of the members' requests that arrive a second time, seconds later. */
    public void duplicate(double share) {
        duplicatedShare = share;
    }

    /** Whether two processes can exchange messages now. */
    public boolean connects(SimulatedProcess one, SimulatedProcess other) {
        return one.isRunning() && other.isRunning() && isOpen(one, other) && isOpen(other, one);
    }

    private boolean isOpen(SimulatedProcess from, SimulatedProcess to) {
        return blocked.isEmpty() || !blocked.contains(new Link(from.name(), to.name()));
    }

    /** Runs {@code arrival} in the receiving process, unless the message is lost. */
    public void send(SimulatedProcess from, SimulatedProcess to, Runnable arrival) {
        if (isOpen(from, to) && !loop.chance(lostShare)) {
            int most = loop.chance(lateShare)
                    ? LATE_MAX_MICROS
                    : DELAY_MAX_MICROS + (int) (congestion * CONGESTED_MAX_MICROS);
            to.execute(arrival, loop.random().nextInt(DELAY_MIN_MICROS, most));
        }
    }

    /**
     * Runs {@code handler} in the receiving process, and completes with its result in the sending one. Fails with
     * {@link Messenger.NotSentException} if there is no connection, and otherwise with an operational exception.
     */
    public <T> CompletableFuture<T> call(
            SimulatedProcess from,
            SimulatedProcess toOrNull,
            long timeoutMillis,
            Supplier<CompletionStage<T>> handler) {
        CompletableFuture<T> response = new CompletableFuture<>();
        if (toOrNull == null || !toOrNull.isAlive() || !isOpen(from, toOrNull) && loop.chance(0.5)) {
            from.schedule(() -> response.completeExceptionally(new Messenger.NotSentException("no connection")), 1);
            return response;
        }
        from.schedule(
                () -> {
                    if (!response.isDone()) {
                        response.completeExceptionally(new OperationalException("timed out"));
                    }
                },
                timeoutMillis);
        if (from != loop.main() && loop.chance(duplicatedShare)) {
            from.execute(() -> send(from, toOrNull, handler::get), loop.random().nextInt(LATE_MAX_MICROS));
            // Over TCP, a request arrives twice only if its sender knows that the outcome is uncertain.
            from.execute(() -> response.completeExceptionally(new OperationalException("the connection was reset")), 0);
        }
        send(
                from,
                toOrNull,
                () -> handler.get()
                        .whenComplete((result, failure) -> send(toOrNull, from, () -> {
                            if (failure == null) {
                                response.complete(result);
                            } else {
                                response.completeExceptionally(
                                        new OperationalException("the peer has failed: " + failure));
                            }
                        })));
        return response;
    }
}
