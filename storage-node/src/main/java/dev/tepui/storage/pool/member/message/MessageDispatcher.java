package dev.tepui.storage.pool.member.message;

import dev.tepui.storage.group.consensus.Messenger;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Passes each request from another member to the handler that is registered for its {@link MessageKind}. A request
 * without a handler fails at the sender. Thread-safe.
 */
public final class MessageDispatcher implements Messenger.Handler {
    private final Map<MessageKind, Messenger.Handler> handlers = new ConcurrentHashMap<>();

    /**
     * Registers the handler of some kinds. It receives the whole message, including the kind, and must not block.
     *
     * @throws IllegalStateException if one of the kinds already has a handler
     */
    public void register(Messenger.Handler handler, MessageKind... kinds) {
        for (MessageKind kind : kinds) {
            if (handlers.putIfAbsent(kind, handler) != null) {
                throw new IllegalStateException("messages of kind " + kind + " already have a handler");
            }
        }
    }

    /** Registers the handler of a kind that has no body. A message of that kind with a body fails. */
    public void registerWithoutBody(Supplier<CompletionStage<byte[]>> handler, MessageKind kind) {
        register(message -> message.length == 1 ? handler.get() : unknown(message), kind);
    }

    @Override
    public CompletionStage<byte[]> handle(byte[] message) {
        Messenger.Handler handler;
        try {
            handler = handlers.get(MessageKind.of(message));
        } catch (IllegalArgumentException unknownKind) {
            return CompletableFuture.failedFuture(unknownKind);
        }
        return handler == null ? unknown(message) : handler.handle(message);
    }

    private static CompletionStage<byte[]> unknown(byte[] message) {
        return CompletableFuture.failedFuture(new IllegalArgumentException("unknown kind of message " + message[0]));
    }
}
