package dev.tepui.storage.group.encryption;

import dev.tepui.storage.group.scrub.SmallFiles;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.EncodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data keys with which a member encrypts its files: one for the items of each table, so that it can be destroyed
 * with the table, and one for each other part. The member generates them randomly. They are stored next to the data in
 * files named {@code <part>-<table>}, wrapped with the pool's keys (envelope encryption); see {@link WrappedKey}.
 *
 * <p>A key is durable before anything is encrypted with it. Thread-safe; creating and destroying keys blocks.
 */
public final class KeyRing {
    private static final Logger LOG = LoggerFactory.getLogger(KeyRing.class);

    /** Data sent from one member to another has its own key. */
    private static final String PARCEL = "parcel";

    private static final KeyName OF_THIS_PROCESS = new KeyName("process");

    /** A data key and the wrapped form in its file. */
    private record StoredKey(DataKey key, WrappedKey wrapped) {}

    /**
     * A key for files that other members read.
     *
     * @param wrapped the wrapped key, which is sent with the files
     */
    public record Parcel(DataKey key, byte[] wrapped) {}

    /**
     * A member's key rotation status.
     *
     * @param current the pool's current key
     * @param removable the other keys that this member no longer needs
     * @param problem why a change of the keys cannot be applied; null if it can
     */
    public record State(String current, List<String> removable, String problem) {
        /** Returns a copy without removable keys, for when something else still needs them. */
        public State withoutRemovable() {
            return new State(current, List.of(), problem);
        }
    }

    private final KeyFiles files;
    private final Path source;
    private final KeyService service;
    private final Map<KeyName, StoredKey> keys = new ConcurrentHashMap<>();
    private final Set<KeyName> destroyed = ConcurrentHashMap.newKeySet();
    private volatile PoolKeys poolKeys;
    /** Includes the keys that this process was given earlier, so that it can still read what they protect. */
    private volatile PoolKeys known;

    private volatile BooleanSupplier othersCanRead = () -> true;
    private volatile String problem;

    private KeyRing(KeyFiles files, Path source, KeyService service, PoolKeys poolKeys) {
        this.files = files;
        this.source = source;
        this.service = service;
        this.poolKeys = poolKeys;
        this.known = poolKeys;
    }

    /**
     * Opens a member's keys.
     *
     * @param directory the key directory; need not exist
     * @param source the directory of the pool's keys, see {@link PoolKeys#read}; null if the member was given none
     * @param service decrypts the pool's keys; null if they are not encrypted
     * @return empty if nothing is encrypted here and encryption is not configured
     * @throws PoolKeyException if the pool's keys are not those that wrap the member's keys
     * @throws StoreException if the directory is corrupt or unreadable
     */
    public static Optional<KeyRing> open(Path directory, Path source, KeyService service) {
        KeyFiles files = new KeyFiles(directory);
        Map<String, byte[]> found = files.readAll();
        if (source == null && found.isEmpty()) {
            return Optional.empty();
        }
        KeyService opened = service == null ? null : new UnwrappedKeyCache(service, KeyRing::nowMillis);
        PoolKeys given = source == null ? new PoolKeys(List.of()) : PoolKeys.read(source, opened);
        KeyRing ring = new KeyRing(files, source, opened, given);
        found.forEach(ring::load);
        ring.rewrapAll();
        return Optional.of(ring);
    }

