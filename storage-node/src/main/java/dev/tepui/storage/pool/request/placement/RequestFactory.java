package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Request;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Wraps commands in requests with unique IDs. An ID consists of 64 random bits, drawn once per process, and a counter.
 * Two processes share IDs only if they draw the same bits (2⁻⁶⁴), and an ID needs no randomness of its own.
 * Thread-safe.
 */
public final class RequestFactory {
    private final long process;
    private final AtomicLong next;
    private final LongSupplier epochMillis;

    /**
     * Draws the random bits of this process.
     *
     * @param random should be a strong source
     * @param epochMillis the current time
     */
    public RequestFactory(RandomGenerator random, LongSupplier epochMillis) {
        process = random.nextLong();
        next = new AtomicLong(random.nextLong());
        this.epochMillis = epochMillis;
    }

    /** A new request; {@code attemptOrNull} and {@code baseIndex} as in {@link Request}. */
    Request of(Command command, Attempt attemptOrNull, long baseIndex) {
        UUID id = new UUID(process, next.getAndIncrement());
        return new Request(id, baseIndex, epochMillis.getAsLong(), attemptOrNull, command);
    }
}
