package dev.tepui.storage.feature.importexport.format;

import com.amazon.ion.IonBufferConfiguration;
import com.amazon.ion.IonException;
import com.amazon.ion.IonReader;
import com.amazon.ion.IonType;
import com.amazon.ion.system.IonReaderBuilder;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Iterator;

/**
 * Advances an Ion reader through untrusted input in bounded memory. The library buffers each scalar, annotation list
 * and symbol table in full, so this class limits the input between two values and the size of a file's symbols. Not
 * thread-safe.
 */
final class IonInput {
    /** Large enough for the longest string of an item with a six-character escape sequence for each byte. */
    private static final int TEXT_STEP_MAX_BYTES = 2560 * 1024;

    private static final int BINARY_STEP_MAX_BYTES = 1024 * 1024;

    /** Several of the library's read-ahead buffers. Converting a number takes quadratic time in its length. */
    private static final int NUMBER_MAX_BYTES = 128 * 1024;

    private static final long SYMBOLS_MAX_BYTES = 16 << 20;
    private static final int SYMBOL_OVERHEAD_BYTES = 64;

    /** Measuring the symbols takes linear time, so it is done after this much input. */
    private static final int SYMBOLS_CHECK_BYTES = 256 * 1024;

    private static final String TOO_LONG = "A value or symbol table is too long to be part of an item";

    private final IonReader reader;
    private final boolean isBinary;
    private final int stepMaxBytes;
    private final IonFraming framing = new IonFraming();
    private long stepBytes;
    private long uncheckedBytes;

    private IonInput(InputStream in) throws IOException {
        in.mark(1);
        isBinary = in.read() == IonFraming.VERSION_MARKER;
        stepMaxBytes = isBinary ? BINARY_STEP_MAX_BYTES : TEXT_STEP_MAX_BYTES;
        in.reset();
        IonBufferConfiguration buffers = IonBufferConfiguration.Builder.standard()
                .withMaximumBufferSize(BINARY_STEP_MAX_BYTES)
                .onOversizedValue(IonInput::rejectOversized)
                .onOversizedSymbolTable(IonInput::rejectOversized)
                .onData(bytes -> {})
                .build();
        reader = IonReaderBuilder.standard()
                .withGzipDecompressionEnabled(false)
                .withBufferConfiguration(buffers)
                .build(new CountingStream(in));
    }

    /** Reads the first bytes of {@code in}. */
    static IonInput open(InputStream in) throws IOException {
        return IonValues.mapErrors(() -> {
            try {
                return new IonInput(in.markSupported() ? in : new BufferedInputStream(in));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static void rejectOversized() {
        throw new IonException(new IOException(TOO_LONG));
    }

    /** The reader, for everything but {@link IonReader#next}. */
    IonReader reader() {
        return reader;
    }

    /** Calls {@link IonReader#next} and enforces the limits. */
    IonType next() {
        stepBytes = 0;
        IonType type = reader.next();
        if (type == null && framing.isTruncated()) {
            throw new IonException(new IOException("The file is truncated"));
        }
        if (uncheckedBytes > SYMBOLS_CHECK_BYTES && reader.getDepth() == 0) {
            uncheckedBytes = 0;
            checkSymbols();
        }
        return type;
    }

    /** Whether the current value is too long to be converted as a number. */
    boolean isTooLongForNumber() {
        return stepBytes > NUMBER_MAX_BYTES;
    }

    /** Skips everything up to the end of the container that was entered at {@code depth}. */
    void skipTo(int depth) {
        while (reader.getDepth() > depth) {
            IonType type = next();
            if (type == null) {
                reader.stepOut();
            } else if (IonType.isContainer(type) && !reader.isNullValue() && reader.getDepth() < Byte.MAX_VALUE) {
                // Skipped as a whole, a large container would exceed the limit of one step.
                reader.stepIn();
            }
        }
    }

    private void checkSymbols() {
        long bytes = 0;
        for (Iterator<String> names = reader.getSymbolTable().iterateDeclaredSymbolNames(); names.hasNext(); ) {
            String name = names.next();
            bytes += SYMBOL_OVERHEAD_BYTES + (name == null ? 0 : name.length());
        }
        if (bytes > SYMBOLS_MAX_BYTES) {
            throw new IonException(new IOException(
                    "The symbol table takes more than 16 MiB; split the file, or write it as Ion text"));
        }
    }

    private final class CountingStream extends FilterInputStream {
        CountingStream(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int read;
            try {
                // The library may ask for a whole buffer, which would hide how long the current value is.
                read = in.read(bytes, offset, Math.min(length, NUMBER_MAX_BYTES / 4));
            } catch (EOFException truncated) {
                // The library takes this exception for the regular end of the input.
                throw new IOException(truncated.getMessage(), truncated);
            }
            if (isBinary) {
                framing.accept(bytes, offset, read);
            }
            count(read);
            return read;
        }

        /** The library skips padding and unread values, whose bytes the framing needs too. */
        @Override
        public long skip(long bytes) throws IOException {
            byte[] skipped = new byte[Math.clamp(bytes, 0, NUMBER_MAX_BYTES / 4)];
            int read = in.readNBytes(skipped, 0, skipped.length);
            if (isBinary) {
                framing.accept(skipped, 0, read);
            }
            return read;
        }

        private void count(int read) throws IOException {
            stepBytes += read;
            uncheckedBytes += read;
            if (stepBytes > stepMaxBytes) {
                throw new IOException(TOO_LONG);
            }
        }
    }
}
