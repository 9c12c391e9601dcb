package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.item.AttributeValue;
import java.io.IOException;
import java.util.Map;

/** Streams the items of an import file in bounded memory. Not thread-safe. */
public interface ItemReader {
    /** Error messages quote at most this much of a name or value. */
    int EXCERPT_MAX_LENGTH = 200;

    /**
     * An item or a parse error. Exactly one component is null.
     *
     * @param attributes the item's attributes, not yet validated against a table
     * @param problem the human-readable reason why the item was rejected
     */
    record Entry(Map<String, AttributeValue> attributes, String problem) {
        static Entry item(Map<String, AttributeValue> attributes) {
            return new Entry(attributes, null);
        }

        static Entry rejected(String problem) {
            return new Entry(null, problem);
        }
    }

    /** A name or value for an error message, truncated if it is long. */
    static String excerpt(String text) {
        return text.length() <= EXCERPT_MAX_LENGTH ? text : text.substring(0, EXCERPT_MAX_LENGTH) + "...";
    }

    /**
     * Returns the next entry, or null at the end.
     *
     * @throws IOException if the rest of the file is unreadable; the message is meant for users
     */
    Entry next() throws IOException;
}
