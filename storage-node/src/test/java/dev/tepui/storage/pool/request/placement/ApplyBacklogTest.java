package dev.tepui.storage.pool.request.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.simulation.ManualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ApplyBacklogTest {
    private final ManualTime time = new ManualTime();
    private final ApplyBacklog backlog = new ApplyBacklog(time);
    private final List<CompletableFuture<Void>> proposed = new ArrayList<>();

    @Test
    void shouldProposeTheNextWriteWhenOneEnds() {
        IntStream.range(0, 64).forEach(i -> submit(1, 0, ItemSize.ITEM_MAX_BYTES));
        assertThat(proposed).hasSize(2);

        proposed.get(0).complete(null);
        proposed.get(1).completeExceptionally(new IllegalStateException());

        assertThat(proposed).hasSize(4);
    }

    @Test
    void shouldNotDelayOtherTablesOtherGroupsOrSmallItems() {
        submit(1, 0, 10 * ApplyBacklog.MAX_BYTES);

        submit(2, 0, ItemSize.ITEM_MAX_BYTES);
        submit(1, 1, ItemSize.ITEM_MAX_BYTES);
        submit(1, 0, ApplyBacklog.COUNTED_MIN_BYTES - 1);

        assertThat(proposed).hasSize(4);
    }

    @Test
    void shouldNeverProposeAThrottledWrite() {
        submit(1, 0, ApplyBacklog.MAX_BYTES);
        CompletableFuture<Void> late = submit(1, 0, ApplyBacklog.MAX_BYTES);

        time.pass(Admission.WAIT_MAX_MILLIS);
        submit(1, 0, ApplyBacklog.MAX_BYTES);

        assertThat(late.exceptionNow()).isInstanceOf(Groups.OverloadedException.class);
        assertThat(backlog.rejected()).isOne();
        assertThat(proposed).hasSize(1);
        proposed.get(0).complete(null);
        proposed.get(1).complete(null);
        assertThat(proposed).hasSize(2);
    }

    /** A deposed leader rejects each proposal at once. */
    @Test
    void shouldDrainALongQueueWithoutRecursion() {
        submit(1, 0, ApplyBacklog.MAX_BYTES);
        List<CompletionStage<Integer>> queued = IntStream.range(0, 10_000)
                .mapToObj(i -> backlog.submit(1, 0, ApplyBacklog.MAX_BYTES, () -> CompletableFuture.completedFuture(i)))
                .toList();

        proposed.getFirst().complete(null);

        assertThat(queued.getLast()).isCompletedWithValue(9_999);
    }

    private CompletableFuture<Void> submit(int table, int group, long bytes) {
        return backlog.submit(table, group, bytes, () -> {
                    proposed.add(new CompletableFuture<>());
                    return proposed.getLast();
                })
                .toCompletableFuture();
    }
}
