package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.task.OperationalException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates a Secret into the TLS and SASL settings of a producer. Pure.
 *
 * <p>Only known keys are read. Kafka's own settings can name classes, files and URLs, so a Secret must never supply
 * them directly.
 */
final class SecuritySettings {
    private static final String PROTOCOL = "security.protocol";
    private static final String MECHANISM = "sasl.mechanism";
    private static final List<String> PROTOCOLS = List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");
    private static final String PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";
    private static final String SCRAM_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";
    private static final Pattern SCRAM_LOGIN =
            Pattern.compile(Pattern.quote(SCRAM_MODULE) + " required username=\"([^\"]+)\"");

    /** The Secret's keys do not form valid settings. The message contains none of its values. */
    static final class InvalidSecretException extends OperationalException {
        InvalidSecretException(String message) {
            super(message);
        }
    }

    private SecuritySettings() {}

    /**
     * Returns the producer's settings, which are confidential. TLS is used unless the Secret disables it.
     *
     * @throws InvalidSecretException if a key is missing or has an unsupported value
     */
    static Map<String, String> of(Map<String, String> given) {
        Map<String, String> secret = withStrimziKeys(given);
        boolean hasLogin = has(secret, "username") || has(secret, "password") || has(secret, MECHANISM);
        String protocol = has(secret, PROTOCOL) ? oneOf(secret, PROTOCOL, PROTOCOLS) : hasLogin ? "SASL_SSL" : "SSL";
        Map<String, String> settings = new HashMap<>(Map.of(PROTOCOL, protocol));
        if (protocol.startsWith("SASL_")) {
            settings.putAll(sasl(secret));
        } else if (has(secret, "username")) {
            throw new InvalidSecretException("username requires the security.protocol SASL_SSL or SASL_PLAINTEXT");
        }
        if (protocol.endsWith("SSL")) {
            settings.putAll(tls(secret));
        }
        return Map.copyOf(settings);
    }

    /** Adds the usual keys for those of a KafkaUser's Secret. Only the user name is taken from its JAAS text. */
    private static Map<String, String> withStrimziKeys(Map<String, String> given) {
        Map<String, String> secret = new HashMap<>(given);
        if (has(given, "user.key") && !has(given, "tls.key")) {
            secret.put("tls.key", given.get("user.key"));
            secret.put("tls.crt", given.getOrDefault("user.crt", ""));
        }
        Matcher login = SCRAM_LOGIN.matcher(given.getOrDefault("sasl.jaas.config", ""));
        if (!has(given, "username") && has(given, "password") && login.lookingAt()) {
            secret.put("username", login.group(1));
            secret.putIfAbsent(MECHANISM, "SCRAM-SHA-512");
        }
        return secret;
    }

    private static Map<String, String> sasl(Map<String, String> secret) {
        String mechanism = oneOf(secret, MECHANISM, MECHANISMS);
        String login = (mechanism.equals("PLAIN") ? PLAIN_MODULE : SCRAM_MODULE)
                + " required username=" + quoted(required(secret, "username"))
                + " password=" + quoted(required(secret, "password")) + ";";
        return Map.of(MECHANISM, mechanism, "sasl.jaas.config", login);
    }

    private static Map<String, String> tls(Map<String, String> secret) {
        Map<String, String> settings = new HashMap<>();
        if (has(secret, "ca.crt")) {
            settings.put("ssl.truststore.type", "PEM");
            settings.put("ssl.truststore.certificates", required(secret, "ca.crt"));
        }
        if (has(secret, "tls.crt") || has(secret, "tls.key")) {
            String key = required(secret, "tls.key");
            if (!key.contains("-----BEGIN PRIVATE KEY-----")) {
                throw new InvalidSecretException("tls.key must be an unencrypted PKCS #8 key in PEM format");
            }
            settings.put("ssl.keystore.type", "PEM");
            settings.put("ssl.keystore.key", key);
            settings.put("ssl.keystore.certificate.chain", required(secret, "tls.crt"));
        }
        return settings;
    }

    /** Returns a JAAS string literal. A quote or a line break would otherwise end it. */
    private static String quoted(String value) {
        return '"'
                + value.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }

    private static boolean has(Map<String, String> secret, String key) {
        return !secret.getOrDefault(key, "").isBlank();
    }

    private static String required(Map<String, String> secret, String key) {
        if (!has(secret, key)) {
            throw new InvalidSecretException("the key " + key + " is missing");
        }
        return secret.get(key).strip();
    }

    private static String oneOf(Map<String, String> secret, String key, List<String> allowed) {
        String value = secret.getOrDefault(key, "").strip();
        if (!allowed.contains(value)) {
            throw new InvalidSecretException(key + " must be one of " + String.join(", ", allowed));
        }
        return value;
    }
}
