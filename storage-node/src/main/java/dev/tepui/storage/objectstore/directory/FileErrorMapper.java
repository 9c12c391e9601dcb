package dev.tepui.storage.objectstore.directory;

import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.task.FailureReason;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.util.Set;

/** Maps file system errors to object store exceptions with advice for the administrator. */
final class FileErrorMapper {
    /** The texts of ENAMETOOLONG, ENOTDIR and EISDIR, for which Java has no exception types. */
    private static final Set<String> INVALID_NAME = Set.of("File name too long", "Not a directory", "Is a directory");

    private FileErrorMapper() {}

    static ObjectStoreException of(String what, IOException failure) {
        String reason = failure instanceof FileSystemException file && file.getReason() != null
                ? file.getReason()
                : String.valueOf(failure.getMessage());
        if (reason.contains("No space left") || reason.contains("quota")) {
            return new ObjectStoreException(
                    Kind.FULL, "object store: " + what + ": the volume is full; expand it", failure);
        }
        if (failure instanceof AccessDeniedException || reason.contains("Read-only")) {
            return new ObjectStoreException(
                    Kind.DENIED,
                    "object store: " + what + ": permission denied; user " + System.getProperty("user.name")
                            + " needs write access",
                    failure);
        }
        if (failure instanceof FileAlreadyExistsException || INVALID_NAME.contains(reason)) {
            return new ObjectStoreException(
                    Kind.REJECTED,
                    "object store: " + what + ": the name is too long for the volume, or collides with an existing"
                            + " file or directory; choose another name [" + reason + "]",
                    failure);
        }
        return new ObjectStoreException(
                Kind.UNAVAILABLE, "object store: " + what + ": " + FailureReason.of(failure), failure);
    }

    static ObjectStoreException of(Kind kind, String message) {
        return new ObjectStoreException(kind, "object store: " + message, null);
    }
}
