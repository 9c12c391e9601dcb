package dev.tepui.storage.api.http;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;

/** Holds the body of one response at a time, as it is sent. Not thread-safe. */
final class ResponseBuffer implements AutoCloseable {
    /** Ends the writing of a response that would occupy an event loop for too long. */
    static final class TooLongException extends RuntimeException {
        private TooLongException() {
            super(null, null, false, false);
        }
    }

    private final boolean isOfLoop;
    private final JsonText output = JsonText.reusable(this::grow);
    private final Compression compression = new Compression();
    private ContentCoding coding = ContentCoding.IDENTITY;

    /** The memory of the request whose response is being written, otherwise null. */
    private RequestMemory charged;

    private long chargedBytes;

    ResponseBuffer(boolean isOfLoop) {
        this.isOfLoop = isOfLoop;
    }

    /**
     * Replaces the body with a response. The JSON of tiny elements is many times as large as the stored items, so the
     * body is charged to the request while it grows.
     *
     * @throws ApiError a throttling error if there is no memory for the response
     * @throws TooLongException if the buffer of an event loop would exceed the size that it keeps
     */
    void write(Operation.ResponseBody response, RequestMemory memory) {
        clear();
        charged = memory;
        try {
            response.write(output);
        } finally {
            charged = null;
        }
    }

    /** Replaces the body with a short response, which cannot fail for lack of memory. */
    void writeShort(Operation.ResponseBody response) {
        write(response, null);
    }

    private void grow(int bytes) {
        if (charged != null && bytes > JsonText.KEPT_MAX_BYTES) {
            chargedBytes += charged.takeForResponse(bytes);
            if (isOfLoop) {
                throw new TooLongException();
            }
        }
    }

    /** Compresses the body if the client accepts that and it is worthwhile. */
    void compress(ContentCoding.Preference accepted) {
        if (accepted.coding() != ContentCoding.IDENTITY
                && (output.length() >= Compression.WORTHWHILE_MIN_BYTES || accepted.identityRejected())) {
            coding = accepted.coding();
            compression.compress(coding, output.array(), output.length());
        }
    }

    ContentCoding coding() {
        return coding;
    }

    /** Returns the array whose first {@link #length} bytes are the body. */
    byte[] array() {
        return coding == ContentCoding.IDENTITY ? output.array() : compression.array();
    }

    int length() {
        return coding == ContentCoding.IDENTITY ? output.length() : compression.length();
    }

    /** Returns the part of the uncompressed body that has not been charged to its request. */
    long unchargedBytes() {
        return Math.max(0, output.length() - chargedBytes);
    }

    /** The compressor, which also decompresses requests between two responses. */
    Compression compression() {
        return compression;
    }

    /** Discards the body. A large array is not reused, so a connection may continue to send it. */
    void clear() {
        output.clear();
        coding = ContentCoding.IDENTITY;
        chargedBytes = 0;
    }

    @Override
    public void close() {
        compression.close();
    }
}
