package dev.tepui.storage.group.store;

/** Thrown when stored data cannot be read because it is corrupt or the volume reports an error. */
public final class DamageException extends StoreException {

    private final transient Damage damage;

    public DamageException(Damage damage, String message, Throwable cause) {
        super(message, cause);
        this.damage = damage;
    }

    public Damage damage() {
        return damage;
    }
}
