package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** Writes the lines of an export's data files, one per item. Not thread-safe. */
public interface ExportLines {
    /**
     * The net change of an item between two points in time.
     *
     * @param keys the key attributes
     * @param oldItem the item at the first point in time, in the value encoding; null if it did not exist or old images
     *     were not requested
     * @param newItem the item at the second point in time, in the value encoding; null if it did not exist
     * @param writtenAtMillis the time of its last change, in epoch milliseconds
     */
    record ChangedItem(Map<String, AttributeValue> keys, Bytes oldItem, Bytes newItem, long writtenAtMillis) {}

    /** Writes an item, in the value encoding. */
    void write(OutputStream out, Bytes item) throws IOException;

    /** Writes the net change of an item. */
    void write(OutputStream out, ChangedItem change) throws IOException;

    /** The export format. The constants have DynamoDB's names. */
    enum Format {
        /** Items as in API requests and responses. */
        DYNAMODB_JSON("json"),
        /** Amazon Ion as text. */
        ION("ion");

        private final String extension;

        Format(String extension) {
            this.extension = extension;
        }

        /** Returns the file extension, without the dot. */
        public String extension() {
            return extension;
        }

        /** Creates a writer for this format. */
        public ExportLines lines() {
            return this == ION ? new IonLines() : new JsonLines();
        }
    }
}
