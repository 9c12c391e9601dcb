package dev.tepui.storage.background.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.admission.Demand;
import dev.tepui.storage.pool.request.admission.Gate;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.LocalScheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads numbers into two unreliable groups. */
class ItemLoaderTest {
    private static final int ITEM_BYTES = 1_000;

    /** Lets every pause pass at once. */
    private static final class SkippingTime implements LocalScheduler {
        private long millis;

        @Override
        public long nowMillis() {
            return millis;
        }

        @Override
        public void schedule(Runnable task, long delayMillis) {
            millis += delayMillis;
            task.run();
        }
    }

    private final SkippingTime time = new SkippingTime();
    private final Admission admission = new Admission(time, 1, () -> -1, table -> Account.OWNER);
    private final List<Integer> stored = new ArrayList<>();
    private final List<Integer> batchSizes = new ArrayList<>();

    /** {@code taken} returns how many items of a batch are stored, or throws. */
    private ItemLoader<Integer> loader(IntUnaryOperator taken) {
        ItemLoader.Target<Integer> target = new ItemLoader.Target<>() {
            @Override
            public int groupCount() {
                return 2;
            }

            @Override
            public int groupOf(Integer item) {
                return item % 2;
            }

            @Override
            public int bytesOf(Integer item) {
                return ITEM_BYTES;
            }

            @Override
            public CompletionStage<Supplier<List<Integer>>> send(int group, List<Integer> items) {
                assertThat(items).allMatch(item -> groupOf(item) == group);
                batchSizes.add(items.size());
                return CompletableFuture.completedFuture(items.size()).thenApply(size -> {
                    int count = taken.applyAsInt(size);
                    stored.addAll(items.subList(0, count));
                    return () -> items.subList(count, size);
                });
            }
        };
        return new ItemLoader<>(new BackgroundRunner(time, admission.budget()), Work.LOAD, new LoadWindow(), target);
    }

    private static void load(ItemLoader<Integer> loader, int items) throws InterruptedException {
        for (int item = 0; item < items; item++) {
            loader.add(item);
        }
        loader.drain();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldStoreEveryItemOnceDespiteFailuresAndPartialBatches(long seed) throws InterruptedException {
        Random random = new Random(seed);

        load(
                loader(size -> {
                    if (random.nextInt(4) == 0) {
                        throw new Groups.UnavailableException("no leader");
                    }
                    return random.nextBoolean() ? size : random.nextInt(size);
                }),
                5_000);

        assertThat(stored.stream().sorted())
                .isEqualTo(IntStream.range(0, 5_000).boxed().toList());
    }

    @Test
    void shouldReportTheReasonAfterAMinuteWithoutProgress() {
        ItemLoader<Integer> loader = loader(size -> {
            throw new Groups.UnavailableException("no leader");
        });

        assertThatThrownBy(() -> load(loader, 10))
                .isInstanceOf(Groups.UnavailableException.class)
                .hasMessageContaining("no leader");
        assertThat(time.nowMillis()).isBetween(60_000L, 61_000L);
    }

    @Test
    void shouldTakeSmallStepsAndPauseBesideClients() throws InterruptedException {
        load(loader(size -> size), 10_000);
        assertThat(time.nowMillis()).isZero();
        int largest = Collections.max(batchSizes);

        batchSizes.clear();
        admission.enter(Gate.READS, Demand.ofGet(new ItemKey(1, 0, null), 1));
        load(loader(size -> size), 10_000);

        assertThat(time.nowMillis()).isPositive();
        assertThat(Collections.max(batchSizes)).isLessThan(largest / 4);
    }
}
