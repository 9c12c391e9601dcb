package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Validates and updates the tags of scalable targets. */
final class TargetTags {
    /** Source: the API reference. */
    private static final int KEY_MAX = 128;

    private static final int TAGS_MAX = 50;
    private static final String RESERVED_PREFIX = "aws:";

    private TargetTags() {}

    /** Merges the request's optional Tags into the existing ones, overwriting equal keys. */
    static SortedMap<String, String> with(SortedMap<String, String> before, Structure request) {
        Map<String, String> given = request.strings("Tags");
        if (given == null) {
            return before;
        }
        checkKeys(given.keySet());
        SortedMap<String, String> after = new TreeMap<>(before);
        after.putAll(given);
        if (after.size() > TAGS_MAX) {
            throw ApiError.of(
                    ApiError.Type.TOO_MANY_TAGS,
                    "The resultant tag set must not have more than " + TAGS_MAX + " user tags.");
        }
        return Collections.unmodifiableSortedMap(after);
    }

    /** Returns the tags without the given keys. */
    static SortedMap<String, String> without(SortedMap<String, String> before, Collection<String> keys) {
        checkKeys(keys);
        SortedMap<String, String> after = new TreeMap<>(before);
        after.keySet().removeAll(keys);
        return Collections.unmodifiableSortedMap(after);
    }

    private static void checkKeys(Collection<String> keys) {
        for (String key : keys) {
            if (key.isEmpty() || key.length() > KEY_MAX) {
                throw ApiError.validation("Tag keys must be between 1 and " + KEY_MAX + " characters in length.");
            }
            if (key.regionMatches(true, 0, RESERVED_PREFIX, 0, RESERVED_PREFIX.length())) {
                throw ApiError.validation("Caller is an end user and not allowed to mutate system tags");
            }
        }
    }
}
