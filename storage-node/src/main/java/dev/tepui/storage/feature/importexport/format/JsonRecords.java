package dev.tepui.storage.feature.importexport.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.ParsedMemory;
import dev.tepui.storage.wire.json.RequestParsers;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import dev.tepui.storage.wire.shape.Validation;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads the records of a bulk put from a sequence of JSON objects, whatever its line breaks. It finds the end of each
 * object, and then parses that as PutItem parses a request.
 */
final class JsonRecords implements BulkRecordReader {
    private static final int PARSED_MAX_BYTES = 32 << 20;

    /** The limit of a request. As JSON, an item of tiny elements is many times as large as its 400 KB. */
    private static final int RECORD_MAX_BYTES = 16 << 20;

    private static final int BUFFER_BYTES = 64 * 1024;
    private static final String MALFORMED = "The record is not valid JSON in UTF-8";

    /** PutItem's messages for values that a bulk put cannot read at all: an unknown type, and a malformed number. */
    private static final List<String> UNREADABLE_VALUES =
            List.of("Supplied AttributeValue is empty", "cannot be converted");

    private final InputStream in;
    private final Shape shape;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int end;

    private byte[] object = new byte[BUFFER_BYTES];

    /** The length of the current object, which is buffered only if that does not exceed the limit. */
    private long length;

    /** The number of members of the current object. */
    private int members;

    private int depth;
    private boolean inText;
    private boolean escaped;

    JsonRecords(InputStream in, ApiModel model) {
        this.in = in;
        Shape members = model.input("DescribeLimits");
        for (String member : BulkRecord.MEMBERS) {
            members = members.with(model.input("PutItem").require(member));
        }
        this.shape = members;
    }

    @Override
    public BulkRecord next() throws IOException {
        if (!trySkipToObject()) {
            return null;
        }
        length = 0;
        members = 0;
        do {
            if (position == end && !tryFill()) {
                throw new IOException(MALFORMED + ": the object ends inside it");
            }
            int from = position;
            scan();
            append(from, position - from);
        } while (depth > 0);
        return length > RECORD_MAX_BYTES ? BulkRecord.rejected(ItemSize.TOO_LARGE) : read();
    }

    private boolean trySkipToObject() throws IOException {
        while (position < end || tryFill()) {
            byte next = buffer[position];
            if (next == '{') {
                return true;
            }
            if (next != '\n' && next != ' ' && next != '\r' && next != '\t') {
                throw new IOException("The record is not a JSON object. " + BulkRecord.EXPECTED);
            }
            position++;
        }
        return false;
    }

    /** Advances to the end of the object or of the buffer. */
    private void scan() {
        int at = position;
        do {
            byte next = buffer[at++];
            if (escaped) {
                escaped = false;
            } else if (next == '"') {
                inText = !inText;
            } else if (inText) {
                escaped = next == '\\';
                while (!escaped && at < end && buffer[at] != '"' && buffer[at] != '\\') {
                    at++;
                }
            } else if (next == '{' || next == '}') {
                depth += next == '{' ? 1 : -1;
            } else if (next == ':' && depth == 1) {
                members++;
            }
        } while (depth > 0 && at < end);
        position = at;
    }

    private void append(int from, int count) {
        if (length + count <= RECORD_MAX_BYTES) {
            if (length + count > object.length) {
                object = Arrays.copyOf(object, 2 * object.length);
            }
            System.arraycopy(buffer, from, object, (int) length, count);
        }
        length += count;
    }

    private boolean tryFill() throws IOException {
        position = 0;
        end = Math.max(0, in.read(buffer, 0, buffer.length));
        return end > 0;
    }

    /** Each expression value may be as large as an item, so only their total bounds the memory of a record. */
    private static ParsedMemory recordBudget() {
        AtomicLong reserved = new AtomicLong();
        return new ParsedMemory(bytes -> {
            if (reserved.addAndGet(bytes) > PARSED_MAX_BYTES) {
                throw ApiError.validation(
                        "The record needs more than " + (PARSED_MAX_BYTES >> 20) + " MiB of memory when it is parsed");
            }
        });
    }

    private BulkRecord read() throws IOException {
        Structure read;
        try {
            read = RequestReader.read(shape, object, (int) length, recordBudget());
        } catch (ApiError e) {
            if (e.type() == ApiError.Type.VALIDATION) {
                return BulkRecord.rejected(e.getMessage());
            }
            throw new IOException(e.getMessage() == null ? MALFORMED : e.getMessage(), e);
        }
        if (!read.has(BulkRecord.ITEM)) {
            throw new IOException(BulkRecord.EXPECTED + ". Incremental exports are not valid input");
        }
        String condition = read.string(BulkRecord.CONDITION);
        // The parser ignores members that are null, unknown or repeated. Only the first kind is allowed.
        if (members > 1
                && members != BulkRecord.MEMBERS.stream().filter(read::has).count()) {
            checkMembers();
        }
        try {
            Map<String, AttributeValue> item = attributes(read, BulkRecord.ITEM);
            return condition == null
                    ? new BulkRecord(item, null, null, null, null)
                    : new BulkRecord(
                            item, condition, read.strings(BulkRecord.NAMES), attributes(read, BulkRecord.VALUES), null);
        } catch (ApiError e) {
            if (UNREADABLE_VALUES.stream().anyMatch(e.getMessage()::contains)) {
                throw new IOException(
                        JsonLineDiagnostics.find(object, (int) length).orElse(e.getMessage()), e);
            }
            return BulkRecord.rejected(Validation.detected(read, e).getMessage());
        }
    }

    private Map<String, AttributeValue> attributes(Structure read, String member) {
        return RequestReader.attributes(read, shape.require(member));
    }

    private void checkMembers() throws IOException {
        Set<String> seen = new HashSet<>();
        try (JsonParser parser = RequestParsers.open(object, (int) length)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                if (!BulkRecord.MEMBERS.contains(parser.currentName()) || !seen.add(parser.currentName())) {
                    throw new IOException(BulkRecord.unexpected(parser.currentName()));
                }
                parser.nextToken();
                parser.skipChildren();
            }
        }
    }
}
