package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.catalogue.AttributeList;
import dev.tepui.storage.model.catalogue.AttributeListRegistry;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.Kept;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.encoding.AttributeListCodec;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.KeptCodec;
import dev.tepui.storage.model.encoding.MigrationCodec;
import dev.tepui.storage.model.encoding.ScalingCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.encoding.StoreLayout.Entries;
import dev.tepui.storage.model.encoding.TableCodec;
import dev.tepui.storage.model.encoding.TakeoverCodec;
import dev.tepui.storage.model.encoding.TenantCodec;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads and writes the catalogue's records in the store, one value per object, and the counters that version the
 * catalogue.
 */
public record CatalogueRecords(int group) {
    private static final Catalogue EMPTY = new Catalogue(0, Collections.emptySortedMap());
    private static final int VERSION = 1;

    /**
     * The format of the counters once the pool is past its first version. A binary that supports only the first version
     * rejects such a catalogue, both on its own disk and in a Raft snapshot.
     */
    private static final int WITH_POOL_VERSION = 2;

    /**
     * The catalogue's counters.
     *
     * @param version the catalogue version, incremented by every change
     * @param nextTable the number of the next new table; never decreases
     * @param poolVersion see {@link PoolVersion}; never decreases
     */
    public record Counters(long version, int nextTable, int poolVersion) {
        private static final Counters START = new Counters(0, 1, PoolVersion.FIRST);

        /** Returns the counters after a change. */
        Counters next() {
            return next(nextTable);
        }

        /** Returns the counters after a change that allocated table numbers. */
        Counters next(int newNextTable) {
            return new Counters(version + 1, newNextTable, poolVersion);
        }
    }

    /** Loads the whole catalogue from a view. */
    public Catalogue load(ReadView view) {
        return load(EMPTY, null, view);
    }

    /**
     * Returns the updated catalogue, reading only the values of the changed keys.
     *
     * @param changedOrNull the changed keys, or null for all keys
     */
    public Catalogue load(Catalogue before, Set<Bytes> changedOrNull, ReadView view) {
        // Members cache by the catalogue's identity, and the progress of migrations and comparisons is not part of it.
        Bytes comparison = new Bytes(StoreLayout.comparison(group));
        if (changedOrNull != null
                && changedOrNull.stream()
                        .allMatch(key -> key.equals(comparison) || Entries.MIGRATIONS.name(key.array()) != null)) {
            return before;
        }
        Changes changes = new Changes(changedOrNull, view);
        Counters counters = counters(view::get);
        return new Catalogue(
                counters.version(),
                after(before.tables(), Entries.TABLES, changes, TableCodec::get),
                after(before.backups(), Entries.BACKUPS, changes, BackupCodec::getBackup),
                after(before.jobs(), Entries.JOBS, changes, BackupCodec::getJob),
                after(before.scaling(), Entries.TARGETS, changes, ScalingCodec::get),
                new Catalogue.Settings(
                        sweeps(view::get),
                        quotas(view::get),
                        new Tenants(after(before.tenants().byAccount(), Entries.TENANTS, changes, TenantCodec::get))),
                new AttributeListRegistry(
                        after(
                                before.attributeLists().byNumber(),
                                Entries.ATTRIBUTE_LISTS,
                                changes,
                                AttributeListCodec::get),
                        attributeListBytes(view::get)),
                new PlacementTransition(group).placement(view::get),
                counters.poolVersion(),
                changedOrNull == null || changedOrNull.contains(new Bytes(StoreLayout.takeover(group)))
                        ? takeover(view::get)
                        : before.takeover(),
                after(before.hidden(), Entries.HIDDEN, changes, TableCodec::get),
                after(before.kept(), Entries.KEPT, changes, KeptCodec::get));
    }

    /** The changed keys (null for all keys) and the view that holds their values. */
    private record Changes(Set<Bytes> keys, ReadView view) {}

