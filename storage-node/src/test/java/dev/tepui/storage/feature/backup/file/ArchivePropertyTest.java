package dev.tepui.storage.feature.backup.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.property.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that an archive reproduces the items of every second under random writes and splits. */
class ArchivePropertyTest {
    private static final int HISTORIES = Integer.getInteger("archive.histories", 12);
    private static final int STEPS = 400;
    private static final long FIRST = 1_000_000;

    private final RandomGenerator random = Seed.random(ArchivePropertyTest.class);

    @Test
    void shouldReproduceItemsAndChangesForEverySecond() {
        int seconds = 0;
        int split = 0;
        for (int history = 0; history < HISTORIES; history++) {
            ArchivedTable table = new ArchivedTable(random);
            for (int step = 0; step < STEPS; step++) {
                table.step();
            }
            long last = table.settle();
            for (long second = firstOf(table, last); second <= last; second += 1_000) {
                removeOld(table, random.nextInt(table.archive().groups()), second);
                assertThat(items(table, second)).isEqualTo(trueItems(table, second));
                long later = second + 1_000 * random.nextInt(5);
                if (later <= last) {
                    assertThat(changes(table, second, later)).isEqualTo(trueChanges(table, second, later));
                }
                seconds++;
                split += begunElsewhere(table, second);
            }
        }
        assertThat(seconds).as("checked recovery points").isGreaterThan(HISTORIES);
        assertThat(split).as("groups whose items were their parents'").isGreaterThan(HISTORIES);
    }

    /** The reader returns the true items or fails, and it fails exactly in the gaps that an inspection reports. */
    @Test
    void shouldNeverReturnWrongItemsWhenObjectsAreMissing() {
        int restored = 0;
        int rejected = 0;
        for (int history = 0; history < HISTORIES; history++) {
            ArchivedTable table = new ArchivedTable(random);
            for (int step = 0; step < STEPS; step++) {
                table.step();
            }
            long last = table.settle();
            long first = firstOf(table, last);
            if (first > last) {
                continue;
            }
            assertThat(gaps(table, first)).isEmpty();
            removeSome(table);
            List<ArchiveGap> gaps = gaps(table, first);
            for (long second = first; second <= last; second += 1_000) {
                long at = second;
                if (gaps.stream().anyMatch(gap -> gap.overlaps(at, at))) {
                    assertThatThrownBy(() -> items(table, at)).isInstanceOf(ObjectStoreException.class);
                    rejected++;
                } else {
                    assertThat(items(table, at)).isEqualTo(trueItems(table, at));
                    restored++;
                }
            }
        }
        assertThat(restored).isGreaterThan(HISTORIES);
        assertThat(rejected).isGreaterThan(HISTORIES);
    }

    /** Removes the newest change files of one group, and a few objects of any kind. */
    private void removeSome(ArchivedTable table) {
        GroupDirectory directory = new GroupDirectory(
                table.store, table.archive(), random.nextInt(table.archive().groups()));
        directory.list().changes().stream()
                .sorted(Comparator.comparing(ArchiveFile.Changes::upTo).reversed())
                .limit(random.nextInt(5))
                .forEach(directory::tryDelete);
        table.store.names().stream().filter(name -> random.nextInt(25) == 0).forEach(table.store::delete);
    }

    private static List<ArchiveGap> gaps(ArchivedTable table, long firstMillis) {
        return IntStream.range(0, table.archive().groups())
                .mapToObj(group -> ArchiveInspection.of(table.store, table.archive(), group, firstMillis))
                .flatMap(found -> found.gaps().stream())
                .toList();
    }

    /** Returns the first second for which every group or one of its ancestors has a full copy. */
    static long firstOf(ArchivedTable table, long last) {
        long second = FIRST;
        while (second <= last && begun(table, second).contains(-1)) {
            second += 1_000;
        }
        return second;
    }

    /** Returns, for each group, the group whose full copy it starts from, or -1 if there is none. */
    private static List<Integer> begun(ArchivedTable table, long second) {
        GroupLineage lineage = new GroupLineage(table.store, table.archive());
        List<Integer> groups = new ArrayList<>();
        for (int group = 0; group < table.archive().groups(); group++) {
            List<GroupLineage.Stage> stages = lineage.of(group, second);
            groups.add(stages.isEmpty() ? -1 : stages.getFirst().group());
        }
        return groups;
    }

    private static int begunElsewhere(ArchivedTable table, long second) {
        List<Integer> begun = begun(table, second);
        int others = 0;
        for (int group = 0; group < begun.size(); group++) {
            others += begun.get(group) == group ? 0 : 1;
        }
        return others;
    }

    private static void removeOld(ArchivedTable table, int group, long earliestMillis) {
        ArchiveWriter writer = new ArchiveWriter(table.store, table.archive(), group);
        writer.delete(writer.obsolete(table.archive().layout(), earliestMillis));
    }

    private static NavigableMap<Bytes, Bytes> trueItems(ArchivedTable table, long atMillis) {
        NavigableMap<Bytes, Bytes> items = new TreeMap<>();
        table.lastChanges(atMillis).forEach((position, change) -> {
            if (change.newItem() != null) {
                items.put(position, change.newItem());
            }
        });
        return items;
    }

    private static NavigableMap<Bytes, Bytes> items(ArchivedTable table, long atMillis) {
        NavigableMap<Bytes, Bytes> items = new TreeMap<>();
        for (int group = 0; group < table.archive().groups(); group++) {
            Bytes last = null;
            try (ArchiveCursor<ArchivedItem> reading = reader(table).items(table.archive(), group, atMillis)) {
                for (ArchivedItem item = reading.next(); item != null; item = reading.next()) {
                    assertThat(last == null || last.compareTo(item.position()) < 0)
                            .isTrue();
                    last = item.position();
                    assertThat(items.put(last, item.item())).isNull();
                }
            }
        }
        return items;
    }

    private static List<NetChange> trueChanges(ArchivedTable table, long fromMillis, long toMillis) {
        NavigableMap<Bytes, Bytes> before = trueItems(table, fromMillis);
        NavigableMap<Bytes, Change> earlier = table.lastChanges(fromMillis);
        List<NetChange> changes = new ArrayList<>();
        table.lastChanges(toMillis).forEach((position, change) -> {
            Bytes old = before.get(position);
            if (change != earlier.get(position) && (old != null || change.newItem() != null)) {
                changes.add(new NetChange(position, old, change.newItem(), change.atMillis(), false));
            }
        });
        return changes;
    }

    private static List<NetChange> changes(ArchivedTable table, long fromMillis, long toMillis) {
        List<NetChange> changes = new ArrayList<>();
        for (int group = 0; group < table.archive().groups(); group++) {
            try (ArchiveCursor<NetChange> reading =
                    reader(table).changes(table.archive(), group, fromMillis, toMillis)) {
                for (NetChange change = reading.next(); change != null; change = reading.next()) {
                    changes.add(change);
                }
            }
        }
        changes.sort(Comparator.comparing(NetChange::position));
        return changes;
    }

    private static ArchiveReader reader(ArchivedTable table) {
        return new ArchiveReader(table.store, MemoryScratch::new);
    }
}
