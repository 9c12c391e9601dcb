package dev.tepui.storage.admin;

import dev.tepui.admin.MetricsKey;
import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.mounted.MountedFiles;
import dev.tepui.storage.task.Scheduler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.function.Supplier;

/** The pool's bearer token for the admin API, reloaded when its file changes. Thread-safe. */
public final class AdminToken implements Supplier<String> {
    private static final String SCHEME = "Bearer ";

    private record Token(String text) {
        /** Omits the secret. */
        @Override
        public String toString() {
            return "an admin token";
        }
    }

    /** Null when no token is needed. */
    private final MountedFiles<Token> file;

    /**
     * Reads the file and starts watching it.
     *
     * @param file the token file; null if no token is needed
     * @throws IllegalArgumentException if it is unreadable or empty
     */
    public AdminToken(Path file, Scheduler scheduler) {
        this.file = file == null
                ? null
                : MountedFiles.of(
                        "TEPUI_ADMIN_TOKEN_FILE",
                        file,
                        (files, latest) -> token(
                                MountedFiles.content(files, file.getFileName().toString())));
        if (file != null) {
            this.file.watch(scheduler);
        }
    }

    private static Token token(byte[] content) {
        String text = new String(content, StandardCharsets.UTF_8).strip();
        if (text.isEmpty()) {
            throw new IllegalArgumentException("the admin token is empty");
        }
        return new Token(text);
    }

    /** The token, empty when none is needed. */
    @Override
    public String get() {
        return file == null ? "" : file.get().text();
    }

    /** Whether a scrape with this {@link MetricsKey}, which may be null, may see the metrics of tenants. */
    public boolean acceptsMetricsKey(String key) {
        String token = get();
        return token.isEmpty()
                || key != null && MessageDigest.isEqual(Digests.sha256(key), Digests.sha256(MetricsKey.of(token)));
    }

    /** Whether an Authorization header (may be null) carries the token. The comparison takes constant time. */
    public boolean accepts(String authorization) {
        String expected = get();
        if (expected.isEmpty()) {
            return true;
        }
        String given = authorization != null && authorization.startsWith(SCHEME)
                ? authorization.substring(SCHEME.length())
                : "";
        return MessageDigest.isEqual(Digests.sha256(given), Digests.sha256(expected));
    }
}