    /** Opens a member's keys with unencrypted pool keys. */
    public static Optional<KeyRing> open(Path directory, Path source) {
        return open(directory, source, null);
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /**
     * Returns a ring with one ephemeral key, for files that only this process reads. They are unreadable after it
     * exits.
     */
    public static KeyRing ofThisProcess() {
        return new KeyRing(null, null, null, new PoolKeys(List.of()));
    }

    private void load(String file, byte[] content) {
        try {
            WrappedKey wrapped = WrappedKey.decode(content);
            keys.put(KeyName.parse(file), new StoredKey(new DataKey(file, wrapped.unwrap(file, known)), wrapped));
        } catch (PoolKeyException other) {
            String was = known.keys().isEmpty() ? "was given no key" : "was given " + known;
            throw new PoolKeyException("this member cannot decrypt its files: it needs "
                    + wanted(content) + ", but " + was + ". Restore the key to the Secret that the pool's"
                    + " spec.encryption names. Nothing was changed.");
        } catch (EncodingException | NumberFormatException damaged) {
            Path path = files.directory().resolve(file);
            throw new DamageException(
                    new Damage(Damage.Extent.DIRECTORY, Damage.Finder.STARTUP, path),
                    "the key " + path + " is damaged: " + damaged.getMessage() + ". Nothing was changed.",
                    damaged);
        }
    }

    private static String wanted(byte[] content) {
        return WrappedKey.decode(content).requiredKeys();
    }

    /** Returns the key for writing, and creates it if necessary. */
    public DataKey forWriting(KeyName wanted) {
        KeyName name = files == null ? OF_THIS_PROCESS : wanted;
        StoredKey kept = keys.get(name);
        return (kept == null ? keys.computeIfAbsent(name, this::make) : kept).key();
    }

    private StoredKey make(KeyName name) {
        byte[] secret = DataKey.random(Aes.KEY_BYTES);
        WrappedKey wrapped = WrappedKey.wrap(secret, name.toString(), poolKeys);
        if (files != null) {
            files.write(name.toString(), wrapped.encode());
        }
        return new StoredKey(new DataKey(name.toString(), secret), wrapped);
    }

    /** Decrypts a value stored at {@code place}; see {@link DataKey#open}. */
    public byte[] open(KeyName name, byte[] place, byte[] value) {
        if (!DataKey.isSealed(value)) {
            return value;
        }
        StoredKey kept = keys.get(files == null ? OF_THIS_PROCESS : name);
        if (kept == null) {
            throw new StoreException("a value of " + name + " is encrypted, but its key has been deleted", null);
        }
        return kept.key().open(place, value);
    }

    /**
     * Returns a key's file. Empty if this process has destroyed the key, whose values an old snapshot may still see.
     */
    public Optional<Path> expectedFile(KeyName name) {
        return files == null || destroyed.contains(name)
                ? Optional.empty()
                : Optional.of(files.directory().resolve(name.toString()));
    }

    /** Rewrites the key files that differ from the keys in memory. Blocks. */
    public void verifyFiles(DamageReports reports) {
        for (KeyName name : names()) {
            keys.computeIfPresent(name, (same, kept) -> {
                SmallFiles.verify(
                        files.directory().resolve(name.toString()),
                        kept.wrapped().encode(),
                        reports);
                return kept;
            });
        }
    }

    /** Returns the names of all keys. */
    public Set<KeyName> names() {
        return Set.copyOf(keys.keySet());
    }

    /** Returns the number of values encrypted with a key since the start. */
    public long sealedCount(KeyName name) {
        StoredKey kept = keys.get(name);
        return kept == null ? 0 : kept.key().sealedCount();
    }

    /** Destroys a key, which makes everything encrypted with it unreadable. It must not be in use for writing. */
    public void destroy(KeyName name) {
        destroyed.add(name);
        if (keys.remove(name) != null && files != null) {
            files.delete(name.toString());
        }
    }

    /**
     * Sets the check that runs before data is encrypted for other members: whether all members have the pool's keys.
     * The check may block.
     */
    public void setReaderCheck(BooleanSupplier readers) {
        othersCanRead = readers;
    }

    /** Whether all members can read what is encrypted for them. May block. */
    public boolean canOthersRead() {
        return othersCanRead.getAsBoolean();
    }

    /** Returns a key of this member in a form that others can unwrap, and creates it if necessary. */
    public Parcel shared(KeyName name) {
        DataKey key = forWriting(name);
        return new Parcel(key, keys.get(name).wrapped().encode());
    }

    /**
     * Unwraps a key that another member has shared.
     *
     * @throws PoolKeyException if this member lacks a pool key that unwraps it
     */
    public DataKey openShared(KeyName name, byte[] wrapped) {
        return new DataKey(name.toString(), WrappedKey.decode(wrapped).unwrap(name.toString(), known));
    }

    /**
     * Rewraps a shared key with the pool's current keys; empty if it is already up to date. A wrapping with a newer
     * key, which another member may know, is kept.
     *
     * @param isOwn false for a key of another pool, which keeps all its existing wrappings
     * @throws PoolKeyException if this member lacks a pool key that unwraps it
     */
    public Optional<byte[]> rewrapShared(KeyName name, byte[] wrapped, boolean isOwn) {
        WrappedKey before = WrappedKey.decode(wrapped);
        byte[] secret = before.unwrap(name.toString(), known);
        WrappedKey after = before.with(WrappedKey.wrap(secret, name.toString(), poolKeys), isOwn);
        return after.fingerprints().equals(before.fingerprints()) ? Optional.empty() : Optional.of(after.encode());
    }

    /**
     * Combines the wrapped forms of one shared key, so that the pool keys of each open the result. Damaged ones are
     * skipped.
     *
     * @throws EncodingException if all are damaged
     */
    public static byte[] mergeShared(List<byte[]> forms) {
        WrappedKey merged = new WrappedKey(List.of());
        EncodingException damage = null;
        for (byte[] form : forms) {
            try {
                merged = merged.and(WrappedKey.decode(form));
            } catch (EncodingException damaged) {
                damage = damaged;
            }
        }
        if (damage != null && merged.copies().isEmpty()) {
            throw damage;
        }
        return merged.encode();
    }

    /** The names and fingerprints of the pool keys that open a shared key. */
    public static String keysNeededFor(byte[] wrapped) {
        return WrappedKey.decode(wrapped).requiredKeys();
    }

    /** Returns a description of the pool's current keys. */
    public String poolKeys() {
        return poolKeys.toString();
    }

    /**
     * Creates a key for files that another member will read. Empty while some members lack the pool's keys, because
     * enabling encryption causes a rolling restart, during which members must still exchange data.
     */
    public Optional<Parcel> newParcel() {
        if (!canOthersRead()) {
            return Optional.empty();
        }
        byte[] secret = DataKey.random(Aes.KEY_BYTES);
        byte[] wrapped = WrappedKey.wrap(secret, PARCEL, poolKeys).encode();
        return Optional.of(new Parcel(new DataKey(PARCEL, secret), wrapped));
    }

    /**
     * Unwraps the key of files that another member has written.
     *
     * @throws PoolKeyException if this member lacks a pool key that unwraps it
     */
    public DataKey openParcel(byte[] wrapped) {
        return new DataKey(PARCEL, WrappedKey.decode(wrapped).unwrap(PARCEL, known));
    }

    /** Reloads the pool's keys and applies any key rotation. Call it periodically. Blocks. */
    public synchronized void refresh() {
        if (source == null) {
            return;
        }
        try {
            PoolKeys found = PoolKeys.read(source, service);
            if (!found.fingerprints().equals(poolKeys.fingerprints())) {
                LOG.info("the pool's encryption keys changed keys={}", found);
            }
            known = found.and(known);
            poolKeys = found;
            rewrapAll();
            problem = null;
        } catch (PoolKeyException | StoreException e) {
            if (!e.getMessage().equals(problem)) {
                LOG.warn(
                        "cannot reload the pool's encryption keys; keeping the current ones keys={} reason={}",
                        poolKeys,
                        e.getMessage());
            }
            problem = e.getMessage();
        }
    }

    /** Rewraps all data keys with the pool's current keys. */
    private void rewrapAll() {
        if (files == null || poolKeys.keys().isEmpty()) {
            return;
        }
        Set<String> wanted = poolKeys.fingerprints();
        for (KeyName name : names()) {
            keys.computeIfPresent(name, (same, kept) -> {
                if (kept.wrapped().fingerprints().equals(wanted)) {
                    return kept;
                }
                WrappedKey wrapped = WrappedKey.wrap(kept.key().secret(), name.toString(), poolKeys);
                files.write(name.toString(), wrapped.encode());
                return new StoredKey(kept.key(), wrapped);
            });
        }
    }

    /** Returns the key rotation status. */
    public State state() {
        PoolKeys now = poolKeys;
        Set<String> wanted = now.fingerprints();
        boolean followed = keys.values().stream()
                .allMatch(kept -> kept.wrapped().fingerprints().equals(wanted));
        List<String> others = now.keys().stream().skip(1).map(PoolKey::name).collect(Collectors.toList());
        return new State(now.keys().getFirst().toString(), followed ? others : List.of(), problem);
    }
}
