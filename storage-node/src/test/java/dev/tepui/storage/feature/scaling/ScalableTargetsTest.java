package dev.tepui.storage.feature.scaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Suspended;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ScalableTargetsTest {
    private static final ScalableDimension WRITES = new ScalableDimension("orders", null, Units.WRITE);

    private final InMemoryPool pool = new InMemoryPool();
    private final ScalableTargets targets = new ScalableTargets(pool, pool);

    /** The autoscaler records its activity in a target that a client changes at the same time. */
    @Test
    void shouldRecomputeAfterAConcurrentUpdate() {
        change(before -> target(1, 10));

        ScalableTarget changed = change(before -> {
            if (before.maxUnits() == 10) {
                change(other -> other.with(other.minUnits(), 20, other.suspended()));
            }
            return before.with(2, before.maxUnits(), before.suspended());
        });

        assertThat(changed).isEqualTo(target(2, 20));
        assertThat(pool.current().scaling()).containsExactly(Map.entry(WRITES.text(), changed));
    }

    @Test
    void shouldFailAfterTooManyConcurrentUpdates() {
        change(before -> target(1, 10));

        assertThatThrownBy(() -> change(before -> {
                    change(other -> other.with(1, other.maxUnits() + 1, other.suspended()));
                    return before.with(2, 2, before.suspended());
                }))
                .hasCauseInstanceOf(Groups.UnavailableException.class);
    }

    @Test
    void shouldRemoveATarget() {
        change(before -> target(1, 10));

        assertThat(change(before -> null)).isNull();

        assertThat(pool.current().scaling()).isEmpty();
    }

    private ScalableTarget change(UnaryOperator<ScalableTarget> change) {
        return targets.change(WRITES, (catalogue, before) -> change.apply(before))
                .toCompletableFuture()
                .join();
    }

    private static ScalableTarget target(long min, long max) {
        return new ScalableTarget(
                WRITES,
                "id",
                min,
                max,
                Suspended.NOTHING,
                1,
                null,
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                List.of(),
                null);
    }
}
