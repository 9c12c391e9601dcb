package dev.tepui.storage.api.connection;

import dev.tepui.storage.pool.request.admission.Ticket;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Releases the admission tickets of one event loop. A request that is served from memory is never in flight while
 * another one arrives, so its window would never fill. After some work, tickets are therefore held until the loop has
 * polled its sockets again. That bounds the work between two polls, and makes the loop's delay part of the measured
 * latency. Not thread-safe.
 */
public final class TicketReleases implements Consumer<Ticket> {
    /** Waiting for every poll would cost more than a cached read. */
    private static final long COST_PER_POLL = 500;

    private final Vertx vertx;
    private List<Ticket> held = new ArrayList<>();
    private long cost;

    public TicketReleases(Vertx vertx) {
        this.vertx = vertx;
    }

    @Override
    public void accept(Ticket ticket) {
        cost += ticket.cost();
        if (cost < COST_PER_POLL && !ticket.isLight() && held.isEmpty()) {
            ticket.release();
            return;
        }
        if (held.isEmpty()) {
            // Unlike a task, a timer does not run before the next poll.
            vertx.timer(1, TimeUnit.NANOSECONDS).onComplete(polled -> releaseHeld());
        }
        held.add(ticket);
    }

    private void releaseHeld() {
        List<Ticket> due = held;
        held = new ArrayList<>();
        cost = 0;
        due.forEach(Ticket::release);
    }
}
