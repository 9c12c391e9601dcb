package dev.tepui.e2e.scenario;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Reuses an expensive fixture, such as a cluster, across the tests of a run. A test has exclusive use of its fixture,
 * so the pool grows to the number of tests that run at the same time. Thread-safe.
 */
final class FixturePool<T extends AutoCloseable> {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(FixturePool.class);

    private final Supplier<T> factory;
    private final Deque<T> idle = new ConcurrentLinkedDeque<>();

    FixturePool(Supplier<T> factory) {
        this.factory = factory;
    }

    /**
     * Returns a fixture that belongs to the test until the test ends. If the test does not succeed, the fixture is
     * closed, because its state is unknown. Otherwise the next test gets it, and the end of the run closes it.
     */
    T lease(ExtensionContext test) {
        test.getRoot().getStore(NAMESPACE).computeIfAbsent(this, pool -> (AutoCloseable) this::closeIdle);
        T fixture = take();
        AutoCloseable release =
                () -> release(fixture, test.getExecutionException().isEmpty());
        test.getStore(NAMESPACE).put(new Object(), release);
        return fixture;
    }

    T take() {
        T reused = idle.poll();
        return reused == null ? factory.get() : reused;
    }

    void release(T fixture, boolean testPassed) throws Exception {
        if (testPassed) {
            idle.push(fixture);
        } else {
            fixture.close();
        }
    }

    private void closeIdle() throws Exception {
        for (T fixture = idle.poll(); fixture != null; fixture = idle.poll()) {
            fixture.close();
        }
    }
}
