package dev.tepui.storage.feature.backup.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.property.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests reading a key range of an archive. */
class ArchiveRangeTest {
    private final RandomGenerator random = Seed.random(ArchiveRangeTest.class);

    @Test
    void shouldReturnTheItemsOfARangeAcrossSplits() {
        int items = 0;
        for (int history = 0; history < 20; history++) {
            ArchivedTable table = new ArchivedTable(random);
            for (int step = 0; step < 400; step++) {
                table.step();
            }
            long last = table.settle();
            GroupLineage lineage = new GroupLineage(table.store, table.archive());
            if (IntStream.range(0, table.archive().groups())
                    .anyMatch(group -> lineage.of(group, last).isEmpty())) {
                continue;
            }
            NavigableMap<Bytes, Change> all = table.lastChanges(last);
            List<Bytes> positions = List.copyOf(all.keySet());
            int from = random.nextInt(positions.size());
            KeyCodec.Range range =
                    new KeyCodec.Range(positions.get(from), positions.get(random.nextInt(from, positions.size())));

            List<Bytes> found = new ArrayList<>();
            for (int group = 0; group < table.archive().groups(); group++) {
                ArchiveReader reader = new ArchiveReader(table.store, MemoryScratch::new, range);
                try (ArchiveCursor<ArchivedItem> cursor = reader.items(table.archive(), group, last)) {
                    for (ArchivedItem item = cursor.next(); item != null; item = cursor.next()) {
                        found.add(item.item());
                    }
                }
            }

            assertThat(found)
                    .containsExactlyInAnyOrderElementsOf(all.subMap(range.from(), range.to()).values().stream()
                            .map(Change::newItem)
                            .filter(Objects::nonNull)
                            .toList());
            items += found.size();
        }
        assertThat(items).isGreaterThan(20);
    }
}
