package dev.tepui.operator.naming;

import java.util.Locale;
import java.util.regex.Pattern;

/** Resource names and the finalizer for Tables. */
public final class TableNames {
    public static final String FINALIZER = "tepui.dev/table";
    /** DynamoDB names go up to 255 characters, names of resources to 253. */
    private static final int RESOURCE_NAME_MAX_CHARS = 253;

    private static final int HASH_CHARS = 8;
    private static final Pattern DNS_SUBDOMAIN =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    private TableNames() {}

    /**
     * Name for the resource of a table that was created through the SDK: the table's name in lower case where
     * Kubernetes allows it, otherwise {@link #resourceNameWithHash}.
     */
    public static String resourceName(String tableName) {
        String lower = tableName.toLowerCase(Locale.ROOT);
        boolean allowed = lower.length() <= RESOURCE_NAME_MAX_CHARS
                && DNS_SUBDOMAIN.matcher(lower).matches();
        return allowed ? lower : resourceNameWithHash(tableName);
    }

    /**
     * The name for a table whose plain name is invalid or taken. DynamoDB names are case-sensitive, but DNS names are
     * not.
     */
    public static String resourceNameWithHash(String tableName) {
        String readable =
                tableName.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-+", "");
        int readableMax = RESOURCE_NAME_MAX_CHARS - HASH_CHARS - 1;
        String cut =
                readable.substring(0, Math.min(readable.length(), readableMax)).replaceAll("-+$", "");
        String hash = Sha256.of(tableName).substring(0, HASH_CHARS);
        return cut.isEmpty() ? "t-" + hash : cut + "-" + hash;
    }
}
