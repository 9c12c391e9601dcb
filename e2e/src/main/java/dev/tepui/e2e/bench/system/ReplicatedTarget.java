package dev.tepui.e2e.bench.system;

import java.util.function.IntConsumer;

/**
 * A target whose members can be restarted.
 *
 * @param target the target; its resource usage cannot be read after a restart
 * @param restart stops the member with the given index gracefully, starts it on its data and waits until it is ready;
 *     null if the members are never restarted
 */
public record ReplicatedTarget(Target target, IntConsumer restart) implements AutoCloseable {
    @Override
    public void close() {
        target.close();
    }
}
