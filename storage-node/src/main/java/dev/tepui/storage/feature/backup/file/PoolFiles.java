package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.task.FailureReason;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the metadata that a pool keeps in the object store next to its archives. If the pool is lost,
 * another pool uses it to find them:
 *
 * <pre>
 * pools/&lt;pool&gt;/backups/&lt;id&gt;    a backup that is complete
 * pools/&lt;pool&gt;/states/&lt;rank&gt;   which tables it has, see {@link PoolState}
 * pools/&lt;pool&gt;/inventories/&lt;rank&gt;   which tables a successor holds back, see {@link PoolInventory}
 * catalogues/&lt;pool&gt;           its first state, by which other pools discover it
 * </pre>
 *
 * No object is overwritten, because stores limit the versions of an object or lock it. The rank of a state is 2^63 - 1
 * minus the catalogue's version, so a listing begins with the newest state however many old ones remain.
 *
 * <p>Before pool version 9, {@code catalogues/<pool>} was overwritten with every state, and {@code versions/<pool>}
 * with the catalogue's version as a varint.
 *
 * <p>These objects stay in the object store for years: never change the format. Methods block and throw
 * {@link ObjectStoreException}.
 */
public record PoolFiles(ObjectStore store, String pool) {
    private static final Logger LOG = LoggerFactory.getLogger(PoolFiles.class);
    private static final String POOLS = "catalogues/";
    private static final String VERSIONS = "versions/";

    /** Number of states retained, so that a damaged one costs only a minute of recovery points. */
    private static final int STATES_KEPT = 10;

    /** Records a completed backup, unless the store already has an identical description. */
    public void put(Backup backup) {
        if (backup.equals(getIfIntact(backups() + backup.id(), BackupCodec::getBackup))) {
            return;
        }
        BinaryWriter out = new BinaryWriter(512);
        BackupCodec.put(out, backup);
        put(backups() + backup.id(), out);
    }

    /** Deletes a backup's description unless it is locked, but not its archive. */
    public void deleteBackup(String id) {
        store.tryDelete(backups() + id);
    }

    /** Returns the IDs of all recorded backups. */
    public List<String> backupIds() {
        return names(backups()).stream()
                .map(name -> name.substring(backups().length()))
                .toList();
    }

    /** Reads a recorded backup. */
    public Backup backup(String id) {
        return get(backups() + id, BackupCodec::getBackup);
    }

    private String backups() {
        return "pools/" + pool + "/backups/";
    }

    /**
     * Adds a state.
     *
     * @param version the catalogue version; greater than that of every earlier state
     */
    public void add(PoolState state, long version) {
        put(states() + rank(version), encode(state));
        if (!names(POOLS + pool).contains(POOLS + pool)) {
            put(POOLS + pool, encode(state));
        }
    }

    /** Adds the inventory that the pool has at that version of the catalogue. */
    public void add(PoolInventory inventory, long version) {
        put(inventories() + rank(version), inventory.encode());
    }

    /** The newest inventory; null if the pool has written none, or if it is damaged. An older one would miss tables. */
    public PoolInventory inventory() {
        List<String> newest = newest(inventories(), 1);
        return newest.isEmpty() ? null : getIfIntact(newest.getFirst(), PoolInventory::get);
    }

    private static String rank(long version) {
        return String.format(Locale.ROOT, "%019d", Long.MAX_VALUE - version);
    }

    private String inventories() {
        return "pools/" + pool + "/inventories/";
    }

    private static BinaryWriter encode(PoolState state) {
        BinaryWriter out = new BinaryWriter(4_096);
        state.put(out);
        return out;
    }

    /**
     * The newest state; null when the pool has written none.
     *
     * @throws ObjectStoreException of kind DAMAGED if that state is damaged
     */
    public PoolState state() {
        List<String> newest = newest(states(), 1);
        return newest.isEmpty() ? getIfPresent(POOLS + pool, PoolState::get) : get(newest.getFirst(), PoolState::get);
    }

