package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FixturePoolTest {
    private final FixturePool<Fixture> pool = new FixturePool<>(Fixture::new);

    private static final class Fixture implements AutoCloseable {
        private boolean closed;

        @Override
        public void close() {
            closed = true;
        }
    }

    @Test
    void shouldReuseTheFixtureOfATestThatPassed() throws Exception {
        Fixture first = pool.take();

        pool.release(first, true);

        assertThat(first.closed).isFalse();
        assertThat(pool.take()).isSameAs(first);
        assertThat(pool.take()).isNotSameAs(first);
    }

    @Test
    void shouldCloseAndReplaceTheFixtureOfATestThatFailed() throws Exception {
        Fixture first = pool.take();

        pool.release(first, false);

        assertThat(first.closed).isTrue();
        assertThat(pool.take()).isNotSameAs(first);
    }
}
