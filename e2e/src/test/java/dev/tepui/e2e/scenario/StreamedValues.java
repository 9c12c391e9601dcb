package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.client.StreamReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.Record;

/** The sequence of values of each item, as reported by a table's stream in one region. */
final class StreamedValues {
    private final StreamReader reader;
    private final Map<String, List<String>> values = new HashMap<>();

    StreamedValues(StreamReader reader) {
        this.reader = reader;
    }

    /** Reads new records and returns whether each item's last value equals its current value. */
    boolean endWith(Map<String, Map<String, AttributeValue>> items) {
        reader.poll(this::add);
        Map<String, String> reported = new HashMap<>();
        values.forEach((key, all) -> {
            if (!all.getLast().equals(RegionalWrites.NOTHING)) {
                reported.put(key, all.getLast());
            }
        });
        Map<String, String> present = new HashMap<>();
        items.forEach((key, item) -> present.put(key, item.get("value").s()));
        return reported.equals(present);
    }

    private void add(Record record) {
        Map<String, AttributeValue> item = record.dynamodb().newImage();
        values.computeIfAbsent(record.dynamodb().keys().get("pk").s(), unused -> new ArrayList<>())
                .add(record.dynamodb().hasNewImage() ? item.get("value").s() : RegionalWrites.NOTHING);
    }

    /** The values of an item, excluding deletions. */
    private List<String> of(String key) {
        return values.getOrDefault(key, List.of()).stream()
                .filter(value -> !value.equals(RegionalWrites.NOTHING))
                .toList();
    }

    /** Rapid changes of an item may be coalesced, but none may be duplicated or out of order. */
    void assertIsPartOf(StreamedValues home, String key) {
        home.assertContains(key, of(key));
    }

    /** Asserts that the stream has these values of an item in this order, possibly among others. */
    void assertContains(String key, List<String> expected) {
        // AssertJ rejects an empty subsequence. An item has no values if they were all coalesced with its deletion.
        if (!expected.isEmpty()) {
            assertThat(of(key)).as("stream records of %s", key).containsSubsequence(expected);
        }
    }
}
