package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ScratchDirectoryTest {
    @TempDir
    Path directory;

    @Test
    void shouldLeaveNothingBehind() throws Exception {
        Path root = directory.resolve("scratch");
        Files.createDirectories(root.resolve("7/db"));
        Files.writeString(root.resolve("7/db/left"), "by a process that was killed");

        ScratchDirectory scratch = new ScratchDirectory(root, 0, true);

        assertThat(root).doesNotExist();
        byte[] key = {1};
        try (ScratchSpace one = scratch.open();
                ScratchSpace other = scratch.open()) {
            WriteBatch batch = new WriteBatch();
            batch.put(Family.ITEMS, key, new byte[] {2});
            one.store().write(batch);
            assertThat(one.store().get(Family.ITEMS, key)).containsExactly(2);
            assertThat(other.store().get(Family.ITEMS, key)).isNull();
        }
        assertThat(root).isEmptyDirectory();
    }

    /** Otherwise each retry would find less free space. */
    @Test
    void shouldLeaveNothingBehindWhenThereWasNoRoom() {
        Path root = directory.resolve("scratch");
        try (ScratchSpace full = new ScratchDirectory(root, Long.MAX_VALUE, false).open()) {
            WriteBatch batch = new WriteBatch();
            batch.put(Family.ITEMS, new byte[] {1}, new byte[] {2});
            full.store().write(batch);
        }
        assertThat(root).isEmptyDirectory();
    }

    /** Clients cannot write once less than the reserve is free. */
    @Test
    void shouldLeaveTheReserveOfTheDisk() {
        assertThat(ScratchDirectory.usableBytes(100, 40)).isEqualTo(30);
        assertThat(ScratchDirectory.usableBytes(30, 40)).isOne();
    }
}
