package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentItemSizesTest {
    private static final byte[] KEY = StoreLayout.item(7, 0, new Bytes(new byte[1]));

    private final RecentItemSizes sizes = new RecentItemSizes();

    @Test
    void shouldRiseAtOnceAndFallGradually() {
        sizes.record(Family.ITEMS, KEY, new byte[400_000]);
        sizes.record(Family.ITEMS, KEY, new byte[100]);
        assertThat(sizes.bytes(7)).isBetween(300_000, 399_999);

        IntStream.range(0, 100).forEach(i -> sizes.record(Family.ITEMS, KEY, new byte[100]));

        assertThat(sizes.bytes(7)).isEqualTo(100);
    }

    @Test
    void shouldCountOnlyTheExistingItemsOfATable() {
        WriteBatch batch = new WriteBatch();
        batch.put(Family.ITEMS, KEY, new byte[1000]);
        batch.put(Family.CHANGES, KEY, new byte[2000]);

        sizes.record(batch);
        sizes.record(Family.ITEMS, KEY, null);

        assertThat(sizes.bytes(7)).isEqualTo(1000);
        assertThat(sizes.bytes(8)).isZero();
    }
}
