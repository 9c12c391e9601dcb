package dev.tepui.storage.pool.member.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class MessageDispatcherTest {
    private final MessageDispatcher messages = new MessageDispatcher();

    @Test
    void shouldPassEachMessageToTheHandlerOfItsKind() {
        messages.register(CompletableFuture::completedFuture, MessageKind.ADD, MessageKind.REMOVE);
        messages.registerWithoutBody(() -> CompletableFuture.completedFuture(new byte[] {7}), MessageKind.CLOCK);

        assertThat(messages.handle(new byte[] {18, 1}).toCompletableFuture().join())
                .containsExactly(18, 1);
        assertThat(messages.handle(new byte[] {17, 2}).toCompletableFuture().join())
                .containsExactly(17, 2);
        assertThat(messages.handle(new byte[] {32}).toCompletableFuture().join())
                .containsExactly(7);
    }

    @Test
    void shouldFailMessagesThatNoHandlerAccepts() {
        messages.registerWithoutBody(() -> CompletableFuture.completedFuture(new byte[0]), MessageKind.CLOCK);

        assertFails(new byte[0], "empty message");
        assertFails(new byte[] {-1, 0}, "unknown kind of message -1");
        assertFails(new byte[] {16}, "unknown kind of message 16");
        assertFails(new byte[] {32, 0}, "unknown kind of message 32");
    }

    @Test
    void shouldRejectASecondHandlerForAKind() {
        messages.register(CompletableFuture::completedFuture, MessageKind.WHO);

        assertThatIllegalStateException()
                .isThrownBy(() -> messages.register(CompletableFuture::completedFuture, MessageKind.WHO))
                .withMessageContaining("WHO");
    }

    private void assertFails(byte[] message, String reason) {
        assertThat(messages.handle(message))
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withMessageEndingWith(reason);
    }
}
