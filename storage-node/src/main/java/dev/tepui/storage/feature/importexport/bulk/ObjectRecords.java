package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.feature.importexport.format.BulkRecord;
import dev.tepui.storage.feature.importexport.format.BulkRecordReader;
import dev.tepui.storage.feature.importexport.format.Compression;
import dev.tepui.storage.wire.shape.ApiModel;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The records of one input object. Distinguishes a decompression error from malformed records. Not thread-safe. */
final class ObjectRecords implements AutoCloseable {
    private final BulkPutRequest.Input input;
    private final ApiModel model;
    private final InputStream stored;
    private InputStream content;

    /** Null until the first record is requested, because opening it can fail like reading. */
    private BulkRecordReader reader;

    private long storedBytes;
    private boolean isCorrupt;

    /** Takes ownership of {@code file}. */
    ObjectRecords(BulkPutRequest.Input input, ApiModel model, InputStream file) {
        this.input = input;
        this.model = model;
        this.stored = new ObservedStream(file, true);
        this.content = stored;
    }

    /** See {@link BulkRecordReader#next}. */
    BulkRecord next() throws IOException {
        if (reader == null) {
            isCorrupt = true;
            content = new ObservedStream(input.compression().open(stored), false);
            isCorrupt = false;
            reader = input.format().equals("ION")
                    ? BulkRecordReader.ofIon(content)
                    : BulkRecordReader.ofJson(content, model);
        }
        return reader.next();
    }

    /** The number of bytes that have been read from the bucket. */
    long storedBytes() {
        return storedBytes;
    }

    /** Whether the failure of {@link #next} was one of decompression. */
    boolean failedToDecompress() {
        return isCorrupt && input.compression() != Compression.NONE;
    }

    @Override
    public void close() throws IOException {
        content.close();
    }

    private final class ObservedStream extends FilterInputStream {
        private final boolean isStored;

        ObservedStream(InputStream in, boolean isStored) {
            super(in);
            this.isStored = isStored;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                int count = in.read(target, offset, length);
                storedBytes += isStored ? Math.max(0, count) : 0;
                return count;
            } catch (IOException failure) {
                isCorrupt = true;
                throw failure;
            }
        }
    }
}
