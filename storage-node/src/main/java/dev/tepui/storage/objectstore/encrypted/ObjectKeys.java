package dev.tepui.storage.objectstore.encrypted;

import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.encryption.KeyName;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the data keys of encrypted objects. Each member has one key for everything it writes. The key is also kept in
 * the object store as {@code keys/<pool>/<key id>}, wrapped with the pool's keys, so other members and any pool with
 * the same keys can read the objects. The keys of removed members are retained as long as their objects may exist.
 */
public final class ObjectKeys {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectKeys.class);
    static final KeyName KEY = new KeyName("objects");
    static final String DIRECTORY = "keys/";

    /**
     * A data key and the object that stores it.
     *
     * @param name the object name
     */
    record NamedKey(String name, DataKey key) {}

    private final ObjectStore store;
    private final KeyRing ring;
    private final Supplier<Optional<String>> pool;
    private final PoolVersion version;
    private final Map<String, DataKey> others = new ConcurrentHashMap<>();
    private volatile NamedKey own;
    /** The pool keys with which all data keys are wrapped; null if unknown. */
    private volatile String protectedBy;

    /**
     * Creates the instance without accessing the store.
     *
     * @param store the unencrypted store that holds the keys, which are already wrapped
     * @param pool supplies the pool ID; empty while the member belongs to no pool
     */
    public ObjectKeys(ObjectStore store, KeyRing ring, Supplier<Optional<String>> pool, PoolVersion version) {
        this.store = store;
        this.ring = ring;
        this.pool = pool;
        this.version = version;
    }

    /**
     * Returns this member's key. Empty while objects must be written in plaintext, because not all members could read
     * encrypted ones.
     */
    Optional<NamedKey> forWriting() {
        Optional<String> id = pool.get();
        if (id.isEmpty() || !ring.canOthersRead()) {
            return Optional.empty();
        }
        if (own == null) {
            KeyRing.Parcel parcel = ring.shared(KEY);
            NamedKey named =
                    new NamedKey(DIRECTORY + id.get() + "/" + parcel.key().id(), parcel.key());
            // Store the key before encrypting anything with it.
            if (!isStored(named.name())) {
                write(named.name(), parcel.wrapped());
            }
            own = named;
        }
        return Optional.of(own);
    }

    /** Whether an earlier process has stored the key in a readable form. */
    private boolean isStored(String name) {
        try {
            forReading(name);
            return true;
        } catch (PoolKeyException | EncodingException unreadable) {
            return false;
        } catch (ObjectStoreException failure) {
            if (failure.kind() != Kind.NO_SUCH_OBJECT) {
                throw failure;
            }
            return false;
        }
    }

    /**
     * Returns the key stored in the named object.
     *
     * @throws PoolKeyException if this pool does not have the key that wraps it
     */
    DataKey forReading(String name) {
        return others.computeIfAbsent(
                name, key -> ring.openShared(KEY, StoredKey.find(store, key).read()));
    }

    /** Never fails with {@code Kind.LOCKED}, which the writer of an encrypted object would attribute to that object. */
    private void write(String name, byte[] wrapped) {
        if (store.tryPut(name, wrapped)) {
            return;
        }
        if (!version.supports(PoolFeature.KEY_SUPPLEMENTS)) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE,
                    "the data key " + name + " is locked, and can be rewrapped only when all members of the pool have"
                            + " been upgraded",
                    null);
        }
        store.putOnce(StoredKey.supplementOf(name, wrapped), wrapped);
    }

    /**
     * Rewraps all data keys with the pool's current keys after a key rotation. Call it periodically. Blocks.
     *
     * @throws ObjectStoreException if the store fails; the caller should retry
     */
    public void refresh() {
        String now = ring.poolKeys();
        Optional<String> id = pool.get();
        if (id.isEmpty() || now.equals(protectedBy)) {
            return;
        }
        for (StoredKey key : StoredKey.list(store, DIRECTORY)) {
            String name = key.name();
            boolean isOwn = name.startsWith(DIRECTORY + id.get() + "/");
            try {
                Optional<byte[]> changed = ring.rewrapShared(KEY, key.read(), isOwn);
                changed.ifPresent(wrapped -> write(name, wrapped));
            } catch (PoolKeyException | EncodingException unreadable) {
                if (isOwn) {
                    LOG.warn(
                            "cannot decrypt a data key, so some backups are unreadable file={} reason={}",
                            name,
                            unreadable.getMessage());
                }
            }
        }
        protectedBy = now;
    }

    /** Returns whether the stored keys need only the pool's current keys. */
    public boolean areUpToDate() {
        return ring.poolKeys().equals(protectedBy);
    }
}
