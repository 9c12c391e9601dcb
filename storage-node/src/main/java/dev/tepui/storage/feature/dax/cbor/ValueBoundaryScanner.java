package dev.tepui.storage.feature.dax.cbor;

/**
 * Finds the ends of CBOR values incrementally as bytes arrive, because DAX requests have no length prefix. Buffers
 * nothing. A value that it accepts may still be invalid, which {@link CborReader} detects. Not thread-safe.
 */
public final class ValueBoundaryScanner {
    /** Batches nest deepest, with four levels, because items and expressions are byte strings. */
    private static final int LEVELS_MAX = 16;

    /** The element count for an indefinite length. */
    private static final long OPEN = -1;

    private static final int BYTES = 2;
    private static final int TEXT = 3;
    private static final int MAP = 5;
    private static final int TAG = 6;
    private static final int SIMPLE = 7;
    private static final int INFO_OPEN = 31;

    /** The number of remaining elements of each open array and map. */
    private final long[] left = new long[LEVELS_MAX];

    private int levels;
    private int type;
    private long argument;
    private int argumentBytesLeft;
    private long contentBytesLeft;

    /**
     * Continues scanning the current value, or starts the next one if it has ended.
     *
     * @return the position after the value's end, or −1 if it continues beyond {@code to}
     * @throws CborException if the bytes are invalid CBOR, or a value that the protocol does not use
     */
    public int find(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to) {
            boolean complete;
            if (contentBytesLeft > 0) {
                int count = (int) Math.min(contentBytesLeft, to - at);
                contentBytesLeft -= count;
                at += count;
                complete = contentBytesLeft == 0 && elementEnds();
            } else if (argumentBytesLeft > 0) {
                argument = argument << 8 | bytes[at++] & 0xFF;
                complete = --argumentBytesLeft == 0 && headEnds();
            } else {
                complete = begin(bytes[at++] & 0xFF);
            }
            if (complete) {
                return at;
            }
        }
        return -1;
    }

    /** The value that has just ended, if it is an integer of up to 63 bits; otherwise undefined. */
    public long number() {
        return type == 1 ? ~argument : argument;
    }

    /** Processes the first byte of a value. */
    private boolean begin(int head) {
        type = head >> 5;
        int info = head & 31;
        if (info == INFO_OPEN) {
            return beginOpen();
        }
        if (info > 27) {
            throw new CborException("a value has an invalid initial byte");
        }
        argument = info < 24 ? info : 0;
        argumentBytesLeft = info < 24 ? 0 : 1 << info - 24;
        return argumentBytesLeft == 0 && headEnds();
    }

    private boolean beginOpen() {
        if (type == SIMPLE) {
            if (levels == 0 || left[levels - 1] != OPEN) {
                throw new CborException("a break code is outside an indefinite-length value");
            }
            levels--;
            return elementEnds();
        }
        if (type < BYTES || type == TAG) {
            throw new CborException("a value has an invalid initial byte");
        }
        return enter(OPEN);
    }

    /** Called once the value's length or element count is known. */
    private boolean headEnds() {
        if (type < BYTES || type == SIMPLE) {
            return elementEnds();
        }
        if (type == TAG) {
            return false;
        }
        if (argument < 0 || argument > Integer.MAX_VALUE) {
            throw new CborException("a value is too long");
        }
        if (argument == 0) {
            return elementEnds();
        }
        if (type == BYTES || type == TEXT) {
            contentBytesLeft = argument;
            return false;
        }
        return enter(type == MAP ? 2 * argument : argument);
    }

    private boolean enter(long elements) {
        if (levels == LEVELS_MAX) {
            throw new CborException("values are nested more than " + LEVELS_MAX + " levels deep");
        }
        left[levels++] = elements;
        return false;
    }

    /** Ends an element, and returns whether the top-level value has ended too. */
    private boolean elementEnds() {
        while (levels > 0 && left[levels - 1] != OPEN && --left[levels - 1] == 0) {
            levels--;
        }
        return levels == 0;
    }
}
