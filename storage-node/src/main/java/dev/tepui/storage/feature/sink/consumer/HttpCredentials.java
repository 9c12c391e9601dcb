package dev.tepui.storage.feature.sink.consumer;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The credentials for an HTTP receiver, from the keys {@code token}, {@code header.<Name>} and {@code ca.crt} of a
 * Secret. Immutable and pure.
 *
 * @param headers confidential request headers
 * @param authorities the PEM certificates of the only trusted CAs; null to trust those of the JVM
 */
public record HttpCredentials(Map<String, String> headers, String authorities) {
    /** No credentials. */
    public static final HttpCredentials NONE = new HttpCredentials(Map.of(), null);

    private static final String TOKEN = "token";
    private static final String AUTHORITIES = "ca.crt";
    private static final String HEADER = "header.";
    private static final Pattern NAME = Pattern.compile("[-._A-Za-z0-9]+");
    private static final Pattern VALUE = Pattern.compile("[\\t\\x20-\\x7e]+");

    /** Headers that determine how the request is framed and understood. */
    private static final Set<String> RESERVED =
            Set.of("connection", "content-length", "content-type", "expect", "host", "transfer-encoding", "upgrade");

    /**
     * Reads a Secret, and ignores its other keys.
     *
     * @throws IllegalArgumentException with a message that names keys but no values
     */
    static HttpCredentials of(Map<String, String> secret) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String key : secret.keySet()) {
            if (key.startsWith(HEADER)) {
                String name = key.substring(HEADER.length());
                if (!NAME.matcher(name).matches() || RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
                    throw new IllegalArgumentException("the key " + key + " names a header that cannot be set");
                }
                headers.put(name, headerValue(secret, key));
            }
        }
        if (secret.containsKey(TOKEN) && headers.put("Authorization", "Bearer " + headerValue(secret, TOKEN)) != null) {
            throw new IllegalArgumentException("it has both token and header.Authorization");
        }
        String authorities = secret.get(AUTHORITIES);
        if (authorities == null && headers.isEmpty()) {
            throw new IllegalArgumentException("it has none of the keys token, header.<Name> and ca.crt");
        }
        if (authorities != null && !hasCertificates(authorities)) {
            throw new IllegalArgumentException("the key ca.crt must contain PEM certificates");
        }
        return new HttpCredentials(Map.copyOf(headers), authorities);
    }

    /** A Secret that was created from a file usually ends with a line break. */
    private static String headerValue(Map<String, String> secret, String key) {
        String value = secret.get(key).strip();
        if (!VALUE.matcher(value).matches()) {
            throw new IllegalArgumentException("the key " + key + " must contain one line of printable ASCII");
        }
        return value;
    }

    private static boolean hasCertificates(String pem) {
        try {
            return !CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .isEmpty();
        } catch (CertificateException invalid) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "HttpCredentials" + headers.keySet();
    }
}
