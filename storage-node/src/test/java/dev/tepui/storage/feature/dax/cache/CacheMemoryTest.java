package dev.tepui.storage.feature.dax.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.dax.cache.CacheMemory.Share;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.simulation.ManualTime;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CacheMemoryTest {
    private static final int ENTRY_BYTES = 1_000;
    private static final int ENTRIES_MAX = 700;
    private static final Account TENANT = new Account("111111111111");
    private static final Share ITEMS = new Share(Account.OWNER, false);

    private final ManualTime time = new ManualTime();
    private final CacheMemory memory = new CacheMemory(ENTRIES_MAX * ENTRY_BYTES, time);

    private void read(Share share, int keys) {
        IntStream.range(0, keys)
                .filter(key -> memory.find(share, key) == null)
                .forEach(key -> memory.put(
                        share, key, new CacheEntry.Response(null, null, null, List.of(), 0, List.of(), ENTRY_BYTES)));
    }

    private long cached(Share share, int keys) {
        return IntStream.range(0, keys)
                .filter(key -> memory.find(share, key) != null)
                .count();
    }

    @Test
    void shouldKeepItemsBesideRepeatedScansAndOtherAccounts() {
        read(ITEMS, 250);
        for (int round = 0; round < 5; round++) {
            read(new Share(Account.OWNER, true), 2 * ENTRIES_MAX);
            read(new Share(TENANT, true), 2 * ENTRIES_MAX);
            read(new Share(TENANT, false), 2 * ENTRIES_MAX);
        }

        assertThat(cached(ITEMS, 250)).isEqualTo(250);
        assertThat(memory.usedBytes()).isLessThanOrEqualTo(memory.maxBytes());
    }

    @Test
    void shouldGiveTheShareOfAnIdleAccountToTheOthers() {
        read(new Share(TENANT, false), ENTRIES_MAX);
        assertThat(cached(ITEMS, ENTRIES_MAX)).isZero();

        time.pass(6 * 60_000);
        memory.cleanUp();
        read(ITEMS, ENTRIES_MAX);

        assertThat(cached(ITEMS, ENTRIES_MAX)).isEqualTo(ENTRIES_MAX);
    }
}
