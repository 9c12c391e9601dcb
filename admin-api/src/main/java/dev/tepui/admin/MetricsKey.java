package dev.tepui.admin;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The key with which a scrape gets the metrics of tenants. The operator writes it to an annotation of the members'
 * pods, from which Prometheus passes it as the query parameter {@code key}. See docs/decisions/tenancy.md.
 */
public final class MetricsKey {
    /** The annotation of the pods. */
    public static final String ANNOTATION = "tepui.dev/metrics-key";

    private MetricsKey() {}

    /** Derives the key from the pool's admin token, which cannot be recovered from it. */
    public static String of(String adminToken) {
        try {
            byte[] input = ("metrics " + adminToken).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(input));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("SHA-256 is unavailable", impossible);
        }
    }
}
