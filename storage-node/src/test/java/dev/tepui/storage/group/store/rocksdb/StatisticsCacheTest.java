package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.StoreLayout;
import org.junit.jupiter.api.Test;

class StatisticsCacheTest {
    private static final byte[] KEY = StoreLayout.statistics(0, 1);
    private static final byte[] OLD = {1};
    private static final byte[] NEW = {2};

    private final StatisticsCache cache = new StatisticsCache();

    private static WriteBatch putting(byte[] value) {
        WriteBatch batch = new WriteBatch();
        batch.put(Family.STATISTICS, KEY, value);
        return batch;
    }

    private byte[] cached() {
        return cache.get(KEY, () -> Store.NOT_IN_MEMORY);
    }

    @Test
    void shouldKeepWhatWasLoadedOrWritten() {
        assertThat(cached()).isSameAs(Store.NOT_IN_MEMORY);
        cache.get(KEY, () -> null);
        assertThat(cached()).isNull();

        cache.write(putting(NEW), () -> {});

        assertThat(cached()).isEqualTo(NEW);
    }

    /** Otherwise a read could find a dropped table open, but without its items. */
    @Test
    void shouldLeaveReadsToTheDatabaseDuringAWrite() {
        cache.get(KEY, () -> OLD);

        cache.write(putting(NEW), () -> {
            assertThat(cache.get(KEY, () -> OLD)).isEqualTo(OLD);
            assertThat(cached()).isSameAs(Store.NOT_IN_MEMORY);
        });
    }

    @Test
    void shouldNotKeepAValueThatAWriteReplacedWhileItWasLoaded() {
        cache.get(KEY, () -> {
            cache.write(putting(NEW), () -> {});
            return OLD;
        });

        assertThat(cached()).isEqualTo(NEW);
    }

    @Test
    void shouldForgetValuesThatARangeOrAnImportMayHaveChanged() {
        WriteBatch batch = putting(NEW);
        batch.deleteRange(Family.STATISTICS, StoreLayout.groupFrom(0), StoreLayout.groupTo(0));
        cache.write(batch, () -> {});
        assertThat(cached()).isSameAs(Store.NOT_IN_MEMORY);

        cache.get(KEY, () -> OLD);
        cache.writeAny(() -> {});
        assertThat(cached()).isSameAs(Store.NOT_IN_MEMORY);
    }

    @Test
    void shouldNotKeepAValueWhoseWriteFailed() {
        assertThatThrownBy(() -> cache.write(putting(NEW), () -> {
                    throw new StoreException("provoked by a test", null);
                }))
                .isInstanceOf(StoreException.class);

        assertThat(cached()).isSameAs(Store.NOT_IN_MEMORY);
    }
}
