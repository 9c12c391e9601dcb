package dev.tepui.storage.node;

import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Issuer;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.AccessSettings.SessionKey;
import dev.tepui.storage.model.identity.AccessSettings.StaticKey;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.mounted.MountedFiles;
import dev.tepui.storage.task.Scheduler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Loads the client authentication settings from the file that the operator writes. The file is reloaded at run time,
 * because a mounted Secret can change. If it becomes unreadable or invalid, the previous settings stay in effect. Error
 * messages never include its content. Thread-safe.
 *
 * <pre>
 * {"authentication": "None|Observe|Required",
 *  "keys": [{"id", "secret", "namespace", "serviceAccount"}],      both null for the account's own
 *  "tenantKeys": [{"account", "id", …}],                           separate, so that earlier releases ignore them
 *  "sessionKeys": [{"number", "key": base64}],
 *  "issuers": [{"issuer", "audience", "keys": JSON Web Key Set}],
 *  "audiences": [text]}                                            accepted from every issuer, besides its own
 * </pre>
 */
final class AccessFile implements Supplier<AccessSettings> {
    private static final int SESSION_KEY_BYTES = 32;

    /** Null if access control is disabled. */
    private final MountedFiles<AccessSettings> file;

    /**
     * Reads the file once, because a node must not start without its access settings.
     *
     * @param file the file, or null to disable access control
     * @throws IllegalArgumentException if it is unreadable or invalid
     */
    AccessFile(Path file) {
        this.file = file == null
                ? null
                : MountedFiles.of(
                        "TEPUI_ACCESS_FILE",
                        file,
                        (files, latest) -> parse(
                                MountedFiles.content(files, file.getFileName().toString())));
    }

    /** Returns the current settings. Non-blocking. */
    @Override
    public AccessSettings get() {
        return file == null ? AccessSettings.OPEN : file.get();
    }

    /** Starts watching the file for changes. */
    void watch(Scheduler scheduler) {
        if (file != null) {
            file.watch(scheduler);
        }
    }

    private static AccessSettings parse(byte[] bytes) {
        try {
            JsonObject json = new JsonObject(Buffer.buffer(bytes));
            return new AccessSettings(
                    mode(json.getString("authentication")),
                    Stream.of(
                                    each(json, "keys", key -> staticKey(Account.OWNER, key)),
                                    each(
                                            json,
                                            "tenantKeys",
                                            key -> staticKey(new Account(required(key, "account")), key)))
                            .flatMap(List::stream)
                            .toList(),
                    each(json, "sessionKeys", AccessFile::sessionKey),
                    each(json, "issuers", issuer -> issuers(issuer, json.getJsonArray("audiences", new JsonArray())))
                            .stream()
                            .flatMap(List::stream)
                            .toList());
        } catch (DecodeException | ClassCastException wrong) {
            // These exception messages may contain a secret.
            throw new IllegalArgumentException("the file does not have the expected JSON structure");
        }
    }

    private static Mode mode(String text) {
        for (Mode mode : Mode.values()) {
            if (mode.name().equalsIgnoreCase(text)) {
                return mode;
            }
        }
        throw new IllegalArgumentException("authentication must be None, Observe or Required");
    }

    private static <T> List<T> each(JsonObject json, String name, Function<JsonObject, T> read) {
        JsonArray array = json.getJsonArray(name, new JsonArray());
        return array.stream()
                .map(element -> read.apply(present((JsonObject) element, name)))
                .toList();
    }

    private static StaticKey staticKey(Account account, JsonObject key) {
        String namespace = key.getString("namespace");
        String serviceAccount = key.getString("serviceAccount");
        String id = required(key, "id");
        if ((namespace == null) != (serviceAccount == null)) {
            throw new IllegalArgumentException(
                    "key " + id + " must have both namespace and serviceAccount, or neither");
        }
        return new StaticKey(account, id, required(key, "secret"), namespace, serviceAccount);
    }

    private static SessionKey sessionKey(JsonObject key) {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(required(key, "key"));
        } catch (IllegalArgumentException wrong) {
            bytes = new byte[0];
        }
        if (bytes.length != SESSION_KEY_BYTES) {
            throw new IllegalArgumentException("session keys must be " + SESSION_KEY_BYTES + " bytes in base64");
        }
        return new SessionKey(present(key.getInteger("number"), "number"), bytes);
    }

    /** The pool's own audience comes first, because the rejection of a token names it. */
    private static List<Issuer> issuers(JsonObject issuer, JsonArray audiences) {
        String name = required(issuer, "issuer");
        String ofIssuer = required(issuer, "audience");
        String keys = present(issuer.getJsonObject("keys"), "keys").encode();
        return Stream.concat(audiences.stream().map(own -> present((String) own, "audiences")), Stream.of(ofIssuer))
                .map(audience -> new Issuer(name, audience, keys))
                .toList();
    }

    private static String required(JsonObject object, String name) {
        String value = object.getString(name);
        return present(value == null || value.isEmpty() ? null : value, name);
    }

    private static <T> T present(T value, String name) {
        if (value == null) {
            throw new IllegalArgumentException("the field " + name + " is missing");
        }
        return value;
    }
}
