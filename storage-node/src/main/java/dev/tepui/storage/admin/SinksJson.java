package dev.tepui.storage.admin;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSink.Batching;
import dev.tepui.storage.model.table.StreamSink.Endpoint;
import dev.tepui.storage.model.table.StreamSink.RetryPolicy;
import dev.tepui.storage.model.table.StreamSink.Selection;
import dev.tepui.storage.model.table.StreamSink.Start;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.wire.json.FilterCriteria;
import dev.tepui.storage.wire.json.JsonOutput;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads and writes the {@code streamSinks} member of a table in the admin API. Field names match the Table spec. Most
 * fields are omitted at their defaults, as in the declaration with which the operator compares the whole object.
 * Reading throws IllegalArgumentException with the reason.
 */
public final class SinksJson {
    private static final String LOCAL_WRITES_ONLY = "localWritesOnly";
    private static final String SECRET = "credentialsSecretName";
    private static final String DEAD_LETTER_SECRET = "deadLetterCredentialsSecretName";
    private static final String RESPONSE_TYPES = "functionResponseTypes";
    private static final String ITEM_FAILURES = "ReportBatchItemFailures";
    private static final String BISECT = "bisectBatchOnFunctionError";
    private static final String WINDOW = "maximumBatchingWindowInSeconds";
    private static final String FACTOR = "parallelizationFactor";
    private static final String POSITION = "startingPosition";
    private static final String SNAPSHOT = "initialSnapshot";
    private static final int SINKS_MAX = 10;
    private static final int URL_MAX_LENGTH = 2_048;
    private static final int TIMEOUT_SECONDS = 10;
    private static final int TIMEOUT_MAX_SECONDS = 300;
    private static final int BATCH_SIZE = 100;
    private static final int BATCH_MAX_SIZE = 1_000;

    /** Source: the API reference of Lambda's event source mappings, also for the limits below. */
    private static final int RETRY_ATTEMPTS_MAX = 10_000;

    private static final int AGE_MIN_SECONDS = 60;
    private static final int AGE_MAX_SECONDS = 604_800;
    private static final int LAMBDA_TIMEOUT_MAX_SECONDS = 900;
    private static final int LAMBDA_BATCH_MAX_SIZE = 10_000;
    private static final int WINDOW_MAX_SECONDS = 300;
    private static final int FACTOR_MAX = 10;
    private static final int FILTERS_MAX = 5;
    private static final int PATTERN_MAX_LENGTH = 4_096;

    private SinksJson() {}

    /** Reads a list of sinks. Returns null for null. */
    static List<StreamSink> read(Object listOrNull) {
        if (listOrNull == null) {
            return null;
        }
        if (!(listOrNull instanceof JsonArray list)) {
            throw new IllegalArgumentException("streamSinks must be a list");
        }
        if (list.size() > SINKS_MAX) {
            throw new IllegalArgumentException("a table can have at most " + SINKS_MAX + " stream sinks");
        }
        Set<String> names = new HashSet<>();
        return list.stream()
                .map(element -> {
                    if (!(element instanceof JsonObject object)) {
                        throw new IllegalArgumentException("each element of streamSinks must be an object");
                    }
                    StreamSink sink = sink(object);
                    if (!names.add(sink.name())) {
                        throw new IllegalArgumentException("two stream sinks are named " + sink.name());
                    }
                    return sink;
                })
                .toList();
    }

    private static StreamSink sink(JsonObject object) {
        String name = string(object, "name");
        if (name == null || !name.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
            throw new IllegalArgumentException("the name of a stream sink must have 1 to 63 lower-case letters, digits"
                    + " and dashes, with a letter or a digit at both ends");
        }
        Endpoint endpoint = endpoint(object, SinkTargetJson.read(object, name));
        Selection selection = new Selection(
                eventNames(object),
                constant(ViewType.class, object.getValue("streamViewType", ViewType.NEW_AND_OLD_IMAGES.name())),
                flag(object, LOCAL_WRITES_ONLY),
                filterPatterns(object));
        return new StreamSink(
                name,
                endpoint,
                number(
                        object,
                        "batchSize",
                        BATCH_SIZE,
                        1,
                        endpoint.target().isLambda() ? LAMBDA_BATCH_MAX_SIZE : BATCH_MAX_SIZE),
                selection,
                retryPolicy(object, endpoint),
                new Batching(
                        number(object, WINDOW, 0, 0, WINDOW_MAX_SECONDS), number(object, FACTOR, 1, 1, FACTOR_MAX)),
                start(object, selection));
    }

