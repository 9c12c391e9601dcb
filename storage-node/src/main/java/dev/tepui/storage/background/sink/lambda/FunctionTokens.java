package dev.tepui.storage.background.sink.lambda;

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

    /** Returns the name of the Secret that holds a token, or null. The comparison takes constant time. */
    String authenticate(String tokenOrNull) {
        if (tokenOrNull == null) {
            return null;
        }
        byte[] presented = tokenOrNull.getBytes(StandardCharsets.UTF_8);
        for (String function : functions.get()) {
            String expected = tokenOf(function);
            if (expected != null && MessageDigest.isEqual(presented, expected.getBytes(StandardCharsets.UTF_8))) {
                return function;
            }
        }
        return null;
    }

    /** Whether this member has a usable token for the function. */
    boolean hasToken(String function) {
        return tokenOf(function) != null;
    }

    private String tokenOf(String function) {
        Map<String, String> secret = credentials.find(function);
        String token = secret == null ? "" : secret.getOrDefault("token", "").strip();
        return token.length() < LENGTH_MIN ? null : token;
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
