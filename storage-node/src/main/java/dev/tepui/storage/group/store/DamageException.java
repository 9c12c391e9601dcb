package dev.tepui.storage.group.store;

import java.io.FileNotFoundException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Thrown when stored data cannot be read because it is damaged. Retrying on this member does not help. */
public final class DamageException extends StoreException {

    private final transient Damage damage;

    public DamageException(Damage damage, String message, Throwable cause) {
        super(message, cause);
        this.damage = damage;
    }

    public Damage damage() {
        return damage;
    }

    /** Whether a failed read shows damage, as opposed to an interrupt or a lack of permissions or file descriptors. */
    public static boolean indicatesDamage(Exception failure) {
        String message = String.valueOf(failure.getMessage());
        boolean cannotOpen = failure instanceof FileSystemException || failure instanceof FileNotFoundException;
        return cannotOpen
                ? failure instanceof NoSuchFileException || message.contains("Input/output error")
                : !(failure instanceof ClosedChannelException);
    }
}