    private <V> SortedMap<String, V> all(Entries entries, ReadView view, Function<BinaryReader, V> codec) {
        SortedMap<String, V> all = new TreeMap<>();
        try (Cursor cursor = view.scan(Family.CATALOGUE, entries.key(group, ""), entries.end(group), true)) {
            while (cursor.next()) {
                all.put(entries.name(cursor.key()), decode(cursor.value(), codec));
            }
        }
        return Collections.unmodifiableSortedMap(all);
    }

    private <V> SortedMap<String, V> after(
            SortedMap<String, V> before, Entries entries, Changes changes, Function<BinaryReader, V> codec) {
        if (changes.keys() == null) {
            return all(entries, changes.view(), codec);
        }
        SortedMap<String, V> after = null;
        for (Bytes key : changes.keys()) {
            String name = entries.name(key.array());
            if (name == null) {
                continue;
            }
            after = after == null ? new TreeMap<>(before) : after;
            byte[] value = changes.view().get(Family.CATALOGUE, key.array());
            if (value == null) {
                after.remove(name);
            } else {
                after.put(name, decode(value, codec));
            }
        }
        return after == null ? before : Collections.unmodifiableSortedMap(after);
    }

    private static <V> V decode(byte[] value, Function<BinaryReader, V> codec) {
        BinaryReader in = new BinaryReader(value);
        V decoded = codec.apply(in);
        in.expectEnd();
        return decoded;
    }

    private <V> V get(Entries entries, String name, PointView view, Function<BinaryReader, V> codec) {
        byte[] value = view.get(Family.CATALOGUE, entries.key(group, name));
        return value == null ? null : decode(value, codec);
    }

    /** Returns the table with the given name, or null. */
    Table table(PointView view, String name) {
        return get(Entries.TABLES, name, view, TableCodec::get);
    }

    /** The table or hidden generation of that number, or null. */
    Table table(PointView view, int number) {
        byte[] name = view.get(Family.CATALOGUE, StoreLayout.tableName(group, number));
        return name == null
                ? get(Entries.HIDDEN, Integer.toString(number), view, TableCodec::get)
                : table(view, new String(name, StandardCharsets.UTF_8));
    }

    /** Returns the backup with the given id, or null. */
    Backup backup(PointView view, String id) {
        return get(Entries.BACKUPS, id, view, BackupCodec::getBackup);
    }

    /** Returns the job with the given id, or null. */
    Job job(PointView view, String id) {
        return get(Entries.JOBS, id, view, BackupCodec::getJob);
    }

    /** Returns the text stored for a backup's owner or for a backup that is being read, or null if there is none. */
    String note(PointView view, Entries entries, String name) {
        byte[] value = view.get(Family.CATALOGUE, entries.key(group, name));
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    /** Stores a text under a name. Null deletes the entry. */
    void note(WriteBatch writes, Entries entries, String name, String textOrNull) {
        if (textOrNull == null) {
            writes.delete(Family.CATALOGUE, entries.key(group, name));
        } else {
            writes.put(Family.CATALOGUE, entries.key(group, name), textOrNull.getBytes(StandardCharsets.UTF_8));
        }
    }

    public Counters counters(PointView view) {
        byte[] value = view.get(Family.CATALOGUE, StoreLayout.catalogueCounters(group));
        if (value == null) {
            return Counters.START;
        }
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION && version != WITH_POOL_VERSION) {
            throw new EncodingException("catalogue of unknown version " + version);
        }
        Counters counters = new Counters(
                in.getVarint(), in.getInt(), version == VERSION ? PoolVersion.FIRST : requireSupported(in.getVarint()));
        in.expectEnd();
        return counters;
    }

    /**
     * Rejects an unsupported pool version immediately. Members of such a pool may write data that this binary cannot
     * read, so continuing would only fail later.
     */
    static int requireSupported(long poolVersion) {
        if (poolVersion < PoolVersion.FIRST || poolVersion > PoolVersion.NEWEST) {
            throw new EncodingException("pool of unknown version " + poolVersion);
        }
        return (int) poolVersion;
    }

