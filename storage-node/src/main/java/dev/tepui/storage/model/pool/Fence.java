package dev.tepui.storage.model.pool;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fencing token for control-plane changes. The catalogue remembers the highest token of each key and rejects every
 * command with a lower one. Used from {@link PoolFeature#FENCES} on; see docs/decisions/networking.md.
 *
 * @param key what the attempts compete for: a client's request, or something that the operator manages
 * @param token higher in each later attempt; not negative
 */
public record Fence(UUID key, long token) {
    private static final Pattern TEXT = Pattern.compile("([0-9a-f-]{36})/([0-9]{1,18})");

    public Fence {
        if (token < 0) {
            throw new IllegalArgumentException("a fencing token must not be negative: " + token);
        }
    }

    /** The fence whose key is derived from a name, such as {@code table/orders}. */
    public static Fence of(String subject, long token) {
        return new Fence(UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8)), token);
    }

    /** Parses {@link #text}; throws IllegalArgumentException for any other text. */
    public static Fence parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("a fence must have the form <uuid>/<token>");
        }
        return new Fence(UUID.fromString(parts.group(1)), Long.parseLong(parts.group(2)));
    }

    /** The form that is sent to the operator and to other regions. */
    public String text() {
        return key + "/" + token;
    }
}
