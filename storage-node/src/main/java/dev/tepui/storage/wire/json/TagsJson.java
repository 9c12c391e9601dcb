package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads and writes tags, and enforces the tag rules that the API model does not contain. */
public final class TagsJson {
    private static final String RESERVED_PREFIX = "aws:";

    /** Source: what AWS allows in tags. */
    private static final Pattern ALLOWED = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*");

    private TagsJson() {}

    /**
     * Like {@link #read}, but also rejects invalid characters. Declarations skip this check, so that previously
     * declared tags stay valid.
     */
    public static List<Tag> readNew(Structure request) {
        List<Tag> tags = read(request);
        for (Tag tag : tags) {
            if (!ALLOWED.matcher(tag.key()).matches()) {
                throw ApiError.validation("The Tag Key provided is invalid, Key: " + tag.key());
            }
            if (!ALLOWED.matcher(tag.value()).matches()) {
                throw ApiError.validation("The Tag Value provided is invalid, Value: " + tag.value());
            }
        }
        return tags;
    }

    /** The member Tags; empty when it is not given. */
    public static List<Tag> read(Structure request) {
        List<Tag> tags = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (Structure given : request.structures("Tags")) {
            Tag tag = new Tag(given.string("Key"), given.string("Value"));
            checkNotReserved(tag.key());
            if (!keys.add(tag.key())) {
                throw ApiError.validation("Duplicate Tag Keys provided as input: Duplicate Tag Key found " + tag.key());
            }
            tags.add(tag);
        }
        if (tags.size() > TableDefinition.TAGS_MAX) {
            throw ApiError.validation(TableDefinition.TOO_MANY_TAGS);
        }
        return tags;
    }

    /** Rejects a key that only AWS may add or remove. */
    public static void checkNotReserved(String key) {
        if (key.regionMatches(true, 0, RESERVED_PREFIX, 0, RESERVED_PREFIX.length())) {
            throw ApiError.validation("Tag Key cannot be prefixed with aws:, Key: " + key);
        }
    }

    /** Writes tags as an array. */
    public static void write(JsonOutput out, List<Tag> tags) {
        out.beginArray();
        for (Tag tag : tags) {
            out.beginObject()
                    .member("Key", tag.key())
                    .member("Value", tag.value())
                    .endObject();
        }
        out.endArray();
    }
}
