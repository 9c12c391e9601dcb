package dev.tepui.storage.background.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.load.SortedItem;
import dev.tepui.storage.task.Pacer;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExternalSortTest {

    private static final int MEMORY_BYTES = 1_000;

    @TempDir
    Path directory;

    private static SortedItem item(int key) {
        Bytes bytes = new Bytes(ByteBuffer.allocate(Integer.BYTES).putInt(key).array());
        return new SortedItem(bytes, bytes);
    }

    /** The memory is so small that runs are merged on several levels. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldSortLikeASortedSet(boolean isEncrypted) throws InterruptedException {
        Set<SortedItem> expected = new TreeSet<>();
        List<SortedItem> sorted = new ArrayList<>();
        try (ExternalSort sort = new ExternalSort(
                new ScratchFiles(directory, () -> Long.MAX_VALUE, isEncrypted), Pacer.NONE, MEMORY_BYTES)) {
            for (int key : new Random(1).ints(2_000, 0, 3_000).toArray()) {
                expected.add(item(key));
                assertThat(sort.tryAdd(item(key))).isTrue();
            }
            sort.drainTo(sorted::add);
        }

        assertThat(sorted).isEqualTo(List.copyOf(expected));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldKeepAllItemsWhenTheSpaceIsExhausted() throws InterruptedException {
        List<SortedItem> sorted = new ArrayList<>();
        int items = 1;
        try (ExternalSort sort =
                new ExternalSort(new ScratchFiles(directory, () -> 10_000, false), Pacer.NONE, MEMORY_BYTES)) {
            while (sort.tryAdd(item(1_000 - items))) {
                items++;
            }
            sort.drainTo(sorted::add);
        }

        assertThat(items).isBetween(50, 500);
        assertThat(sorted).hasSize(items).isSorted();
    }
}
