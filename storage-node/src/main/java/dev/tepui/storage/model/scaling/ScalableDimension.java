package dev.tepui.storage.model.scaling;

import dev.tepui.storage.model.identity.Account;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the read or write capacity of a table or global secondary index for auto scaling. The table does not need
 * to exist.
 *
 * @param index the index name; null for the table itself
 */
public record ScalableDimension(String table, String index, Units units) implements Comparable<ScalableDimension> {
    private static final Pattern RESOURCE = Pattern.compile("table/(?<table>[^/]+)(?:/index/(?<index>[^/]+))?");

    /** Returns the Application Auto Scaling resource ID: {@code table/T} or {@code table/T/index/I}. */
    public String resourceId() {
        return path(Account.localName(table));
    }

    private String path(String name) {
        return "table/" + name + (index == null ? "" : "/index/" + index);
    }

    /** The same dimension with its table's name qualified. */
    public ScalableDimension in(Account account) {
        return new ScalableDimension(account.qualify(table), index, units);
    }

    /** Returns the Application Auto Scaling dimension name, such as {@code dynamodb:table:ReadCapacityUnits}. */
    public String dimension() {
        return "dynamodb:" + (index == null ? "table" : "index") + ":" + units.displayName() + "CapacityUnits";
    }

    /** Returns the key in the catalogue: the resource ID with the stored name, and the dimension. */
    public String text() {
        return path(table) + " " + dimension();
    }

    /** Parses a resource ID and a dimension name. Returns null if either is invalid or they do not match. */
    public static ScalableDimension of(String resourceId, String dimension) {
        Matcher resource = RESOURCE.matcher(resourceId);
        if (!resource.matches()) {
            return null;
        }
        for (Units units : Units.values()) {
            ScalableDimension found = new ScalableDimension(resource.group("table"), resource.group("index"), units);
            if (found.dimension().equals(dimension)) {
                return found;
            }
        }
        return null;
    }

    /** Parses the result of {@link #text}. */
    public static ScalableDimension parse(String text) {
        int space = text.indexOf(' ');
        ScalableDimension found = space < 0 ? null : of(text.substring(0, space), text.substring(space + 1));
        if (found == null) {
            throw new IllegalArgumentException("not a scalable dimension: " + text);
        }
        return found;
    }

    @Override
    public int compareTo(ScalableDimension other) {
        return text().compareTo(other.text());
    }
}
