package dev.tepui.storage.model.policy;

import dev.tepui.storage.model.table.TableDefinition.Tag;
import java.util.List;

/**
 * A condition key as a policy names it, in a condition or a variable.
 *
 * @param tagKey the part after the slash in a key such as {@code aws:ResourceTag/team}; otherwise null
 */
record KeyReference(ConditionKey key, String tagKey) {
    /** Returns the reference with the given name, ignoring case, or null if the key is not supported. */
    static KeyReference named(String name) {
        ConditionKey key = ConditionKey.named(name);
        if (key != null && !name.endsWith("/")) {
            return new KeyReference(key, null);
        }
        int end = name.indexOf('/') + 1;
        ConditionKey prefix = ConditionKey.named(name.substring(0, end));
        String tagKey = name.substring(end);
        // IAM substitutes neither wildcards nor variables in a key's name, so such a condition would never match.
        boolean isLiteral = !tagKey.isEmpty() && tagKey.chars().noneMatch(c -> "*?$".indexOf(c) >= 0);
        // No session can have such a tag, so this is a misspelling of one that Tepui derives.
        boolean isReserved = prefix == ConditionKey.PRINCIPAL_TAG && ConditionKey.isDerivedTag(tagKey);
        return prefix != null && isLiteral && !isReserved ? new KeyReference(prefix, tagKey) : null;
    }

    /**
     * The request's values; null or empty if it has none. As in IAM, a tag key matches regardless of case, so it can
     * have several values.
     */
    List<String> values(PolicyRequest.Keys keys) {
        return tagKey == null
                ? keys.values(key)
                : keys.tags(key).stream()
                        .filter(tag -> tag.key().equalsIgnoreCase(tagKey))
                        .map(Tag::value)
                        .toList();
    }
}
