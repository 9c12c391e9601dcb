package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.wire.shape.ApiModel;
import java.io.IOException;
import java.io.InputStream;

/** Streams the records of a bulk put's input object in bounded memory. Not thread-safe. */
public interface BulkRecordReader {
    /**
     * Returns the next record, or null at the end.
     *
     * @throws IOException if the rest of the object is unreadable; the message is meant for users
     */
    BulkRecord next() throws IOException;

    /**
     * Reads records in DynamoDB JSON. The caller closes the stream.
     *
     * @param model must have been loaded with all operations of this version
     */
    static BulkRecordReader ofJson(InputStream in, ApiModel model) throws IOException {
        return new JsonRecords(Utf8.of(in), model);
    }

    /** Reads records in Amazon Ion. The caller closes the stream. */
    static BulkRecordReader ofIon(InputStream in) throws IOException {
        return new IonRecords(IonInput.open(Utf8.of(in)));
    }
}
