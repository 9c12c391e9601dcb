package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.ParsedMemory;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Map;

/** Reads items from DynamoDB JSON. An item must not span lines. */
final class JsonItems implements ItemReader {
    private static final String EXPECTED = "a line must be {\"Item\": {…}}, with one item in DynamoDB JSON";

    /** The limit of a request. As JSON, an item of tiny elements is many times as large as its 400 KB. */
    private static final int LINE_MAX_BYTES = 16 << 20;

    private final InputStream in;
    private final Shape shape;
    private final Shape.Member item;

    private final byte[] buffer = new byte[64 * 1024];
    private int position;
    private int end;
    private byte[] object = new byte[4096];
    /** The length of the current object, which may exceed the part that was buffered. */
    private int length;

    JsonItems(InputStream in, Shape shape) {
        this.in = in;
        this.shape = shape;
        this.item = shape.require("Item");
    }

    @Override
    public Entry next() throws IOException {
        skipSpace();
        if (position == end) {
            return null;
        }
        length = 0;
        bufferObject();
        return length > LINE_MAX_BYTES ? Entry.rejected(ItemSize.TOO_LARGE) : read();
    }

    private void skipSpace() throws IOException {
        while (position < end || fill()) {
            byte next = buffer[position];
            if (next != '\n' && next != ' ' && next != '\r' && next != '\t') {
                return;
            }
            position++;
        }
    }

    /**
     * Buffers one object up to its closing brace, because some programs omit line breaks. Never reads past the end of
     * the line, so malformed input loses at most that line.
     */
    private void bufferObject() throws IOException {
        int depth = 0;
        boolean inText = false;
        boolean escaped = false;
        boolean isComplete = false;
        while (!isComplete && (position < end || fill())) {
            int at = position;
            for (; at < end && !isComplete; at++) {
                byte next = buffer[at];
                if (next == '\n') {
                    isComplete = true;
                } else if (escaped) {
                    escaped = false;
                } else if (next == '"') {
                    inText = !inText;
                } else if (inText) {
                    escaped = next == '\\';
                } else if (next == '{') {
                    depth++;
                } else if (next == '}') {
                    isComplete = --depth == 0;
                }
            }
            take(at - position - (buffer[at - 1] == '\n' ? 1 : 0));
            position = at;
        }
    }

    /** Appends bytes from the current position to the object. */
    private void take(int count) {
        int total = Math.min(length + count, LINE_MAX_BYTES + 1);
        if (total <= LINE_MAX_BYTES) {
            if (total > object.length) {
                object = Arrays.copyOf(object, Math.min(2 * total, LINE_MAX_BYTES));
            }
            System.arraycopy(buffer, position, object, length, count);
        }
        length = total;
    }

    private boolean fill() throws IOException {
        position = 0;
        end = Math.max(0, in.read(buffer, 0, buffer.length));
        return end > 0;
    }

    private Entry read() {
        try {
            Structure read = RequestReader.read(shape, object, length, ParsedMemory.unlimited());
            Map<String, AttributeValue> attributes = RequestReader.attributes(read, item);
            return attributes == null
                    ? rejected("There is no item: " + EXPECTED + ". Incremental exports cannot be imported")
                    : Entry.item(attributes);
        } catch (ApiError e) {
            return rejected(e.getMessage() == null ? "This is not a JSON object: " + EXPECTED : e.getMessage());
        }
    }

    /** Prefers an explanation that names the attribute to the API's message. */
    private Entry rejected(String message) {
        return Entry.rejected(
                message.equals(ItemSize.TOO_LARGE)
                        ? message
                        : JsonLineDiagnostics.find(object, length).orElse(message));
    }
}
