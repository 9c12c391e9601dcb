package dev.tepui.storage.simulation.kernel;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Lets faults happen at the steps of rare operations, which a random time would almost never hit. A step is a kind of
 * command, log message or request. The more often one has been taken, the less likely it is to release a fault.
 */
public final class FaultPoints {
    private final EventLoop loop;
    private final Map<String, Integer> counts = new HashMap<>();
    private final Deque<CompletableFuture<SimulatedProcess>> waiting = new ArrayDeque<>();

    private CompletableFuture<Void> nextStep = new CompletableFuture<>();

    FaultPoints(EventLoop loop) {
        this.loop = loop;
    }

    /** Records that the running process takes a step. */
    public void pass(String step) {
        int count = counts.merge(step, 1, Integer::sum);
        waiting.removeIf(CompletableFuture::isDone);
        double rarity = 0.7 / count / Math.sqrt(count);
        if (loop.chance(rarity / 2)) {
            CompletableFuture<Void> taken = nextStep;
            nextStep = new CompletableFuture<>();
            taken.complete(null);
        }
        if (!waiting.isEmpty() && loop.chance(rarity)) {
            loop.note("releases a fault at: " + step);
            waiting.remove().complete(loop.current());
        }
    }

    /** Blocks until a process takes a rare step, and returns it. Returns null if none does so in time. */
    public SimulatedProcess await(long millis) {
        CompletableFuture<SimulatedProcess> process = new CompletableFuture<>();
        waiting.add(process);
        loop.main().schedule(() -> process.complete(null), millis);
        return process.join();
    }

    /** Blocks until a process takes a rare step or the time has passed, without taking that step from a fault. */
    public void observe(long millis) {
        nextStep.acceptEither(loop.main().after(millis), ended -> {}).join();
    }
}
