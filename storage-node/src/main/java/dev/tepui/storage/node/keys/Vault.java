package dev.tepui.storage.node.keys;

import dev.tepui.storage.group.encryption.KeyService;
import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.node.keys.KeyServiceHttpClient.Request;
import dev.tepui.storage.wire.http.TrustManagers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * A {@link KeyService} that decrypts the pool's keys with Vault's transit engine. The member authenticates with its
 * pod's token for each key, and keeps nothing from Vault except the decrypted key.
 */
public final class Vault implements KeyService {
    private static final String TOKEN = "token";
    private static final String CAS = "ca.crt";

    /**
     * The Vault connection and authentication settings.
     *
     * @param address the URL, without {@code /v1}
     * @param key the path of the transit engine and the key name, such as {@code transit/tepui}
     * @param role the path of the auth method and the role name, such as {@code kubernetes/tepui}
     * @param namespace the Vault namespace; empty for none
     * @param directory the directory with the pod's token in {@code token} and, unless Java's default trust store
     *     applies, the trusted CAs in {@code ca.crt}
     */
    public record Settings(URI address, String key, String role, String namespace, Path directory) {}

    private final Settings settings;

    /** Sends no request. */
    public Vault(Settings settings) {
        this.settings = settings;
    }

    @Override
    public byte[] open(String sealed) {
        try (KeyServiceHttpClient questions =
                new KeyServiceHttpClient("Vault at " + settings.address(), Vault::reason, trust())) {
            Request login = new Request(
                    "to authenticate as " + settings.role(),
                    path("auth/" + first(settings.role()) + "/login"),
                    headers(null),
                    new JsonObject().put("role", last(settings.role())).put("jwt", token()));
            String token = questions.fetchString(login, "auth", "client_token");
            Request decryption = new Request(
                    "to decrypt with " + settings.key(),
                    path(first(settings.key()) + "/decrypt/" + last(settings.key())),
                    headers(token),
                    new JsonObject().put("ciphertext", sealed));
            return questions.fetchKey(decryption, "data", "plaintext");
        }
    }

    private Map<String, String> headers(String tokenOrNull) {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
        if (tokenOrNull != null) {
            headers.put("X-Vault-Token", tokenOrNull);
        }
        if (!settings.namespace().isEmpty()) {
            headers.put("X-Vault-Namespace", settings.namespace());
        }
        return headers;
    }

    private URI path(String path) {
        return URI.create(settings.address().toString().replaceFirst("/+$", "") + "/v1/" + path);
    }

    private static String first(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    private static String last(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private String token() {
        try {
            return Files.readString(settings.directory().resolve(TOKEN)).strip();
        } catch (IOException missing) {
            throw new PoolKeyException("cannot read the pod's token for Vault: " + FailureText.of(missing), true);
        }
    }

    /** Returns null to use Java's default trust store. */
    private SSLContext trust() {
        Path file = settings.directory().resolve(CAS);
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {TrustManagers.of(Files.readAllBytes(file))}, null);
            return context;
        } catch (NoSuchFileException none) {
            return null;
        } catch (IOException | GeneralSecurityException unusable) {
            throw new PoolKeyException(
                    "the certificates in " + file + " cannot be used: " + FailureText.of(unusable), true);
        }
    }

    private static String reason(JsonObject response) {
        JsonArray errors = response.getJsonArray("errors");
        return errors == null || errors.isEmpty()
                ? null
                : errors.stream().map(String::valueOf).collect(Collectors.joining("; "));
    }
}
