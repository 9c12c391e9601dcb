package dev.tepui.storage.model.identity;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The owner of tables: the pool's own namespace, or a tenant. Below the APIs, a tenant's names are <i>qualified</i>, as
 * in {@code 123456789012~orders}. See docs/decisions/tenancy.md.
 *
 * @param id twelve digits
 */
public record Account(String id) {
    /** The account of the pool's own namespace, whose names are stored as they are. */
    public static final Account OWNER = new Account("000000000000");

    private static final int DIGITS = 12;
    private static final char SEPARATOR = '~';
    private static final Pattern QUALIFIER = Pattern.compile("\\b[0-9]{12}~");

    /** Rejects an invalid ID. */
    public Account {
        if (!isId(id)) {
            throw new IllegalArgumentException("an account ID must have 12 digits: " + id);
        }
    }

    public static boolean isId(String text) {
        return text.length() == DIGITS && startsWithId(text);
    }

    private static boolean startsWithId(String text) {
        for (int i = 0; i < DIGITS; i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    private static boolean isQualified(String name) {
        return name.length() > DIGITS && name.charAt(DIGITS) == SEPARATOR && startsWithId(name);
    }

    /** The account of a stored name. */
    public static Account of(String stored) {
        return isQualified(stored) ? new Account(stored.substring(0, DIGITS)) : OWNER;
    }

    /** The account that an ARN specifies, if any. */
    public static Optional<Account> inArn(String arn) {
        if (!arn.startsWith("arn:")) {
            return Optional.empty();
        }
        String[] parts = arn.split(":", 6);
        return parts.length == 6 && isId(parts[4]) ? Optional.of(new Account(parts[4])) : Optional.empty();
    }

    /** A stored name as its account's clients know it. */
    public static String localName(String stored) {
        return isQualified(stored) ? stored.substring(DIGITS + 1) : stored;
    }

    /** Replaces the stored names in a message with their local ones. */
    public static String withLocalNames(String textOrNull) {
        return textOrNull == null || textOrNull.indexOf(SEPARATOR) < 0
                ? textOrNull
                : QUALIFIER.matcher(textOrNull).replaceAll("");
    }

    /** The stored form of a name. It belongs to this account, whatever the name is. */
    public String qualify(String nameOrNull) {
        return nameOrNull != null && (isTenant() || isQualified(nameOrNull)) ? id + SEPARATOR + nameOrNull : nameOrNull;
    }

    public boolean owns(String stored) {
        return isQualified(stored) ? stored.startsWith(id) : !isTenant();
    }

    public boolean isTenant() {
        return !id.equals(OWNER.id);
    }
}
