package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScaledUnits;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot of the pool's catalogue. Immutable.
 *
 * @param version increases with every change except those of the placement, which has its own version
 * @param tables the tables by name
 * @param backups the backups by ID, which sorts them in request order
 * @param jobs the jobs by ID, including finished jobs for as long as they can be queried
 * @param scaling the scalable targets by {@code ScalableDimension.text()}
 * @param attributeLists the attribute lists that DAX clients refer to by number
 * @param placement the placement of groups on members; null until one has been stored
 * @param poolVersion the format version that all members support, see {@link PoolVersion}
 * @param takeover the stored takeover state; see {@link Takeover#of}
 * @param hidden the staged, replaced and deleted generations of tables, which clients do not see
 * @param kept the deletions that can be undone, by the ID of their table or backup
 */
@RecordBuilder
public record Catalogue(
        long version,
        SortedMap<String, Table> tables,
        SortedMap<String, Backup> backups,
        SortedMap<String, Job> jobs,
        SortedMap<String, ScalableTarget> scaling,
        Settings settings,
        AttributeListRegistry attributeLists,
        Placement placement,
        int poolVersion,
        Takeover takeover,
        SortedMap<String, Table> hidden,
        SortedMap<String, Kept> kept)
        implements CatalogueBuilder.With {

    /** What the StoragePool specifies. */
    public record Settings(SweepSettings sweeps, Quotas quotas, Tenants tenants) {}

    /** A catalogue of the first pool version that has only tables. */
    public Catalogue(long version, SortedMap<String, Table> tables) {
        this(
                version,
                tables,
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                new Settings(SweepSettings.STANDARD, Quotas.UNLIMITED, Tenants.NONE),
                AttributeListRegistry.NONE,
                null,
                PoolVersion.FIRST,
                Takeover.NONE,
                Collections.emptySortedMap(),
                Collections.emptySortedMap());
    }

    public SweepSettings sweeps() {
        return settings.sweeps();
    }

    public Quotas quotas() {
        return settings.quotas();
    }

    public Tenants tenants() {
        return settings.tenants();
    }

    /** The tables of an account, in the order of their names. */
    public List<Table> tablesOf(Account account) {
        SortedMap<String, Table> range = account.isTenant()
                ? tables.subMap(account.qualify(""), account.qualify(String.valueOf(Character.MAX_VALUE)))
                : tables;
        return range.values().stream()
                .filter(table -> account.owns(table.name()))
                .toList();
    }

    /** The table of that name, or null. */
    public Table get(String name) {
        return tables.get(name);
    }

    /** All tables that groups hold data for, hidden generations included. */
    public Collection<Table> allTables() {
        return hidden.isEmpty()
                ? tables.values()
                : Stream.concat(tables.values().stream(), hidden.values().stream())
                        .toList();
    }

    /** The tables that have, or are about to have, a time to live. */
    public List<Table> expiringTables() {
        return tables.values().stream()
                .filter(table -> table.timeToLive().desiredAttribute() != null)
                .toList();
    }

    /** The table or hidden generation with that identifier, or null. */
    public Table withId(String id) {
        return allTables().stream()
                .filter(table -> table.id().equals(id))
                .findFirst()
                .orElse(null);
    }

    /** Whether a table is kept, or will be when its sinks have drained. */
    public boolean keeps(Table table) {
        Kept found = kept.get(table.id());
        return found != null && !found.isEvicted();
    }

    /** All backups that have objects in the object store, kept ones included. */
    public Stream<Backup> allBackups() {
        return Stream.concat(
                backups.values().stream(),
                kept.values().stream().map(Kept::backup).filter(Objects::nonNull));
    }

    /** The tables whose streams clients can read: those that have a name, and replaced and deleted ones. */
    public Stream<Table> streamingTables() {
        return Stream.concat(tables.values().stream(), formerTables());
    }

    private Stream<Table> formerTables() {
        return hidden.values().stream().filter(table -> table.generation().phase() != Generation.Phase.STAGED);
    }

    /** The present or former table of that name that has a stream with that label, or null. */
    public Table withStream(String name, String label) {
        return Stream.concat(Stream.ofNullable(get(name)), formerTables())
                .filter(table -> table.name().equals(name) && table.streams().find(label) != null)
                .findFirst()
                .orElse(null);
    }

    /** The newest generation of a table that has served, which may be the table itself or a deleted one. */
    public Table newestGenerationOf(Table table) {
        Table present = get(table.name());
        if (present != null && present.isGenerationOf(table)) {
            return present;
        }
        return formerTables()
                .filter(table::isGenerationOf)
                .max(Comparator.comparingInt(Table::number))
                .orElse(table);
    }

    /** The generation that is staged to replace a table and has not been discarded, or null. */
    public Table stagedFor(Table table) {
        return hidden.values().stream()
                .filter(staged ->
                        table.id().equals(staged.generation().replaces()) && staged.status() != Table.Status.DELETING)
                .findFirst()
                .orElse(null);
    }

    /** The table of that name, or its staged generation, whichever has that identifier; null if neither has. */
    public Table receiverOf(String name, String id) {
        Table table = get(name);
        Table found = table == null || table.id().equals(id) ? table : stagedFor(table);
        return found != null && found.id().equals(id) ? found : null;
    }

    /** The earlier generations of a table that are not being deleted yet, oldest first. */
    public List<Table> predecessorsOf(Table table) {
        return hidden.values().stream()
                .filter(other -> other.generation().isSuperseded() && other.status() != Table.Status.DELETING)
                .filter(other -> other.isGenerationOf(table) && other.number() < table.number())
                .sorted(Comparator.comparingInt(Table::number))
                .toList();
    }

    /** The names of the sinks that have not received all changes of a table's earlier generations. */
    public Set<String> sinksBehind(Table table) {
        return predecessorsOf(table).stream()
                .flatMap(predecessor -> Generations.sinks(predecessor).stream())
                .map(StreamSink::name)
                .collect(Collectors.toSet());
    }

    /** A table with only the sinks that may receive its changes now: a sink gets its predecessors' changes first. */
    public Table withDeliverableSinks(Table table) {
        if (table.generation().phase() == Generation.Phase.STAGED) {
            return table.withSinks(List.of());
        }
        Set<String> behind = sinksBehind(table);
        return table.withSinks(table.consumers().capturedSinks().stream()
                .map(TableSink::sink)
                .filter(sink -> !behind.contains(sink.name()))
                .toList());
    }

    /** The SYSTEM backup of the deleted or replaced table with that identifier, or null. */
    public Backup systemBackupOf(String tableId) {
        return backups.values().stream()
                .filter(backup -> backup.type() == Backup.Type.SYSTEM
                        && backup.table().id().equals(tableId))
                .findFirst()
                .orElse(null);
    }

    /** Returns the scalable targets of an existing table. */
    public List<ScalableTarget> scalingOf(Table table) {
        return scaling.isEmpty()
                ? List.of()
                : ScaledUnits.of(table.definition()).stream()
                        .sorted()
                        .map(of -> scaling.get(of.text()))
                        .filter(Objects::nonNull)
                        .toList();
    }

    /** Returns the job that is loading or has loaded a table, or null if there is none. */
    public Job loadingJob(Table table) {
        return jobs.values().stream()
                .filter(job -> job.work().table() == table.number())
                .findFirst()
                .orElse(null);
    }

    /** Whether all members support the feature. */
    public boolean supports(PoolFeature feature) {
        return feature.isIn(poolVersion);
    }
}
