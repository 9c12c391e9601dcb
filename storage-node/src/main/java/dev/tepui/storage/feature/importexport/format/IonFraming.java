package dev.tepui.storage.feature.importexport.format;

/**
 * Follows the lengths of the top-level values in binary Ion 1.0, because the library takes the end of the input inside
 * a list or a symbol table for the regular end. Not thread-safe.
 */
final class IonFraming {
    static final int VERSION_MARKER = 0xE0;

    private static final int VERSION_BYTES = 3;
    private static final int BOOLEAN = 1;
    private static final int SORTED_STRUCT = 0xD1;
    private static final int LENGTH_FOLLOWS = 14;
    private static final int NULL = 15;

    private boolean isInLength;
    private boolean hasEnded;

    /** The bytes that the current value lacks, or the start of its length. */
    private long missing;

    /** Consumes the next bytes of the file. A negative count is its end. */
    void accept(byte[] bytes, int offset, int count) {
        hasEnded |= count < 0;
        int position = offset;
        while (position < offset + count) {
            if (isInLength) {
                int next = bytes[position++];
                missing = missing << 7 | next & 0x7F;
                isInLength = next >= 0;
            } else if (missing > 0) {
                int skipped = (int) Math.min(missing, offset + count - position);
                position += skipped;
                missing -= skipped;
            } else {
                beginValue(bytes[position++] & 0xFF);
            }
        }
    }

    private void beginValue(int descriptor) {
        int length = descriptor & 0x0F;
        isInLength = length == LENGTH_FOLLOWS || descriptor == SORTED_STRUCT;
        if (descriptor == VERSION_MARKER) {
            missing = VERSION_BYTES;
        } else {
            missing = isInLength || length == NULL || descriptor >> 4 == BOOLEAN ? 0 : length;
        }
    }

    boolean isTruncated() {
        return hasEnded && (isInLength || missing > 0);
    }
}