    private static Endpoint endpoint(JsonObject object, SinkTarget target) {
        int timeoutMax = target.isLambda() ? LAMBDA_TIMEOUT_MAX_SECONDS : TIMEOUT_MAX_SECONDS;
        Endpoint endpoint = new Endpoint(
                target,
                number(object, "timeoutSeconds", TIMEOUT_SECONDS, 1, timeoutMax),
                url(object, "deadLetterUrl"),
                secretName(object, SECRET),
                secretName(object, DEAD_LETTER_SECRET));
        if (target instanceof SinkTarget.Function && endpoint.credentialsSecretName() == null) {
            throw new IllegalArgumentException(
                    "function requires a " + SECRET + ", whose token authenticates the function's instances");
        }
        if (endpoint.deadLetterCredentialsSecretName() != null && endpoint.deadLetterUrl() == null) {
            throw new IllegalArgumentException(DEAD_LETTER_SECRET + " requires a deadLetterUrl");
        }
        if (endpoint.deadLetterUrl() != null
                && target instanceof SinkTarget.Kafka kafka
                && kafka.deadLetterTopic() != null) {
            throw new IllegalArgumentException("set either deadLetterUrl or kafka.deadLetterTopic, not both");
        }
        return endpoint;
    }

    private static RetryPolicy retryPolicy(JsonObject object, Endpoint endpoint) {
        Object types = object.getValue(RESPONSE_TYPES, new JsonArray());
        if (!(types instanceof JsonArray list) || !list.stream().allMatch(ITEM_FAILURES::equals)) {
            throw new IllegalArgumentException(RESPONSE_TYPES + " must be a list that contains only " + ITEM_FAILURES);
        }
        RetryPolicy policy = new RetryPolicy(
                number(object, "maximumRetryAttempts", StreamSink.UNLIMITED, 0, RETRY_ATTEMPTS_MAX),
                number(object, "maximumRecordAgeInSeconds", StreamSink.UNLIMITED, AGE_MIN_SECONDS, AGE_MAX_SECONDS),
                !list.isEmpty(),
                flag(object, BISECT));
        if (policy.retryAttempts() != StreamSink.UNLIMITED && !endpoint.hasDeadLetters()) {
            throw new IllegalArgumentException("maximumRetryAttempts requires a deadLetterUrl"
                    + (endpoint.target() instanceof SinkTarget.Kafka ? " or a kafka.deadLetterTopic" : "")
                    + ", because failed records are never dropped");
        }
        if ((policy.reportsItemFailures() || policy.bisectsOnFunctionError())
                && !endpoint.target().isLambda()) {
            throw new IllegalArgumentException(
                    RESPONSE_TYPES + " and " + BISECT + " require a function, or a url with the format Lambda");
        }
        return policy;
    }

    private static List<String> filterPatterns(JsonObject sink) {
        Object filters = object(sink, "filterCriteria").getValue("filters", new JsonArray());
        if (!(filters instanceof JsonArray list) || list.size() > FILTERS_MAX) {
            throw new IllegalArgumentException("filterCriteria.filters must be a list of at most " + FILTERS_MAX);
        }
        List<String> patterns = list.stream().map(SinksJson::pattern).toList();
        if (!patterns.isEmpty()) {
            FilterCriteria.validate(patterns);
        }
        return patterns;
    }

    private static String pattern(Object filter) {
        if (filter instanceof JsonObject object
                && object.getValue("pattern") instanceof String pattern
                && pattern.length() <= PATTERN_MAX_LENGTH) {
            return pattern;
        }
        throw new IllegalArgumentException("each element of filterCriteria.filters must have a pattern, which is a"
                + " string of at most " + PATTERN_MAX_LENGTH + " characters");
    }

    private static Start start(JsonObject object, Selection selection) {
        Object position = object.getValue(POSITION, Start.LATEST.name());
        boolean replays = Start.TRIM_HORIZON.name().equals(position);
        if (!replays && !Start.LATEST.name().equals(position)) {
            throw new IllegalArgumentException(POSITION + " must be LATEST or TRIM_HORIZON");
        }
        if (!flag(object, SNAPSHOT)) {
            return replays ? Start.TRIM_HORIZON : Start.LATEST;
        }
        if (replays) {
            throw new IllegalArgumentException(
                    "set either " + SNAPSHOT + " or " + POSITION + " TRIM_HORIZON, not both");
        }
        if (!selection.eventNames().contains(Change.Kind.INSERT)) {
            throw new IllegalArgumentException(
                    SNAPSHOT + " requires INSERT in eventNames, because existing items are sent as INSERT events");
        }
        return Start.SNAPSHOT;
    }

    private static String secretName(JsonObject object, String name) {
        String secret = string(object, name);
        if (secret != null && !secret.matches("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?")) {
            throw new IllegalArgumentException(name + " must be the name of a Kubernetes Secret");
        }
        return secret;
    }

    private static boolean flag(JsonObject object, String name) {
        if (object.getValue(name, false) instanceof Boolean value) {
            return value;
        }
        throw new IllegalArgumentException(name + " must be true or false");
    }

