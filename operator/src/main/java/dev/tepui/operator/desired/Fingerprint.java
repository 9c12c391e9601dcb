package dev.tepui.operator.desired;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.tepui.operator.naming.Sha256;

/** Computes a short hash of a value's canonical JSON, to detect changes. */
public final class Fingerprint {
    private static final ObjectMapper CANONICAL = JsonMapper.builder()
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();
    private static final int CHARS = 16;

    private Fingerprint() {}

    public static String of(Object value) {
        try {
            return Sha256.of(CANONICAL.writeValueAsString(value)).substring(0, CHARS);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot compute the fingerprint of an object", e);
        }
    }
}
