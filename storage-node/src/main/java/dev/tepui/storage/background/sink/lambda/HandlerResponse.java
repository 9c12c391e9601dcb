package dev.tepui.storage.background.sink.lambda;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.wire.json.SequenceNumber;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a handler's response means for its batch. Immutable and pure. Source of the rules: "Configuring partial batch
 * response with DynamoDB and Lambda" in the Lambda Developer Guide.
 */
public sealed interface HandlerResponse {
    /** The size limit of a response. It is enough to report each of 10,000 records as failed. */
    int BODY_MAX_BYTES = 1024 * 1024;

    /** The handler processed all records. */
    record Succeeded() implements HandlerResponse {}

    /**
     * The handler reported failed records.
     *
     * @param firstFailed the index of the first failed record; the records before it were processed. May be 0
     */
    record PartlyFailed(int firstFailed) implements HandlerResponse {}

    /**
     * The whole batch failed.
     *
     * @param reason contains no data from the handler, so it may appear in status and logs
     */
    record Failed(String reason) implements HandlerResponse {}

    /**
     * Interprets what a handler returned through the Runtime API, which reports errors separately.
     *
     * @param sent the changes in the event, in order
     * @param reportsItemFailures whether ReportBatchItemFailures is enabled; otherwise the body is ignored
     */
    static HandlerResponse ofResult(byte[] body, List<Change> sent, boolean reportsItemFailures) {
        return reportsItemFailures ? new Reader(sent, true, false).read(body) : new Succeeded();
    }

    /**
     * As {@link #ofResult}, for the body of a 2xx response to an HTTP push. An object with {@code errorType} or {@code
     * errorMessage} is a failure, because that is how the Runtime Interface Emulator reports an exception.
     */
    static HandlerResponse ofHttpBody(byte[] body, List<Change> sent, boolean reportsItemFailures) {
        return new Reader(sent, reportsItemFailures, true).read(body);
    }

    /** Parses one response without building a tree, so a hostile body needs no additional memory. */
    final class Reader {
        private static final JsonFactory JSON = new JsonFactory();
        private static final Failed ERROR = new Failed("the function returned an error");
        private static final Failed NOT_JSON = new Failed("the function's response is not valid JSON");
        private static final Failed INVALID = new Failed("the function returned invalid batchItemFailures: each entry"
                + " needs an itemIdentifier with the SequenceNumber of a record in the batch");

        private final List<Change> sent;
        private final boolean readsItemFailures;
        private final boolean readsErrors;

        private Reader(List<Change> sent, boolean readsItemFailures, boolean readsErrors) {
            this.sent = sent;
            this.readsItemFailures = readsItemFailures;
            this.readsErrors = readsErrors;
        }

        private HandlerResponse read(byte[] body) {
            try (JsonParser in = JSON.createParser(body)) {
                return in.nextToken() == JsonToken.START_OBJECT ? readObject(in) : new Succeeded();
            } catch (IOException notJson) {
                return readsItemFailures ? NOT_JSON : new Succeeded();
            }
        }

        private HandlerResponse readObject(JsonParser in) throws IOException {
            HandlerResponse response = new Succeeded();
            for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
                if (in.nextToken() == JsonToken.VALUE_NULL) {
                    continue;
                }
                if (readsErrors && (name.equals("errorType") || name.equals("errorMessage"))) {
                    return ERROR;
                }
                if (readsItemFailures && name.equals("batchItemFailures")) {
                    response = readFailures(in);
                    if (response instanceof Failed) {
                        return response;
                    }
                }
                in.skipChildren();
            }
            return response;
        }

        private HandlerResponse readFailures(JsonParser in) throws IOException {
            if (in.currentToken() != JsonToken.START_ARRAY) {
                return INVALID;
            }
            Map<String, Integer> indexes = new HashMap<>();
            int first = sent.size();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                for (int i = indexes.size(); i < sent.size(); i++) {
                    indexes.putIfAbsent(SequenceNumber.of(sent.get(i).position()), i);
                }
                Integer index = indexes.get(readIdentifier(in));
                if (index == null) {
                    return INVALID;
                }
                first = Math.min(first, index);
            }
            return first == sent.size() ? new Succeeded() : new PartlyFailed(first);
        }

        /** Returns null if the entry has no identifier. */
        private static String readIdentifier(JsonParser in) throws IOException {
            if (in.currentToken() != JsonToken.START_OBJECT) {
                return null;
            }
            String identifier = null;
            for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
                if (in.nextToken().isScalarValue() && name.equals("itemIdentifier")) {
                    identifier = in.getText();
                }
                in.skipChildren();
            }
            return identifier;
        }
    }
}
