package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies stream records to an empty copy of a table. Each must continue from the last record of its item. */
final class ChangeReplay {
    private final String source;
    private final SortedMap<String, JsonNode> items = new TreeMap<>();
    private final Set<String> writers = new HashSet<>();

    ChangeReplay(String source) {
        this.source = source;
    }

    void apply(JsonNode record) {
        JsonNode change = record.get("dynamodb");
        String key = change.at("/Keys/pk/S").asText();
        JsonNode after = change.get("NewImage");
        JsonNode before = after == null ? items.remove(key) : items.put(key, after);
        if (!Objects.equals(before, change.get("OldImage"))) {
            throw new AssertionError(source + " has a gap: " + record + " follows " + before);
        }
        if (after != null && !writers.add(after.at("/v/S").asText())) {
            throw new AssertionError(source + " has a write twice: " + record);
        }
        if (record.has("userIdentity")
                && before.at("/expires/N").asLong()
                        > change.get("ApproximateCreationDateTime").asLong() + 1) {
            throw new AssertionError("an item has expired early: " + record);
        }
    }

    /** Applies a record of a sink with an initial snapshot, which may insert an item that it has already modified. */
    void upsert(JsonNode record) {
        JsonNode change = record.get("dynamodb");
        items.compute(change.at("/Keys/pk/S").asText(), (key, before) -> change.get("NewImage"));
    }

    void checkEquals(SortedMap<String, JsonNode> table) {
        assertThat(items.keySet()).as("the keys in the replay of " + source).isEqualTo(table.keySet());
        items.forEach(
                (key, item) -> assertThat(item).as("the replay of " + source).isEqualTo(table.get(key)));
    }
}
