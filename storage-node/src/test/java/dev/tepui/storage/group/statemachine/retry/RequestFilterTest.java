package dev.tepui.storage.group.statemachine.retry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.property.Seed;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestFilterTest {
    private static final int GROUP = 3;

    private final RandomGenerator random = Seed.random(RequestFilterTest.class);
    private final MemoryStore store = new MemoryStore();
    private final RequestFilter filter = new RequestFilter(store, GROUP);

    private List<byte[]> keys(long epoch, long count) {
        return LongStream.range(0, count)
                .mapToObj(i -> StoreLayout.request(GROUP, epoch, new UUID(random.nextLong(), random.nextLong())))
                .toList();
    }

    private WriteBatch store(List<byte[]> keys) {
        WriteBatch batch = new WriteBatch();
        keys.forEach(key -> batch.put(Family.REQUESTS, key, new byte[1]));
        store.write(batch);
        return batch;
    }

    @ParameterizedTest
    @ValueSource(longs = {5, ClientRequests.FIRST_EPOCH})
    void shouldPassEveryStoredKeyAndFewOthers(long epoch) {
        List<byte[]> stored = keys(epoch, RequestHistory.EPOCH_ENTRIES);
        assertThat(stored).noneMatch(filter::mayContain);

        filter.written(store(stored));

        assertThat(stored).allMatch(filter::mayContain);
        assertThat(keys(epoch, 2_000)).filteredOn(filter::mayContain).hasSizeLessThan(200);
    }

    @Test
    void shouldPassKeysThatWereStoredBeforeTheirEpochWasFirstUsed() {
        List<byte[]> beforeTheStart = keys(5, 10);
        List<byte[]> beforeALookup = keys(6, 10);

        store(beforeTheStart);
        filter.written(store(beforeALookup));

        assertThat(beforeTheStart).allMatch(filter::mayContain);
        assertThat(beforeALookup).allMatch(filter::mayContain);
    }

    @Test
    void shouldDiscardTheFiltersOfDeletedEpochs() {
        List<byte[]> expired = keys(5, 10);
        List<byte[]> kept = keys(6, 10);
        for (List<byte[]> keys : List.of(expired, kept)) {
            filter.mayContain(keys.getFirst());
            filter.written(store(keys));
        }
        WriteBatch purge = new WriteBatch();
        purge.deleteRange(Family.REQUESTS, StoreLayout.requestsFrom(GROUP, 0), StoreLayout.requestsFrom(GROUP, 6));

        store.write(purge);
        filter.written(purge);

        assertThat(expired).noneMatch(filter::mayContain);
        assertThat(kept).allMatch(filter::mayContain);
    }
}
