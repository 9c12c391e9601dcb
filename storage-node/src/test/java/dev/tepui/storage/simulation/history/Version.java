package dev.tepui.storage.simulation.history;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The state of an item in the model.
 *
 * @param writer the unique ID of the last write; null if the item does not exist
 * @param counter what updates have added since the item was last put
 */
public record Version(String writer, long counter) {
    public static final Version ABSENT = new Version(null, 0);

    /** Reads an item in DynamoDB JSON, which may be missing. */
    public static Version of(JsonNode item) {
        return item.has("v")
                ? new Version(item.at("/v/S").asText(), item.at("/n/N").asLong())
                : ABSENT;
    }

    public boolean exists() {
        return writer != null;
    }

    @Override
    public String toString() {
        return exists() ? writer + "+" + counter : "absent";
    }
}
