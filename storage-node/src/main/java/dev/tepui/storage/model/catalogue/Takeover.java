package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.table.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A pool's record of the other pools in its object store location, and of their tables that it holds back. A
 * <i>predecessor</i> is a pool that was already there when this one first read the store. Immutable.
 *
 * @param revision increases with every stored change; 0 if nothing is stored
 * @param isSearched whether the pool knows its predecessors
 * @param problem the reason why the pool cannot read its predecessors' objects, for an administrator; null if it can
 * @param predecessors the predecessors' IDs, until the backups of all of them have been taken over
 * @param declaredLost the IDs of the pools that an administrator has declared dead
 * @param superseded the last write time, in epoch milliseconds, of each pool whose backups were taken over
 * @param tables the predecessors' tables by name
 */
public record Takeover(
        long revision,
        boolean isSearched,
        String problem,
        List<String> predecessors,
        List<String> declaredLost,
        Map<String, Long> superseded,
        SortedMap<String, LostTable> tables) {
    /** The value for a catalogue that has no stored takeover state. */
    public static final Takeover NONE =
            new Takeover(0, false, null, List.of(), List.of(), Map.of(), Collections.emptySortedMap());

    /**
     * A table of a predecessor.
     *
     * @param peer a region that serves the table and can fill a new replica; null if none is known
     * @param successor ID of this pool's table that received the data; null while the table is held back
     */
    public record LostTable(TableLineage lineage, String peer, String successor) {}

    /**
     * Returns the takeover state of a catalogue. If none is stored, only a pool without tables has to search for
     * predecessors: other pools were upgraded or got their object store later.
     */
    public static Takeover of(Catalogue catalogue) {
        return catalogue.takeover().revision() > 0 || catalogue.tables().isEmpty()
                ? catalogue.takeover()
                : NONE.found(List.of(), List.of());
    }

    /** Whether the backups of all predecessors are in the catalogue. */
    public boolean isTakenOver() {
        return isSearched && predecessors.isEmpty();
    }

    /** The tables that must not be created empty, by name. */
    public List<LostTable> held() {
        return tables.values().stream()
                .filter(table -> table.successor() == null)
                .toList();
    }

    /** The held table of that name. */
    public Optional<LostTable> held(String name) {
        return Optional.ofNullable(tables.get(name)).filter(table -> table.successor() == null);
    }

    /** The state after reading the predecessors. It holds back exactly {@code lost}. */
    public Takeover found(List<String> pools, List<TableLineage> lost) {
        SortedMap<String, LostTable> all = new TreeMap<>();
        for (TableLineage lineage : lost) {
            String peer = held(lineage.name()).map(LostTable::peer).orElse(null);
            all.put(lineage.name(), new LostTable(lineage, peer, null));
        }
        return new Takeover(revision, true, null, pools, declaredLost, superseded, all);
    }

    /** The state of a pool that finds these predecessors in a new object store location, after its first search. */
    public Takeover awaiting(List<String> pools) {
        return new Takeover(revision, isSearched, problem, pools, declaredLost, superseded, tables);
    }

    /** The state after the backups of all predecessors have been taken over. */
    public Takeover takenOver() {
        return new Takeover(revision, isSearched, null, List.of(), declaredLost, superseded, tables);
    }

    /** The state after the backups of a pool have been taken over. */
    public Takeover superseding(String pool, long lastWriteMillis) {
        Map<String, Long> all = new TreeMap<>(superseded);
        all.put(pool, lastWriteMillis);
        return new Takeover(revision, isSearched, problem, predecessors, declaredLost, all, tables);
    }

    /** Returns a copy with the given problem. */
    public Takeover failing(String message) {
        return new Takeover(revision, isSearched, message, predecessors, declaredLost, superseded, tables);
    }

    /** Returns a copy in which exactly the given pools are declared dead. */
    public Takeover declaringLost(List<String> pools) {
        return new Takeover(revision, isSearched, problem, predecessors, pools, superseded, tables);
    }

    /** The state after an administrator has discarded the data of the given tables. */
    public Takeover skipping(List<String> names) {
        SortedMap<String, LostTable> left = new TreeMap<>(tables);
        names.forEach(left::remove);
        return with(left);
    }

    /** Returns a copy with the regions that currently serve held tables, by table name. */
    public Takeover withPeers(Map<String, String> peers) {
        SortedMap<String, LostTable> all = new TreeMap<>(tables);
        held().forEach(table -> {
            String name = table.lineage().name();
            all.put(name, new LostTable(table.lineage(), peers.get(name), null));
        });
        return with(all);
    }

    /**
     * Returns the state that matches the pool's own tables. A hold ends when a table of that name has its data, so a
     * failed restore leaves it in place. The entry is removed when that table is deleted.
     */
    public Takeover following(Catalogue own) {
        SortedMap<String, LostTable> all = new TreeMap<>();
        tables.forEach((name, lost) -> {
            Table table = own.get(name);
            if (lost.successor() == null && (!hasData(table) || isPlaceholder(table, own))) {
                all.put(name, lost);
            } else if (hasData(table) && isSuccessor(table, lost)) {
                all.put(name, new LostTable(lost.lineage(), null, table.id()));
            }
        });
        return with(all);
    }

    /** The table that was created empty under the name of a held table, before the pool knew its predecessors. */
    public Optional<Table> placeholder(String name, Catalogue own) {
        return held(name).map(lost -> own.get(name)).filter(table -> hasData(table) && isPlaceholder(table, own));
    }

    private static boolean isPlaceholder(Table table, Catalogue own) {
        return own.loadingJob(table) == null
                && table.generation().restore() == null
                && table.definition().replicas().isEmpty()
                && table.migration() == null;
    }

    /** A table that exists before the takeover cannot have been restored from a predecessor's backup. */
    private boolean isSuccessor(Table table, LostTable lost) {
        return lost.successor() == null ? isTakenOver() : lost.successor().equals(table.id());
    }

    /** The tables that this pool's own successor has to hold back: its own, and those that it still holds back. */
    public List<TableLineage> lineages(Catalogue own) {
        Takeover current = following(own);
        Stream<TableLineage> served =
                own.tables().values().stream().filter(Takeover::hasData).map(current::lineage);
        // Until the takeover, a successor finds the held tables at the predecessors.
        Stream<TableLineage> held = current.held().stream()
                .map(LostTable::lineage)
                .filter(lineage -> isTakenOver() && !hasData(own.get(lineage.name())));
        return Stream.concat(served, held).toList();
    }

    private TableLineage lineage(Table table) {
        LostTable lost = tables.get(table.name());
        if (lost != null && lost.successor() == null) {
            // Only an administrator can choose between a placeholder and the held table.
            return new TableLineage(table.name(), List.of(), lost.lineage().regions());
        }
        List<String> ids = new ArrayList<>(List.of(table.id()));
        if (lost != null) {
            ids.addAll(lost.lineage().tableIds());
        }
        return new TableLineage(table.name(), ids, table.definition().replicas());
    }

    private static boolean hasData(Table tableOrNull) {
        return tableOrNull != null
                && tableOrNull.status() != Table.Status.LOADING
                && tableOrNull.status() != Table.Status.DELETING;
    }

    /** The state as the catalogue stores it after a change. */
    public Takeover nextRevision() {
        return new Takeover(revision + 1, isSearched, problem, predecessors, declaredLost, superseded, tables);
    }

    private Takeover with(SortedMap<String, LostTable> changed) {
        return new Takeover(revision, isSearched, problem, predecessors, declaredLost, superseded, changed);
    }
}
