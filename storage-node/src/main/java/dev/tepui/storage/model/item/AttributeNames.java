package dev.tepui.storage.model.item;

/** Validates attribute names and map keys. Every path that stores a name applies the same rules. */
public final class AttributeNames {
    /** Source: DynamoDB's limits. */
    private static final int MAX_BYTES = 65_535;

    /** The longest UTF-8 encoding of one {@code char}. */
    private static final int CHARACTER_MAX_BYTES = 3;

    /** DynamoDB's error message for a name beyond the limit. */
    public static final String TOO_LARGE =
            "Attribute name is too large, must be less than " + (MAX_BYTES + 1) + " bytes";

    private AttributeNames() {}

    /** Returns DynamoDB's error message for an invalid name, or null for a valid one. */
    public static String problem(String name) {
        if (name.isEmpty()) {
            return "Empty attribute name";
        }
        return name.length() > MAX_BYTES / CHARACTER_MAX_BYTES && ItemSize.utf8Length(name) > MAX_BYTES
                ? TOO_LARGE
                : null;
    }
}
