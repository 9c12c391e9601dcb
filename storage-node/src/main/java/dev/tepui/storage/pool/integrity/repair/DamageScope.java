package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Damage.Extent;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.integrity.damage.Incident;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Determines the groups and tables that damage affects. Pure.
 *
 * @param replicas the member's replicas with their hashes; empty for one that may receive any
 */
record DamageScope(SortedMap<Integer, Optional<Shard>> replicas, GroupLayout layout) {

    /** A replica that differs from the majority of its group. */
    static Damage ofDivergence(int group) {
        Store.Range own = new Store.Range(Family.STATISTICS, StoreLayout.groupFrom(group), StoreLayout.groupTo(group));
        return new Damage(Extent.RECORDS, Damage.Finder.COMPARISON, null, own, own);
    }

    /** The replicas whose state a repair discards. */
    List<Integer> groups(Damage damage) {
        if (!damage.isInStore()) {
            return List.of();
        }
        Predicate<Integer> isAffected = damage.extent() == Extent.STORE ? group -> true : mayHaveKeysIn(damage.range());
        return replicas.keySet().stream().filter(isAffected).toList();
    }

    /** The replicas that cannot be read completely. The others can be copied, even if the repair will discard them. */
    List<Integer> unreadableGroups(Damage damage) {
        Store.Range part = damage.unreadable();
        if (!damage.isInStore() || part == null || part.family() == Family.META) {
            return groups(damage);
        }
        // In level 0, every search for an earlier key reads the first block.
        boolean blocksEarlierKeys = damage.extent() == Extent.STORE
                && Arrays.equals(part.from(), damage.range().from());
        return replicas.keySet().stream()
                .filter(mayHaveKeysIn(
                        blocksEarlierKeys ? new Store.Range(part.family(), new byte[Integer.BYTES], part.to()) : part))
                .toList();
    }

    private Predicate<Integer> mayHaveKeysIn(Store.Range range) {
        if (range.family() == Family.ITEMS) {
            return group -> group != Replica.CATALOGUE
                    && replicas.get(group).map(owned -> hasItems(owned, range)).orElse(true);
        }
        // Before a split, a group copies records to the keys of its child.
        List<Integer> children = IntStream.range(0, GroupLayout.GROUPS_MAX)
                .filter(other -> !replicas.containsKey(other) && hasRecords(other, range))
                .boxed()
                .toList();
        return group -> hasRecords(group, range)
                || group != Replica.CATALOGUE
                        && children.stream()
                                .anyMatch(child -> child >= layout.count()
                                        || layout.ancestry(child).contains(group));
    }

    private static boolean hasRecords(int group, Store.Range range) {
        return overlaps(range, StoreLayout.groupFrom(group), StoreLayout.groupTo(group));
    }

    /** A range that reaches a third table covers all hashes of the second. */
    private static boolean hasItems(Shard owned, Store.Range range) {
        int first = new BinaryReader(range.from()).getInt();
        return IntStream.of(first, first + 1)
                .anyMatch(table -> overlaps(
                        range,
                        StoreLayout.itemsFrom(table, owned.firstHash()),
                        StoreLayout.itemsFrom(table, owned.lastHash() + 1)));
    }

    /**
     * The names of the tables whose items or index entries are unreadable or incomplete. Other damage may affect any
     * table.
     */
    static List<String> tables(Incident incident, Catalogue catalogue) {
        return catalogue.allTables().stream()
                .filter(table -> affects(
                                incident,
                                table.number(),
                                1 + table.definition().localIndexes().size())
                        || table.consumers().indexes().all().stream()
                                .anyMatch(index -> affects(incident, index.number(), 1)))
                .map(Table::name)
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean affects(Incident incident, int first, int count) {
        Store.Range range = incident.damage().unreadable();
        return incident.incompleteTables().contains(first)
                || range != null
                        && range.family() == Family.ITEMS
                        && overlaps(range, StoreLayout.itemsFrom(first, 0), StoreLayout.itemsFrom(first + count, 0));
    }

    private static boolean overlaps(Store.Range range, byte[] from, byte[] to) {
        return Arrays.compareUnsigned(from, range.to()) < 0 && Arrays.compareUnsigned(range.from(), to) < 0;
    }
}
