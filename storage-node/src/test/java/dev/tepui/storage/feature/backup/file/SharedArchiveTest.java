package dev.tepui.storage.feature.backup.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.property.Seed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedArchiveTest {
    @Test
    void shouldHaveAllThatARestoreNeedsAndNothingLater() {
        RandomGenerator random = new SplittableRandom(Seed.of(SharedArchiveTest.class));
        for (int round = 0; round < 20; round++) {
            ArchivedTable table = new ArchivedTable(random);
            long atMillis;
            // The first recovery point follows the first full copy.
            do {
                IntStream.range(0, 200).forEach(step -> table.step());
                atMillis = table.settle();
            } while (ArchivePropertyTest.firstOf(table, atMillis) > atMillis);
            Archive archive = table.archive();
            List<ArchivedItem> expected = items(table.store, archive, atMillis);
            List<ArchivedItem> newest = items(table.store, archive, Long.MAX_VALUE - 1);
            IntStream.range(0, 200).forEach(step -> table.step());
            table.settle();
            table.store.put("catalogues/a-pool", new byte[1]);

            SharedArchive shared = new SharedArchive(table.store, archive, atMillis);

            assertThat(items(shared, archive, atMillis)).isEqualTo(expected);
            assertThat(names(shared, "")).isEmpty();
            assertThat(items(shared, archive, Long.MAX_VALUE - 1)).isEqualTo(newest);
            assertThatThrownBy(() -> items(shared, table.archive(), Long.MAX_VALUE - 1))
                    .hasMessageContaining("cannot use");
            for (String name :
                    List.of("catalogues/a-pool", archive.path() + "0000/../../../../../../catalogues/a-pool")) {
                assertThatThrownBy(() -> shared.read(name)).hasMessageContaining("not shared");
            }
        }
    }

    private static Set<String> names(ObjectStore store, String prefix) {
        Set<String> names = new HashSet<>();
        store.list(prefix, entry -> names.add(entry.name()));
        return names;
    }

    private static List<ArchivedItem> items(ObjectStore store, Archive archive, long atMillis) {
        List<ArchivedItem> items = new ArrayList<>();
        for (int group = 0; group < archive.groups(); group++) {
            try (ArchiveCursor<ArchivedItem> cursor =
                    new ArchiveReader(store, MemoryScratch::new).items(archive, group, atMillis)) {
                Stream.generate(cursor::next).takeWhile(Objects::nonNull).forEach(items::add);
            }
        }
        return items;
    }
}
