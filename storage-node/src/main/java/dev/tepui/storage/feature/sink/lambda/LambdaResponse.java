package dev.tepui.storage.feature.sink.lambda;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.feature.sink.destination.SendOutcome.Accepted;
import dev.tepui.storage.feature.sink.destination.SendOutcome.FailedAt;
import dev.tepui.storage.feature.sink.destination.SendOutcome.FunctionError;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.wire.json.SequenceNumber;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides what a handler's response means for its batch. Pure. Source of the rules: "Configuring partial batch response
 * with DynamoDB and Lambda" in the Lambda Developer Guide.
 */
public final class LambdaResponse {
    /** How much of a response is read. It is enough to report each of 10,000 records as failed. */
    public static final int BODY_MAX_BYTES = 1024 * 1024;

    static final FunctionError ERROR = new FunctionError("the function returned an error; see its log");

    private static final String TIMEOUT_TEXT = "Task timed out after ";
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();
    private static final FunctionError REPORTED = new FunctionError("the function reported a batch item failure");
    private static final FunctionError NOT_JSON =
            new FunctionError("the function's response is not valid JSON of at most 1 MiB");
    private static final FunctionError INVALID = new FunctionError("the function returned invalid batchItemFailures:"
            + " each entry needs an itemIdentifier with the SequenceNumber of a record in the batch");

    private final List<Change> sent;
    private final boolean readsItemFailures;
    private final boolean readsErrors;

    private LambdaResponse(List<Change> sent, boolean readsItemFailures, boolean readsErrors) {
        this.sent = sent;
        this.readsItemFailures = readsItemFailures;
        this.readsErrors = readsErrors;
    }

    /**
     * Interprets a 2xx response to an HTTP push. An object with {@code errorType} or {@code errorMessage} is a failure,
     * because that is how the Runtime Interface Emulator reports an exception. It reports a timeout as plain text.
     *
     * @param functionErrorOrNull the header {@code X-Amz-Function-Error}
     * @param sent the changes in the event, in order
     * @param reportsItemFailures whether ReportBatchItemFailures is enabled
     */
    public static SendOutcome outcome(
            byte[] body, String functionErrorOrNull, List<Change> sent, boolean reportsItemFailures) {
        if (new String(body, 0, Math.min(body.length, TIMEOUT_TEXT.length()), StandardCharsets.UTF_8)
                .equals(TIMEOUT_TEXT)) {
            return new FunctionError("the function timed out");
        }
        return functionErrorOrNull != null ? ERROR : new LambdaResponse(sent, reportsItemFailures, true).read(body);
    }

    /** Interprets what a handler returned through the Runtime API, which reports errors separately. */
    static SendOutcome outcomeOfResult(byte[] body, List<Change> sent, boolean reportsItemFailures) {
        return reportsItemFailures ? new LambdaResponse(sent, true, false).read(body) : new Accepted();
    }

    private SendOutcome read(byte[] body) {
        try (JsonParser in = JSON.createParser(body)) {
            return in.nextToken() == JsonToken.START_OBJECT ? readObject(in) : new Accepted();
        } catch (IOException notJson) {
            return readsItemFailures ? NOT_JSON : new Accepted();
        }
    }

    private SendOutcome readObject(JsonParser in) throws IOException {
        SendOutcome outcome = new Accepted();
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            if (in.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            if (readsErrors && (name.equals("errorType") || name.equals("errorMessage"))) {
                return ERROR;
            }
            if (readsItemFailures && outcome instanceof Accepted && name.equals("batchItemFailures")) {
                outcome = readFailures(in);
                if (outcome instanceof FunctionError) {
                    return outcome;
                }
            } else {
                in.skipChildren();
            }
        }
        return outcome;
    }

    private SendOutcome readFailures(JsonParser in) throws IOException {
        if (in.currentToken() != JsonToken.START_ARRAY) {
            return INVALID;
        }
        if (in.nextToken() == JsonToken.END_ARRAY) {
            return new Accepted();
        }
        Map<String, Integer> indexes = new HashMap<>();
        for (int i = 0; i < sent.size(); i++) {
            indexes.putIfAbsent(SequenceNumber.of(sent.get(i).position()), i);
        }
        int first = sent.size();
        do {
            Integer index = indexes.get(readIdentifier(in));
            if (index == null) {
                return INVALID;
            }
            first = Math.min(first, index);
        } while (in.nextToken() != JsonToken.END_ARRAY);
        return new FailedAt(first, REPORTED);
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
