package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A simulated table whose groups are written, archived and split at random. It starts with one group. */
final class ArchivedTable {
    private static final int GROUPS_MAX = 5;

    final MemoryObjectStore store = new MemoryObjectStore();
    private final RandomGenerator random;
    private final List<Change> history = new ArrayList<>();
    private final List<ArchivedGroup> groups = new ArrayList<>();
    private GroupLayout layout = GroupLayout.of(1);

    ArchivedTable(RandomGenerator random) {
        this.random = random;
        groups.add(new ArchivedGroup(random, store, 0, history));
    }

    Archive archive() {
        Archive first = ArchivedGroup.ARCHIVE;
        return new Archive(
                first.pool(),
                first.table(),
                first.name(),
                layout,
                groups.stream().map(ArchivedGroup::end).toList());
    }

    /** Performs one random action. */
    void step() {
        int group = random.nextInt(groups.size());
        groups.get(group).step();
        if (groups.size() < GROUPS_MAX && random.nextInt(40) == 0) {
            ArchivedGroup child = groups.get(group).split(groups.size());
            if (child != null) {
                layout = layout.with(child.origin(group));
                groups.add(child);
            }
        }
    }

    /** Archives all writes so far and returns the latest recovery point. */
    long settle() {
        groups.forEach(ArchivedGroup::settle);
        return groups.stream().mapToLong(ArchivedGroup::millis).min().orElseThrow();
    }

    /** Returns the last change of each item before a point in time. */
    NavigableMap<Bytes, Change> lastChanges(long beforeMillis) {
        NavigableMap<Bytes, Change> last = new TreeMap<>();
        history.stream()
                .filter(change -> change.afterMillis() < beforeMillis)
                .forEach(change -> last.put(new KeyCodec.Key(change.hash(), change.key()).position(), change));
        return last;
    }
}