    /** The newest state that is intact, which may lack recent recovery points; null if there is none. */
    public PoolState intactState() {
        List<String> names = newest(states(), STATES_KEPT);
        // The discovery object is no fallback for damaged states, because it may be years old.
        return (names.isEmpty() ? Stream.of(POOLS + pool) : names.stream())
                .map(name -> getIfIntact(name, PoolState::get))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** The catalogue's version at the newest state; 0 when there is none. */
    public long version() {
        List<String> newest = newest(states(), 1);
        return newest.isEmpty()
                ? Objects.requireNonNullElse(getIfPresent(VERSIONS + pool, BinaryReader::getVarint), 0L)
                : Long.MAX_VALUE - Long.parseLong(newest.getFirst().substring(states().length()));
    }

    /** Deletes all but the newest states and inventories, unless they are locked. */
    public void deleteOldStates() {
        for (String folder : List.of(states(), inventories(), ends())) {
            List<String> old =
                    newest(folder, Integer.MAX_VALUE).stream().skip(STATES_KEPT).toList();
            store.tryDeleteAll(old.reversed());
        }
    }

    private List<String> newest(String folder, int count) {
        List<String> names = new ArrayList<>();
        store.list(folder, entry -> {
            if (entry.name().substring(folder.length()).matches("9\\d{18}")) {
                names.add(entry.name());
            }
            return names.size() < count;
        });
        return names;
    }

    /** Records that all members are shutting down, and that everything up to this time is archived. */
    public void recordEnd(long millis) {
        String name = ends() + rank(millis);
        // Every member writes the same object, and a store may limit its versions.
        if (names(name).isEmpty()) {
            put(name, new BinaryWriter(1).putByte(1));
        }
    }

    /** Returns the time of the last {@link #recordEnd}; 0 if there is none. */
    public long endMillis() {
        return newest(ends(), 1).stream()
                .mapToLong(name -> Long.MAX_VALUE - Long.parseLong(name.substring(ends().length())))
                .sum();
    }

    private String ends() {
        return "pools/" + pool + "/ends/";
    }

    private String states() {
        return "pools/" + pool + "/states/";
    }

    /** Returns all other pools that have metadata in the same object store location. */
    public List<PoolFiles> others() {
        return names(POOLS).stream()
                .map(name -> name.substring(POOLS.length()))
                .filter(other -> !other.equals(pool))
                .map(other -> new PoolFiles(store, other))
                .toList();
    }

    private List<String> names(String prefix) {
        List<String> names = new ArrayList<>();
        store.list(prefix, entry -> names.add(entry.name()));
        return names;
    }

    private void put(String name, BinaryWriter content) {
        store.putOnce(name, FileCodec.encode(name, content));
    }

    private <T> T getIfIntact(String name, Function<BinaryReader, T> codec) {
        return unlessDamaged(() -> getIfPresent(name, codec), null);
    }

    /** Reads objects. If one is damaged, logs a warning and returns {@code otherwise}; other failures are thrown. */
    public static <T> T unlessDamaged(Supplier<T> reading, T otherwise) {
        try {
            return reading.get();
        } catch (ObjectStoreException failure) {
            if (failure.kind() != ObjectStoreException.Kind.DAMAGED) {
                throw failure;
            }
            LOG.warn("skipped a damaged object reason={}", failure.getMessage());
            return otherwise;
        }
    }

    private <T> T getIfPresent(String name, Function<BinaryReader, T> codec) {
        try {
            return get(name, codec);
        } catch (ObjectStoreException failure) {
            if (failure.kind() == ObjectStoreException.Kind.NO_SUCH_OBJECT) {
                return null;
            }
            throw failure;
        }
    }

    private <T> T get(String name, Function<BinaryReader, T> codec) {
        try (InputStream in = store.get(name)) {
            BinaryReader content = FileCodec.decode(name, in.readAllBytes());
            T value = codec.apply(content);
            content.expectEnd();
            return value;
        } catch (EncodingException damaged) {
            throw FileCodec.damaged(name, damaged);
        } catch (IOException failure) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.UNAVAILABLE,
                    "cannot read " + name + ": " + FailureReason.of(failure),
                    failure);
        }
    }
}
