package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.table.SinkTarget;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Authenticates function instances by the tokens in the Secrets of function sinks. Thread-safe and non-blocking. */
public final class FunctionTokens {
    /** Shorter tokens could be guessed, so they authorize nothing. */
    static final int LENGTH_MIN = 32;

    private final Supplier<List<String>> functions;
    private final ExternalCredentials credentials;

    /** {@code functions} supplies the names of the Secrets of all function sinks. */
    FunctionTokens(Supplier<List<String>> functions, ExternalCredentials credentials) {
        this.functions = functions;
        this.credentials = credentials;
    }

    /** Accepts the tokens of the function sinks in the current catalogue. */
    public static FunctionTokens of(Supplier<Catalogue> catalogue, ExternalCredentials credentials) {
        return new FunctionTokens(new SecretNames(catalogue), credentials);
    }

    /**
     * The content of a function sink's Secret.
     *
     * @param table the only table whose changes the token may receive; empty if the Secret names none
     */
    record Grant(String secret, String token, String table) {
        /** Identifies the function between members, which may hold different versions of the Secret. */
        String function() {
            return table.isEmpty() ? secret : secret + "/" + table;
        }

        boolean permits(String tableName) {
            return table.isEmpty() || table.equals(tableName);
        }

        @Override
        public String toString() {
            return function();
        }
    }

    /** Returns the name of a function's Secret. */
    static String secretOf(String function) {
        int end = function.indexOf('/');
        return end < 0 ? function : function.substring(0, end);
    }

    /** Returns the function that a token belongs to, or null. The comparison takes constant time. */
    String authenticate(String tokenOrNull) {
        if (tokenOrNull == null) {
            return null;
        }
        byte[] presented = tokenOrNull.getBytes(StandardCharsets.UTF_8);
        for (String secret : functions.get()) {
            Grant grant = find(secret);
            if (grant != null && MessageDigest.isEqual(presented, grant.token().getBytes(StandardCharsets.UTF_8))) {
                return grant.function();
            }
        }
        return null;
    }

    /** Returns null unless this member has the Secret with a usable token. */
    Grant find(String secret) {
        Map<String, String> values = credentials.find(secret);
        String token = values == null ? "" : values.getOrDefault("token", "").strip();
        return token.length() < LENGTH_MIN
                ? null
                : new Grant(secret, token, values.getOrDefault("table", "").strip());
    }

    /** Scans the tables only when the catalogue has changed. */
    private static final class SecretNames implements Supplier<List<String>> {
        private final Supplier<Catalogue> catalogue;
        private Catalogue scanned;
        private List<String> names;

        SecretNames(Supplier<Catalogue> catalogue) {
            this.catalogue = catalogue;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // A catalogue is immutable, and equals would compare all tables.
        public synchronized List<String> get() {
            Catalogue current = catalogue.get();
            if (current != scanned) {
                names = current.allTables().stream()
                        .flatMap(table -> table.consumers().sinks().wanted().stream())
                        .map(sink -> sink.sink().endpoint())
                        .filter(endpoint -> endpoint.target() instanceof SinkTarget.Function)
                        .map(endpoint -> endpoint.credentialsSecretName())
                        .distinct()
                        .toList();
                scanned = current;
            }
            return names;
        }
    }
}
