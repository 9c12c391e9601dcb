package dev.tepui.storage.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The application behind one sink. It keeps the stream records that it receives. */
public final class SinkHandler {
    boolean isDown;
    private final List<List<JsonNode>> invocations = new ArrayList<>();
    private final List<JsonNode> events = new ArrayList<>();
    private final List<JsonNode> records = new ArrayList<>();
    private final List<JsonNode> deadLetters = new ArrayList<>();
    private Predicate<JsonNode> isPoison = record -> false;
    private boolean reportsFailures;
    private int eventsMax = Integer.MAX_VALUE;

    /** Fails at these records, and at all that follow in the same batch. */
    public void poison(Predicate<JsonNode> poison) {
        isPoison = poison;
    }

    /** Responds with {@code batchItemFailures} instead of throwing. */
    public void reportFailures() {
        reportsFailures = true;
    }

    /** Rejects larger batches of CloudEvents as too large. */
    public void limitEvents(int most) {
        eventsMax = most;
    }

    /** While it is down, every HTTP request gets status 503. */
    public void setDown(boolean down) {
        isDown = down;
    }

    /** Handles CloudEvents, and returns the HTTP status. */
    int accept(List<JsonNode> cloudEvents, boolean areDeadLetters) {
        List<JsonNode> batch =
                cloudEvents.stream().map(event -> event.get("data")).toList();
        if (batch.size() > eventsMax) {
            return 413;
        }
        if (areDeadLetters) {
            deadLetters.addAll(batch);
        } else if (batch.stream().anyMatch(isPoison)) {
            return 422;
        }
        events.addAll(cloudEvents);
        records.addAll(batch);
        return 204;
    }

    /** Handles a Lambda event, and returns the response; null for an error. */
    byte[] invoke(JsonNode event) {
        invocations.add(event.get("Records").valueStream().toList());
        for (JsonNode record : invocations.getLast()) {
            if (isPoison.test(record)) {
                String failures = "{\"batchItemFailures\": [{\"itemIdentifier\": %s}]}"
                        .formatted(record.at("/dynamodb/SequenceNumber"));
                return reportsFailures ? failures.getBytes(StandardCharsets.UTF_8) : null;
            }
            records.add(record);
        }
        return "{}".getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the records of each Lambda event. */
    public List<List<JsonNode>> invocations() {
        return invocations;
    }

    /** Returns the records that have been processed or dead-lettered, in that order and with repetitions. */
    public List<JsonNode> records() {
        return records;
    }

    /** Like {@link #records}, without repetitions. */
    public List<JsonNode> firstDeliveries() {
        Set<String> ids = new HashSet<>();
        return records.stream()
                .filter(record -> ids.add(record.get("eventID").asText()))
                .toList();
    }

    /** Returns the CloudEvents that it has accepted. */
    public List<JsonNode> events() {
        return events;
    }

    public List<JsonNode> deadLetters() {
        return deadLetters;
    }
}
