package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.ValueBoundaryScanner;
import dev.tepui.storage.wire.error.ApiError;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.LongToIntFunction;
import java.util.function.Supplier;

/**
 * Splits a DAX client's byte stream into the handshake and requests. Messages have no length prefix, so their ends are
 * found by scanning their content. Not thread-safe.
 */
final class DaxRequestDecoder {
    /**
     * A complete handshake or request.
     *
     * @param method the method number, or {@link #HANDSHAKE}
     * @param bytes the encoded values; null if the message is rejected
     * @param memory the account that the bytes are charged to
     * @param rejection null unless the message is rejected
     */
    record Message(long method, byte[] bytes, RequestMemory memory, ApiError rejection) {}

    /** A pseudo method number for the handshake. */
    static final long HANDSHAKE = 0;

    private static final int HANDSHAKE_VALUES = 5;

    /** The first byte of every handshake: the CBOR head of a seven-character string. */
    private static final byte HANDSHAKE_HEAD = 0x67;

    /** A request starts with this number, followed by its method number. */
    private static final long REQUEST = 1;

    private static final int REQUEST_HEAD_VALUES = 2;

    /** The size limit for unauthenticated clients. Large enough to authenticate with a token. */
    static final int UNAUTHENTICATED_MAX_BYTES = 64 * 1024;

    /** A rejected request is read to its end so that the next one can be served, but only up to this limit. */
    private static final int READ_MAX_BYTES = 2 * ApiServerConfig.REQUEST_MAX_BYTES;

    /** The error message for an oversized request. */
    static final String TOO_LARGE = "The request is larger than 16 MB";

    private static final byte[] NOTHING = {};

    private final LongToIntFunction arguments;
    private final Supplier<RequestMemory> memories;
    private final BooleanSupplier fromForeignPeer;
    private final ValueBoundaryScanner end = new ValueBoundaryScanner();
    private boolean handshakeDone;

    private byte[] piece = NOTHING;

    /** The offset of the current message's part in the current chunk. */
    private int from;

    private int inspected;

    private long method = HANDSHAKE;
    private int values;
    private int wantedValues = HANDSHAKE_VALUES;
    private long length;
    private ByteArrayOutputStream earlier;
    private RequestMemory memory;
    private ApiError rejection;

    /**
     * @param arguments returns the number of values that follow a method number; throws {@code CborException} for an
     *     unknown method
     * @param memories supplies the memory account of each new message
     * @param fromForeignPeer whether the client is denied regardless of its request
     */
    DaxRequestDecoder(LongToIntFunction arguments, Supplier<RequestMemory> memories, BooleanSupplier fromForeignPeer) {
        this.fromForeignPeer = fromForeignPeer;
        this.arguments = arguments;
        this.memories = memories;
    }

    /** Adds input. Call only after {@link #next} has returned null. */
    void add(byte[] next) {
        piece = next;
        from = 0;
        inspected = 0;
    }

    /** The account of the message that has been received in part; null if there is none. */
    RequestMemory partialMessage() {
        return memory;
    }

    /**
     * The next message; null if more input is needed.
     *
     * @throws CborException if the input is another protocol, in which case no later input can be decoded
     */
    Message next() {
        if (!handshakeDone && length == 0 && piece.length > 0 && piece[0] != HANDSHAKE_HEAD) {
            throw new CborException("a connection must begin with a handshake");
        }
        while (inspected < piece.length) {
            int after = end.find(piece, inspected, piece.length);
            inspected = after < 0 ? piece.length : after;
            if (after >= 0 && valueEnds()) {
                return take();
            }
        }
        bufferPartialMessage();
        add(NOTHING);
        return null;
    }

    /** Counts a completed value, and returns whether it ends the message. */
    private boolean valueEnds() {
        values++;
        if (handshakeDone && values == 1 && end.number() != REQUEST) {
            throw new CborException("a request must begin with " + REQUEST);
        }
        if (handshakeDone && values == REQUEST_HEAD_VALUES) {
            method = end.number();
            wantedValues = REQUEST_HEAD_VALUES + arguments.applyAsInt(method);
        }
        return values == wantedValues;
    }

    private Message take() {
        count();
        Message message = new Message(method, rejection == null ? bytes() : null, memory, rejection);
        from = inspected;
        handshakeDone = true;
        method = HANDSHAKE;
        values = 0;
        wantedValues = REQUEST_HEAD_VALUES;
        length = 0;
        earlier = null;
        memory = null;
        rejection = null;
        return message;
    }

    private byte[] bytes() {
        if (earlier != null) {
            earlier.write(piece, from, inspected - from);
            return earlier.toByteArray();
        }
        return from == 0 && inspected == piece.length ? piece : Arrays.copyOfRange(piece, from, inspected);
    }

    /** Buffers a partial message until the rest arrives. */
    private void bufferPartialMessage() {
        if (from == inspected) {
            return;
        }
        count();
        if (rejection == null) {
            if (earlier == null) {
                earlier = new ByteArrayOutputStream(2 * (inspected - from));
            }
            earlier.write(piece, from, inspected - from);
        }
        from = inspected;
    }

    /** Accounts for the scanned bytes of the message. Once they exceed a limit, nothing more is buffered. */
    private void count() {
        int more = inspected - from;
        length += more;
        if (length > READ_MAX_BYTES) {
            throw new CborException("the request is too long");
        }
        if (memory == null) {
            memory = memories.get();
        }
        if (rejection == null) {
            try {
                boolean hasGrown = length > UNAUTHENTICATED_MAX_BYTES && length - more <= UNAUTHENTICATED_MAX_BYTES;
                if (length > ApiServerConfig.REQUEST_MAX_BYTES || hasGrown && fromForeignPeer.getAsBoolean()) {
                    throw ApiError.validation(TOO_LARGE);
                }
                memory.take(more);
            } catch (ApiError rejected) {
                rejection = rejected;
                forget();
            }
        }
    }

    /** Discards the partial message and releases its memory. */
    void forget() {
        earlier = null;
        if (memory != null) {
            memory.release();
        }
    }
}
