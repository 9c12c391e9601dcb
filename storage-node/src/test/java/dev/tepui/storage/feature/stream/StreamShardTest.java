package dev.tepui.storage.feature.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.TableStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a stream's shards are derived from the split history of a pool's groups. */
class StreamShardTest {
    private static final long BEGAN = 1_764_000_000_125L;

    private static TableStream stream(long disabledAtMillis) {
        return new TableStream("label", ViewType.KEYS_ONLY, TableStream.Status.ENABLED, BEGAN, disabledAtMillis);
    }

    private static String id(long moment, int group) {
        return "shardId-%020d-%08d".formatted(moment, group);
    }

    @Test
    void shouldCloseTheShardOfASplitGroupAndOpenTwo() {
        GroupLayout layout =
                GroupLayout.of(2).with(new Split(0, 2, 100, 70, BEGAN + 5)).with(new Split(2, 3, 200, 90, BEGAN + 9));

        assertThat(StreamShard.of(stream(0), layout))
                .containsExactly(
                        new StreamShard(0, BEGAN, null, Position.START, Position.endOf(70), BEGAN + 5),
                        new StreamShard(1, BEGAN, null, Position.START, null, 0),
                        new StreamShard(0, BEGAN + 5, id(BEGAN, 0), Position.endOf(70), null, 0),
                        new StreamShard(2, BEGAN + 5, id(BEGAN, 0), Position.endOf(70), Position.endOf(90), BEGAN + 9),
                        new StreamShard(2, BEGAN + 9, id(BEGAN + 5, 2), Position.endOf(90), null, 0),
                        new StreamShard(3, BEGAN + 9, id(BEGAN + 5, 2), Position.endOf(90), null, 0));
        assertThat(StreamShard.of(stream(0), layout).getFirst().id()).hasSizeBetween(28, 65);
    }

    @Test
    void shouldIgnoreSplitsBeforeAndAfterTheStream() {
        GroupLayout layout =
                GroupLayout.of(1).with(new Split(0, 1, 100, 70, BEGAN - 5)).with(new Split(1, 2, 200, 90, BEGAN + 9));

        assertThat(StreamShard.of(stream(BEGAN + 7), layout))
                .extracting(StreamShard::id)
                .containsExactly(id(BEGAN, 0), id(BEGAN, 1), id(BEGAN, 2));
    }

    /** Another leader's clock may be behind. */
    @Test
    void shouldNameChildrenAfterTheirParents() {
        GroupLayout layout =
                GroupLayout.of(1).with(new Split(0, 1, 100, 70, BEGAN + 9)).with(new Split(0, 2, 50, 90, BEGAN + 1));

        List<StreamShard> shards = StreamShard.of(stream(0), layout);
        assertThat(shards).extracting(StreamShard::id).isSorted();
        for (StreamShard shard : shards) {
            assertThat(shard.parentId())
                    .satisfiesAnyOf(
                            id -> assertThat(id).isNull(), id -> assertThat(id).isLessThan(shard.id()));
        }
    }
}
