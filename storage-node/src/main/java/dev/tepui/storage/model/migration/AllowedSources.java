package dev.tepui.storage.model.migration;

import java.util.List;

/**
 * The tables at AWS that a migration may access with the members' own AWS identity.
 *
 * @param patterns each is {@code region/table}; a final {@code *} matches any rest
 */
public record AllowedSources(List<String> patterns) {
    /** The text of an empty list, because an empty variable counts as unset. */
    private static final String NONE = "none";

    /** Parses a comma-separated list, or {@code none}. */
    public static AllowedSources parse(String text) {
        return new AllowedSources(text.equals(NONE) ? List.of() : List.of(text.split("\\s*,\\s*")));
    }

    /** Whether a pattern matches the source. */
    public boolean contains(String region, String tableName) {
        String source = region + "/" + tableName;
        return patterns.stream()
                .anyMatch(pattern -> pattern.endsWith("*")
                        ? source.startsWith(pattern.substring(0, pattern.length() - 1))
                        : source.equals(pattern));
    }
}
