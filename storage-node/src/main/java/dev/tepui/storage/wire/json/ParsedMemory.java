package dev.tepui.storage.wire.json;

import java.util.function.LongConsumer;

/**
 * Accounts for the heap of the objects that parsers create for one request. A few bytes of input can become an object
 * of a hundred bytes, so the size of the body is no measure of it. The content of strings and binaries is not counted
 * here: it is proportional to the body, which is accounted for when it is received.
 *
 * <p>The peak is reserved in steps, so a small request reserves nothing. One thread at a time.
 */
public final class ParsedMemory {
    private static final long STEP_BYTES = 16 * 1024;

    private final LongConsumer reserve;
    private long usedBytes;
    private long reservedBytes = STEP_BYTES;

    /** {@code reserve} receives a number of additional bytes, and throws if they are not available. */
    public ParsedMemory(LongConsumer reserve) {
        this.reserve = reserve;
    }

    /** For callers that bound their memory in another way. */
    public static ParsedMemory unlimited() {
        return new ParsedMemory(bytes -> {});
    }

    /** Counts new objects, and throws if there is no memory for them. */
    public void add(long bytes) {
        usedBytes += bytes;
        if (usedBytes > reservedBytes) {
            long more = usedBytes - reservedBytes + STEP_BYTES;
            reserve.accept(more);
            reservedBytes += more;
        }
    }

    /** Stops counting objects that have become garbage. Their reservation is kept for later objects. */
    public void release(long bytes) {
        usedBytes -= bytes;
    }

    /** The bytes that have been added and not released. */
    public long usedBytes() {
        return usedBytes;
    }
}
