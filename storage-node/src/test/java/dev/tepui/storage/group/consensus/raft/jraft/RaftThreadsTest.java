package dev.tepui.storage.group.consensus.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.IntegrationTest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@IntegrationTest
class RaftThreadsTest {
    /** Simulates a container at its thread limit. */
    @Test
    void shouldRetryWhenNoThreadCanBeCreated() throws Exception {
        AtomicInteger rejections = new AtomicInteger(2);
        Executor limited = task -> {
            if (rejections.getAndDecrement() > 0) {
                throw new OutOfMemoryError("unable to create native thread (provoked by a test)");
            }
            Thread.ofPlatform().start(task);
        };

        CompletableFuture.runAsync(() -> {}, task -> RaftThreads.startOn(limited, task))
                .get();

        assertThat(rejections).hasValue(-1);
    }
}
