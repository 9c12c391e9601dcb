package dev.tepui.storage.wire.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.event.ruler.Machine;

/**
 * Matches records against Lambda's filter criteria, with AWS's own pattern matcher. Only a sink with filters loads this
 * class and that library. Thread-safe.
 */
public final class FilterCriteria {
    private static final Logger LOG = LoggerFactory.getLogger(FilterCriteria.class);
    private static final JsonFactory JSON = new JsonFactory();

    /** EventBridge's limit for {@code $or}. The matcher compiles each combination separately. */
    private static final int COMBINATIONS_MAX = 1_000;

    private final Machine machine = Machine.builder().build();

    /** The patterns must be valid. */
    public FilterCriteria(List<String> patterns) {
        for (int i = 0; i < patterns.size(); i++) {
            add(machine, i, patterns.get(i));
        }
    }

    /** Throws IllegalArgumentException with the reason if a pattern is invalid. */
    public static void validate(List<String> patterns) {
        for (int i = 0; i < patterns.size(); i++) {
            add(Machine.builder().build(), i, patterns.get(i));
        }
    }

    private static void add(Machine machine, int index, String pattern) {
        try {
            checkSize(pattern);
            machine.addRule("filter-" + index, pattern);
        } catch (IOException | RuntimeException invalid) {
            String reason =
                    String.valueOf(invalid.getMessage()).lines().findFirst().orElse("");
            throw new IllegalArgumentException(
                    "filterCriteria.filters[" + index + "].pattern is invalid: " + reason, invalid);
        }
    }

    /** Checks that there is one object, and limits the product of the lengths of its {@code $or} lists. */
    private static void checkSize(String pattern) throws IOException {
        try (JsonParser in = JSON.createParser(pattern)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("it must be a JSON object");
            }
            long combinations = 1;
            while (!in.getParsingContext().inRoot()) {
                JsonStreamContext parent = in.getParsingContext();
                int before = parent.getEntryCount();
                if (in.nextToken() == JsonToken.END_ARRAY
                        && "$or".equals(parent.getParent().getCurrentName())) {
                    combinations *= Math.max(1, before);
                }
                if (combinations > COMBINATIONS_MAX) {
                    throw new IllegalArgumentException(
                            "its $or lists have more than " + COMBINATIONS_MAX + " combinations");
                }
            }
            if (in.nextToken() != null) {
                throw new IllegalArgumentException("it must be a single JSON object");
            }
        }
    }

    /** Whether a record matches any pattern. One that the matcher cannot read is delivered rather than lost. */
    public boolean matches(byte[] record) {
        try {
            return !machine.rulesForJSONEvent(new String(record, StandardCharsets.UTF_8))
                    .isEmpty();
        } catch (Exception unreadable) {
            LOG.warn(
                    "cannot apply the filter criteria to a record, so it is delivered exception={}",
                    unreadable.getClass().getName());
            return true;
        }
    }
}
