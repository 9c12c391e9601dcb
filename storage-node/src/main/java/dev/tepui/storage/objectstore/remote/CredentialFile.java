package dev.tepui.storage.objectstore.remote;

import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.task.FailureReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A key of a mounted Secret, and what a client derives from it. Each use reads the file, which may change. Thread-safe.
 */
public final class CredentialFile<T> {
    /** Rejects content by throwing. The exception is not reported, because it may quote the content. */
    public interface Parser<T> {
        T parse(String content) throws IOException;
    }

    private final Path file;
    private final Parser<T> parser;
    private String content;
    private T parsed;

    public CredentialFile(Path file, Parser<T> parser) {
        this.file = file;
        this.parser = parser;
    }

    public synchronized T current() {
        String latest = read();
        if (!latest.equals(content)) {
            try {
                parsed = parser.parse(latest);
            } catch (IOException | RuntimeException malformed) {
                throw new ObjectStoreException(
                        Kind.CREDENTIALS,
                        "object store: the key " + file.getFileName() + " of the Secret is malformed; correct it",
                        null);
            }
            content = latest;
        }
        return parsed;
    }

    private String read() {
        try {
            return Files.readString(file).strip();
        } catch (IOException missing) {
            throw new ObjectStoreException(
                    Kind.CREDENTIALS,
                    "object store: no credentials: the Secret must have the key " + file.getFileName() + " ("
                            + FailureReason.of(missing) + ")",
                    missing);
        }
    }
}
