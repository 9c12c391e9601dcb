package dev.tepui.storage.wire.http;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The web pages that may use a port without authentication: those on a loopback address, and the listed ones.
 *
 * <p>A browser sends the Origin header with every POST, also from a form and after DNS rebinding, and a page cannot
 * change it. The server must reject the request itself, because CORS only hides the response.
 *
 * @param listed origins as browsers send them, or {@code *} for all
 */
public record AllowedOrigins(Set<String> listed) {
    /** Allows only pages on a loopback address. */
    public static final AllowedOrigins LOOPBACK = new AllowedOrigins(Set.of());

    private static final String ALL = "*";

    /** Browsers resolve {@code localhost} and its subdomains without DNS. */
    private static final Pattern LOOPBACK_ORIGIN =
            Pattern.compile("https?://(([a-z0-9.-]+\\.)?localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?");

    private static final Pattern ORIGIN = Pattern.compile("[a-z][a-z0-9+.-]*://([a-z0-9._-]*|\\[[0-9a-f:]+])(:\\d+)?");

    /** @throws IllegalArgumentException if an entry is neither an origin nor {@code *} */
    public static AllowedOrigins of(List<String> entries) {
        return new AllowedOrigins(
                entries.stream().map(AllowedOrigins::normalize).collect(Collectors.toSet()));
    }

    private static String normalize(String entry) {
        String origin = entry.strip().toLowerCase(Locale.ROOT);
        if (!origin.equals(ALL) && !ORIGIN.matcher(origin).matches()) {
            throw new IllegalArgumentException(
                    "must be * or an origin without a path, such as https://app.example.com, not '" + entry + "'");
        }
        // Browsers omit the default port.
        return origin.replaceFirst(origin.startsWith("https:") ? ":443$" : ":80$", "");
    }

    /** Whether the value of an Origin header is allowed. */
    public boolean allows(String origin) {
        return LOOPBACK_ORIGIN.matcher(origin).matches() || listed.contains(origin) || listed.contains(ALL);
    }
}