    SweepSettings sweeps(PointView view) {
        byte[] value = view.get(Family.CATALOGUE, StoreLayout.sweeps(group));
        if (value == null) {
            return SweepSettings.STANDARD;
        }
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("sweep settings of unknown version " + version);
        }
        SweepSettings sweeps = TableCodec.getSweeps(in);
        in.expectEnd();
        return sweeps;
    }

    void save(WriteBatch writes, SweepSettings sweeps) {
        BinaryWriter out = new BinaryWriter(8).putByte(VERSION);
        TableCodec.putSweeps(out, sweeps);
        writes.put(Family.CATALOGUE, StoreLayout.sweeps(group), out.toByteArray());
    }

    /** Returns the tenant with the given account, or null. */
    Tenant tenant(PointView view, Account account) {
        return get(Entries.TENANTS, account.id(), view, TenantCodec::get);
    }

    void save(WriteBatch writes, Tenant tenant) {
        writes.put(
                Family.CATALOGUE,
                Entries.TENANTS.key(group, tenant.account().id()),
                TenantCodec.put(new BinaryWriter(128), tenant).toByteArray());
    }

    Takeover takeover(PointView view) {
        byte[] value = view.get(Family.CATALOGUE, StoreLayout.takeover(group));
        return value == null ? Takeover.NONE : decode(value, TakeoverCodec::get);
    }

    void save(WriteBatch writes, Takeover takeover) {
        writes.put(
                Family.CATALOGUE,
                StoreLayout.takeover(group),
                TakeoverCodec.put(new BinaryWriter(256), takeover).toByteArray());
    }

    Quotas quotas(PointView view) {
        byte[] value = view.get(Family.CATALOGUE, StoreLayout.quotas(group));
        if (value == null) {
            return Quotas.UNLIMITED;
        }
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("quotas of unknown version " + version);
        }
        Quotas quotas = ScalingCodec.getQuotas(in);
        in.expectEnd();
        return quotas;
    }

    void save(WriteBatch writes, Quotas quotas) {
        BinaryWriter out = new BinaryWriter(32).putByte(VERSION);
        ScalingCodec.putQuotas(out, quotas);
        writes.put(Family.CATALOGUE, StoreLayout.quotas(group), out.toByteArray());
    }

    public void save(WriteBatch writes, Table table) {
        BinaryWriter out = new BinaryWriter(256);
        TableCodec.put(out, table);
        writes.put(Family.CATALOGUE, key(table), out.toByteArray());
    }

    private byte[] key(Table table) {
        return table.generation().isHidden()
                ? Entries.HIDDEN.key(group, Integer.toString(table.number()))
                : Entries.TABLES.key(group, table.name());
    }

    /** Saves a table that is new, or that has gained or lost its name. */
    void add(WriteBatch writes, Table table) {
        if (!table.generation().isHidden()) {
            writes.put(
                    Family.CATALOGUE,
                    StoreLayout.tableName(group, table.number()),
                    table.name().getBytes(StandardCharsets.UTF_8));
        }
        save(writes, table);
    }

    /** Replaces a table with a version of it that may have gained or lost its name. */
    void move(WriteBatch writes, Table before, Table after) {
        unlink(writes, before);
        add(writes, after);
    }

    private void unlink(WriteBatch writes, Table table) {
        writes.delete(Family.CATALOGUE, StoreLayout.tableName(group, table.number()));
        writes.delete(Family.CATALOGUE, key(table));
    }

    /** Returns the kept table or backup with the given id, or null. */
    Kept kept(PointView view, String id) {
        return get(Entries.KEPT, id, view, KeptCodec::get);
    }

    /** Makes the deletion of the table or backup with the given id final. */
    public void deleteKept(WriteBatch writes, String id) {
        delete(writes, Entries.KEPT, id);
    }

    void save(WriteBatch writes, Kept kept) {
        writes.put(
                Family.CATALOGUE,
                Entries.KEPT.key(group, kept.id()),
                KeptCodec.put(new BinaryWriter(256), kept).toByteArray());
    }

    void delete(WriteBatch writes, Table table) {
        unlink(writes, table);
        if (table.migration() != null) {
            delete(writes, Entries.MIGRATIONS, Integer.toString(table.number()));
        }
        if (table.generation().phase() == Generation.Phase.STAGED) {
            delete(writes, Entries.STAGED, table.generation().replaces());
        }
    }

    void save(WriteBatch writes, Backup backup) {
        BinaryWriter out = new BinaryWriter(512);
        BackupCodec.put(out, backup);
        writes.put(Family.CATALOGUE, Entries.BACKUPS.key(group, backup.id()), out.toByteArray());
    }

    void save(WriteBatch writes, Job job) {
        BinaryWriter out = new BinaryWriter(512);
        BackupCodec.put(out, job);
        writes.put(Family.CATALOGUE, Entries.JOBS.key(group, job.id()), out.toByteArray());
    }

    /** Returns the last checkpoint of a table's migration. Never null. */
    MigrationCheckpoint checkpoint(PointView view, int table) {
        MigrationCheckpoint stored =
                get(Entries.MIGRATIONS, Integer.toString(table), view, MigrationCodec::getCheckpoint);
        return stored == null ? MigrationCheckpoint.NONE : stored;
    }

    void save(WriteBatch writes, int table, MigrationCheckpoint checkpoint) {
        writes.put(
                Family.CATALOGUE,
                Entries.MIGRATIONS.key(group, Integer.toString(table)),
                MigrationCodec.put(new BinaryWriter(512), checkpoint).toByteArray());
    }

    /** Returns the scalable target of a dimension, or null. */
    ScalableTarget target(PointView view, ScalableDimension of) {
        return get(Entries.TARGETS, of.text(), view, ScalingCodec::get);
    }

    void save(WriteBatch writes, ScalableTarget target) {
        BinaryWriter out = new BinaryWriter(256);
        ScalingCodec.put(out, target);
        writes.put(Family.CATALOGUE, Entries.TARGETS.key(group, target.of().text()), out.toByteArray());
    }

    /** Returns the attribute list with the given number, or null. */
    AttributeList attributeList(PointView view, long number) {
        return get(Entries.ATTRIBUTE_LISTS, Long.toString(number), view, AttributeListCodec::get);
    }

    /** Returns the total size of all attribute lists in bytes. */
    long attributeListBytes(PointView view) {
        byte[] value = view.get(Family.CATALOGUE, StoreLayout.attributeListBytes(group));
        if (value == null) {
            return 0;
        }
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("attribute list size of unknown version " + version);
        }
        long bytes = in.getVarint();
        in.expectEnd();
        return bytes;
    }

    /** Adds an attribute list. {@code allBytes} is the total size of all lists, including this one. */
    void save(WriteBatch writes, AttributeList list, long allBytes) {
        writes.put(
                Family.CATALOGUE,
                Entries.ATTRIBUTE_LISTS.key(group, Long.toString(list.number())),
                AttributeListCodec.put(new BinaryWriter(256), list).toByteArray());
        writes.put(
                Family.CATALOGUE,
                StoreLayout.attributeListBytes(group),
                new BinaryWriter(8).putByte(VERSION).putVarint(allBytes).toByteArray());
    }

    void delete(WriteBatch writes, Entries entries, String name) {
        writes.delete(Family.CATALOGUE, entries.key(group, name));
    }

    public void save(WriteBatch writes, Counters counters) {
        boolean first = counters.poolVersion() == PoolVersion.FIRST;
        BinaryWriter out = new BinaryWriter(16)
                .putByte(first ? VERSION : WITH_POOL_VERSION)
                .putVarint(counters.version())
                .putInt(counters.nextTable());
        if (!first) {
            out.putVarint(counters.poolVersion());
        }
        writes.put(Family.CATALOGUE, StoreLayout.catalogueCounters(group), out.toByteArray());
    }
}
