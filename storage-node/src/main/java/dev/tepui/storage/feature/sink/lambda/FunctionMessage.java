package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.pool.member.message.MessageKind;
import java.util.List;

/**
 * The messages between a member that has batches for a function ({@link InvocationQueues}) and a member to which
 * instances of that function are connected ({@link FunctionInstances}). A function is identified by the name of the
 * Secret with its token. The messages are sent only for function sinks, which need pool version 12. Immutable.
 */
sealed interface FunctionMessage {
    /** Returns the message, starting with its kind. */
    byte[] encode();

    /** Decodes a message; throws a {@link RuntimeException} if it is malformed. */
    static FunctionMessage decode(byte[] message) {
        BinaryReader in = new BinaryReader(message, 1);
        FunctionMessage decoded = switch (MessageKind.of(message)) {
            case FUNCTION_PRESENCE -> new Presence(in.getString(), in.getList(BinaryReader::getString));
            case FUNCTION_WAKE -> new Wake(in.getString(), in.getString());
            case FUNCTION_CLAIM -> new Claim(in.getString());
            case FUNCTION_RESULT -> new Result(in.getString(), in.getCode(Result.Kind.CODES), in.getBytes());
            default -> throw new IllegalArgumentException("not a function message: " + message[0]);
        };
        in.expectEnd();
        return decoded;
    }

    private static BinaryWriter begin(MessageKind kind, int payloadBytes) {
        return new BinaryWriter(128 + payloadBytes).putByte(kind.code());
    }

    /** Reports that instances of these functions are connected to the member at {@code sender}. */
    record Presence(String sender, List<String> functions) implements FunctionMessage {
        @Override
        public byte[] encode() {
            BinaryWriter out = begin(MessageKind.FUNCTION_PRESENCE, 0).putString(sender);
            out.putStrings(functions);
            return out.toByteArray();
        }
    }

    /** Reports that the member at {@code sender} has a batch for the function. */
    record Wake(String sender, String function) implements FunctionMessage {
        @Override
        public byte[] encode() {
            return begin(MessageKind.FUNCTION_WAKE, 0)
                    .putString(sender)
                    .putString(function)
                    .toByteArray();
        }
    }

    /** Requests the oldest batch for an idle instance. The response is a {@link Claimed}, or empty if there is none. */
    record Claim(String function) implements FunctionMessage {
        @Override
        public byte[] encode() {
            return begin(MessageKind.FUNCTION_CLAIM, 0).putString(function).toByteArray();
        }
    }

    /**
     * An invocation whose timeout has started.
     *
     * @param hasMore whether further batches are waiting
     */
    record Claimed(String requestId, String functionArn, long timeoutMillis, byte[] event, boolean hasMore) {
        byte[] encode() {
            return new BinaryWriter(256 + event.length)
                    .putString(requestId)
                    .putString(functionArn)
                    .putVarint(timeoutMillis)
                    .putBytes(event)
                    .putBoolean(hasMore)
                    .toByteArray();
        }

        static Claimed decode(byte[] response) {
            BinaryReader in = new BinaryReader(response);
            Claimed claimed =
                    new Claimed(in.getString(), in.getString(), in.getVarint(), in.getBytes(), in.getBoolean());
            in.expectEnd();
            return claimed;
        }
    }

    /** Reports how an invocation ended. {@code body} is empty unless the handler returned. */
    record Result(String requestId, Kind kind, byte[] body) implements FunctionMessage {
        /** How an invocation ended. */
        enum Kind {
            /** The handler returned. */
            RETURNED(1),
            /** The handler threw an error. */
            THREW(2),
            /** The instance's process ended during the invocation. */
            EXITED(3),
            /** No instance received the event. */
            NOT_STARTED(4);

            private static final CodeTable<Kind> CODES = CodeTable.of(Kind.class, kind -> kind.code);

            private final int code;

            Kind(int code) {
                this.code = code;
            }
        }

        Result(String requestId, Kind kind) {
            this(requestId, kind, new byte[0]);
        }

        @Override
        public byte[] encode() {
            return begin(MessageKind.FUNCTION_RESULT, body.length)
                    .putString(requestId)
                    .putCode(Kind.CODES, kind)
                    .putBytes(body)
                    .toByteArray();
        }
    }
}
