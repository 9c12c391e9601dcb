package dev.tepui.storage.mounted;

import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.task.Scheduler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * Loads the credentials for external systems from the file that the operator writes, and reloads them when it changes.
 * A missing file means that there are none. While the file is invalid, the previous credentials stay in effect. Logs
 * and error messages never include a value. Thread-safe.
 *
 * <pre>
 * {"secrets": {"name of the Secret": {"key": "value"}}}
 * </pre>
 */
public final class CredentialsFile implements ExternalCredentials {
    private record Secrets(Map<String, Map<String, String>> byName) {
        /** Omits the values. */
        @Override
        public String toString() {
            return "the Secrets " + new TreeSet<>(byName.keySet());
        }
    }

    private final MountedFiles<Secrets> file;

    private CredentialsFile(MountedFiles<Secrets> file) {
        this.file = file;
    }

    /**
     * Reads the file and starts watching it.
     *
     * @param path null for a node without credentials
     * @throws IllegalArgumentException if the file is unreadable or invalid
     */
    public static ExternalCredentials watch(Path path, Scheduler scheduler) {
        if (path == null) {
            return ExternalCredentials.NONE;
        }
        MountedFiles<Secrets> file = MountedFiles.of(
                "TEPUI_CREDENTIALS_FILE",
                path,
                (files, latest) -> parse(files.get(path.getFileName().toString())));
        file.watch(scheduler);
        return new CredentialsFile(file);
    }

    @Override
    public Map<String, String> find(String secretName) {
        return file.get().byName().get(secretName);
    }

    private static Secrets parse(byte[] contentOrNull) {
        Map<String, Map<String, String>> byName = new HashMap<>();
        if (contentOrNull != null) {
            try {
                as(JsonObject.class, new JsonObject(Buffer.buffer(contentOrNull)).getValue("secrets"))
                        .forEach(secret -> byName.put(secret.getKey(), values(secret.getValue())));
            } catch (DecodeException wrong) {
                // Its message may contain a value.
                throw invalidStructure();
            }
        }
        return new Secrets(byName);
    }

    private static Map<String, String> values(Object secret) {
        Map<String, String> values = new HashMap<>();
        as(JsonObject.class, secret).forEach(entry -> values.put(entry.getKey(), as(String.class, entry.getValue())));
        return Map.copyOf(values);
    }

    private static <T> T as(Class<T> type, Object value) {
        if (!type.isInstance(value)) {
            throw invalidStructure();
        }
        return type.cast(value);
    }

    private static IllegalArgumentException invalidStructure() {
        return new IllegalArgumentException(
                "the file must have the form {\"secrets\": {\"NAME\": {\"KEY\": \"TEXT\"}}}");
    }
}
