package dev.tepui.storage.model.table;

import dev.tepui.storage.model.region.SettingVersions;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.table.SettingValues.Value;
import dev.tepui.storage.model.table.TableReplicas.Settings;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Versions and merges the shared settings of a global table: the last writer wins for each setting and each index
 * separately. Pure. See docs/decisions/global-tables.md.
 *
 * <p>A newer value that no table can have together with the local ones, such as an index that gives an attribute
 * another type, is not merged. The regions then differ until a user removes one of the two; no index is dropped to
 * resolve it.
 */
public final class SettingsMerge {
    private SettingsMerge() {}

    /**
     * The local settings with every newer value of another region.
     *
     * @param here the local region, which versions a value that it has to adjust to the merged billing mode
     */
    public static Settings merge(Settings own, Settings theirs, String here) {
        Map<String, Value> ownValues = SettingValues.of(own.wanted());
        Map<String, Value> theirValues = SettingValues.of(theirs.wanted());
        SortedMap<String, VersionTimestamp> versions = new TreeMap<>();
        SortedSet<String> newer = new TreeSet<>();
        for (String key : union(List.of(
                ownValues.keySet(),
                theirValues.keySet(),
                own.versions().entries().keySet(),
                theirs.versions().entries().keySet()))) {
            versions.put(key, own.versions().of(key));
            if (theirs.versions().of(key).isLaterThan(versions.get(key))) {
                newer.add(key);
            }
        }
        Set<String> taken = compatible(own.wanted(), theirValues, newer);
        if (!SettingValues.haveSameBillingMode(replaced(ownValues, theirValues, taken), theirValues)) {
            // Otherwise both regions would adjust the capacity of an index to their own billing mode, again and again.
            taken.removeIf(key -> SettingValues.isIndexCapacity(key) && ownValues.containsKey(key));
        }
        taken.forEach(key -> versions.put(key, theirs.versions().of(key)));
        Map<String, Value> winners = replaced(ownValues, theirValues, taken);
        Map<String, Value> complete = new HashMap<>(winners);
        // The newest capacity of an index may come from a region in which the index was deleted.
        for (Map<String, Value> values : List.of(ownValues, theirValues)) {
            values.keySet().stream()
                    .filter(SettingValues::isIndexCapacity)
                    .forEach(key -> complete.putIfAbsent(key, values.get(key)));
        }
        SharedSettings wanted = SettingValues.assemble(template(own.wanted(), theirs.wanted()), complete);
        // An adjusted value needs a version of its own: one version must never stand for two values.
        SettingValues.of(wanted).forEach((key, value) -> {
            if (!value.equals(winners.get(key))) {
                versions.put(key, versions.get(key).next(0, here));
            }
        });
        SettingVersions merged = new SettingVersions(
                later(own.versions().base(), theirs.versions().base()), versions);
        return new Settings(overallStamp(own, theirs, wanted, merged, here), wanted, merged, own.rejection());
    }

    /** Once a region specifies vector indexes, the result does too: only an empty list deletes the last one. */
    private static SharedSettings template(SharedSettings own, SharedSettings other) {
        return own.specifiesVectors() ? own : other;
    }

    /** As many of the newer keys as the local settings can take. */
    private static Set<String> compatible(SharedSettings own, Map<String, Value> theirs, SortedSet<String> newer) {
        Map<String, Value> values = SettingValues.of(own);
        if (SettingValues.assemble(own, replaced(values, theirs, newer)) != null) {
            return newer;
        }
        Set<String> taken = new TreeSet<>();
        // One value can make room for another, so the scan repeats until it takes nothing more.
        for (int before = -1; before < taken.size(); ) {
            before = taken.size();
            for (String key : newer) {
                if (taken.add(key) && SettingValues.assemble(own, replaced(values, theirs, taken)) == null) {
                    taken.remove(key);
                }
            }
        }
        return taken;
    }

    /**
     * Regions and rejections identify settings by this timestamp, so a combination that neither side had needs one that
     * is later than both.
     */
    private static VersionTimestamp overallStamp(
            Settings own, Settings theirs, SharedSettings wanted, SettingVersions versions, String here) {
        Settings last = theirs.stamp().isLaterThan(own.stamp()) ? theirs : own;
        boolean isLast = wanted.differencesTo(last.wanted()).isEmpty();
        if (!isLast && wanted.differencesTo(own.wanted()).isEmpty()) {
            return later(own.stamp(), versions.newest());
        }
        VersionTimestamp stamp = later(last.stamp(), versions.newest());
        return isLast ? stamp : stamp.next(0, here);
    }

    /**
     * The settings after the local table has changed: each changed value gets a new version, unless the change was a
     * step towards what another region had set.
     *
     * @param stamp later than every version in {@code own}
     */
    static Settings changed(Settings own, SharedSettings before, SharedSettings after, VersionTimestamp stamp) {
        Map<String, Value> wantedValues = SettingValues.of(own.wanted());
        Map<String, Value> oldValues = SettingValues.of(before);
        Map<String, Value> newValues = SettingValues.of(after);
        Set<String> keys = union(List.of(oldValues.keySet(), newValues.keySet()));
        keys.removeIf(key -> !isOwnChange(key, oldValues.get(key), newValues.get(key), wantedValues.get(key)));
        if (keys.isEmpty()) {
            return own;
        }
        SharedSettings combined =
                SettingValues.assemble(template(own.wanted(), after), replaced(wantedValues, newValues, keys));
        SharedSettings wanted = combined == null ? after : combined;
        Map<String, Value> values = SettingValues.of(wanted);
        SortedMap<String, VersionTimestamp> versions =
                new TreeMap<>(own.versions().entries());
        for (String key : union(List.of(wantedValues.keySet(), values.keySet()))) {
            if (!Objects.equals(wantedValues.get(key), values.get(key))) {
                // If the change conflicts with values that were not applied yet, these count as not merged again.
                versions.put(key, combined != null || keys.contains(key) ? stamp : VersionTimestamp.FIRST);
            }
        }
        return wanted.equals(own.wanted())
                ? own
                : new Settings(stamp, wanted, new SettingVersions(own.versions().base(), versions), own.rejection());
    }

    /** An index or a time to live is replaced in two steps, and the first one removes the old value. */
    private static boolean isOwnChange(String key, Value before, Value after, Value wanted) {
        boolean isRemovalStep =
                after == null && (SettingValues.isIndexCapacity(key) || !Objects.equals(before, wanted));
        return !Objects.equals(before, after) && !Objects.equals(after, wanted) && !isRemovalStep;
    }

    private static Map<String, Value> replaced(Map<String, Value> values, Map<String, Value> by, Set<String> keys) {
        Map<String, Value> replaced = new HashMap<>(values);
        keys.forEach(key -> replaced.compute(key, (same, old) -> by.get(key)));
        return replaced;
    }

    private static Set<String> union(List<Collection<String>> keys) {
        Set<String> all = new TreeSet<>();
        keys.forEach(all::addAll);
        return all;
    }

    private static VersionTimestamp later(VersionTimestamp one, VersionTimestamp other) {
        return other.isLaterThan(one) ? other : one;
    }
}