    /** Returns an empty object for an absent member. */
    static JsonObject object(JsonObject parent, String name) {
        if (parent.getValue(name, new JsonObject()) instanceof JsonObject object) {
            return object;
        }
        throw new IllegalArgumentException(name + " must be an object");
    }

    /** Accepts only URLs that the node can send to and that contain nothing confidential. */
    static String url(JsonObject object, String name) {
        String text = string(object, name);
        if (text == null) {
            return null;
        }
        try {
            URI url = new URI(text);
            boolean http = "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
            if (http
                    && text.length() <= URL_MAX_LENGTH
                    && url.getHost() != null
                    && url.getUserInfo() == null
                    && url.getFragment() == null) {
                return text;
            }
        } catch (URISyntaxException garbage) {
            // The exception's message quotes the URL.
            throw new IllegalArgumentException(name + ": " + garbage.getReason() + " at index " + garbage.getIndex());
        }
        throw new IllegalArgumentException(name + " must be an http or https URL with a host, without user name and"
                + " fragment, of at most " + URL_MAX_LENGTH + " characters");
    }

    static String string(JsonObject object, String name) {
        Object value = object.getValue(name);
        if (value == null || value instanceof String) {
            return (String) value;
        }
        throw new IllegalArgumentException(name + " must be a string");
    }

    private static int number(JsonObject object, String name, int otherwise, int min, int max) {
        Object value = object.getValue(name, otherwise);
        if (value instanceof Integer number && (number == otherwise || number >= min && number <= max)) {
            return number;
        }
        throw new IllegalArgumentException(name + " must be from " + min + " to " + max
                + (otherwise == StreamSink.UNLIMITED ? ", or " + StreamSink.UNLIMITED : ""));
    }

    private static Set<Change.Kind> eventNames(JsonObject object) {
        if (!object.containsKey("eventNames")) {
            return EnumSet.allOf(Change.Kind.class);
        }
        if (!(object.getValue("eventNames") instanceof JsonArray names) || names.isEmpty()) {
            throw new IllegalArgumentException("eventNames must be a non-empty list");
        }
        return names.stream()
                .map(name -> constant(Change.Kind.class, name))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Change.Kind.class)));
    }

    private static <E extends Enum<E>> E constant(Class<E> type, Object name) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> constant.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        name + " must be one of " + Arrays.toString(type.getEnumConstants())));
    }

    /** Writes a sink as a value. */
    public static void write(JsonOutput out, StreamSink sink) {
        Endpoint endpoint = sink.endpoint();
        out.beginObject().member("name", sink.name());
        SinkTargetJson.write(out, endpoint.target());
        out.member("timeoutSeconds", endpoint.timeoutSeconds())
                .member("deadLetterUrl", endpoint.deadLetterUrl())
                .member("batchSize", sink.batchSize());
        if (sink.selection().localWritesOnly()) {
            out.member(LOCAL_WRITES_ONLY, true);
        }
        out.name("eventNames").beginArray();
        sink.selection().eventNames().stream().sorted().forEach(kind -> out.string(kind.name()));
        out.endArray()
                .member("streamViewType", sink.selection().viewType().name())
                .member("maximumRetryAttempts", sink.retryPolicy().retryAttempts())
                .member("maximumRecordAgeInSeconds", sink.retryPolicy().recordAgeSeconds())
                .member(SECRET, endpoint.credentialsSecretName())
                .member(DEAD_LETTER_SECRET, endpoint.deadLetterCredentialsSecretName());
        writeMappingSettings(out, sink);
        out.endObject();
    }

    private static void writeMappingSettings(JsonOutput out, StreamSink sink) {
        if (!sink.selection().filterPatterns().isEmpty()) {
            out.name("filterCriteria").beginObject().name("filters").beginArray();
            sink.selection()
                    .filterPatterns()
                    .forEach(pattern ->
                            out.beginObject().member("pattern", pattern).endObject());
            out.endArray().endObject();
        }
        if (sink.retryPolicy().reportsItemFailures()) {
            out.name(RESPONSE_TYPES).beginArray().string(ITEM_FAILURES).endArray();
        }
        if (sink.retryPolicy().bisectsOnFunctionError()) {
            out.member(BISECT, true);
        }
        if (sink.batching().windowSeconds() > 0) {
            out.member(WINDOW, sink.batching().windowSeconds());
        }
        if (sink.batching().parallelizationFactor() > 1) {
            out.member(FACTOR, sink.batching().parallelizationFactor());
        }
        if (sink.start() == Start.TRIM_HORIZON) {
            out.member(POSITION, sink.start().name());
        }
        if (sink.start() == Start.SNAPSHOT) {
            out.member(SNAPSHOT, true);
        }
    }
}
