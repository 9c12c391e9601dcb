package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.simulation.kernel.EventLoop;
import java.util.function.Supplier;

/** Delays the blocking requests to an outside service, and makes some of them fail before or after their effect. */
public final class Disturbance {
    private static final int USUAL_MAX_MILLIS = 30;
    private static final int SLOW_MAX_MILLIS = 8_000;

    private final EventLoop loop;
    private final Supplier<RuntimeException> failure;
    private double slowShare;
    private double failingShare;

    Disturbance(EventLoop loop, Supplier<RuntimeException> failure) {
        this.loop = loop;
        this.failure = failure;
    }

    /** Sets the share of messages that take seconds. */
    public void delay(double share) {
        slowShare = share;
    }

    /** Sets the share of messages that are lost. */
    public void fail(double share) {
        failingShare = share;
    }

    <T> T call(Supplier<T> request) {
        travel();
        T response = request.get();
        travel();
        return response;
    }

    /** Lets a request or a response travel. */
    void travel() {
        loop.pause(loop.random().nextInt(loop.chance(slowShare) ? SLOW_MAX_MILLIS : USUAL_MAX_MILLIS));
        if (loop.chance(failingShare)) {
            throw failure.get();
        }
    }
}
