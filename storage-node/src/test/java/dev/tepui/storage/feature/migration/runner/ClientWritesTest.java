package dev.tepui.storage.feature.migration.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Item;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ClientWritesTest {
    private static final long NOW_SECONDS = 1_800_000_000;

    private final SimulatedTables tables = new SimulatedTables(new SplittableRandom(1), false);
    private final TargetItems target = tables.transfer(1_000, () -> {}).target();

    private SourceChange deletionOf(Item item) {
        tables.target.put(TestItems.id(item), item);
        return deletion(TestItems.id(item), false);
    }

    private static SourceChange deletion(int id, boolean isMarked) {
        return new SourceChange(TestItems.key(id), null, NOW_SECONDS * 1_000, isMarked, "1");
    }

    private static Item expiringAt(int id, long second) {
        return new Item(
                Map.of("id", TestItems.key(id).get("id"), "expires", new AttributeValue.N(BigDecimal.valueOf(second))));
    }

    @Test
    void shouldJudgeADeletionByThePreviousChangeOfItsItem() throws InterruptedException {
        SourceChange insert =
                new SourceChange(TestItems.key(1), TestItems.item(1, "new"), NOW_SECONDS * 1_000, false, "1");
        SourceChange shorten =
                new SourceChange(TestItems.key(2), expiringAt(2, NOW_SECONDS - 9), NOW_SECONDS * 1_000, false, "1");
        SourceChange expired = deletionOf(expiringAt(2, NOW_SECONDS + 60));

        assertThat(new ClientWrites(target, TestItems.KEYS, "expires")
                        .among(List.of(insert, shorten, deletion(1, false), expired)))
                .containsExactly(insert, shorten, deletion(1, false));
    }

    @Test
    void shouldRecognizeExpiriesThatAnotherRegionReplicated() throws InterruptedException {
        SourceChange expired = deletionOf(expiringAt(1, NOW_SECONDS - 60));
        SourceChange live = deletionOf(expiringAt(2, NOW_SECONDS + 60));
        SourceChange permanent = deletionOf(TestItems.item(3, "no expiry"));
        SourceChange absent = deletion(4, false);
        SourceChange put = new SourceChange(TestItems.key(5), expiringAt(5, 1), NOW_SECONDS * 1_000, false, "1");
        List<SourceChange> changes = List.of(expired, put, live, deletion(6, true), absent, permanent);

        assertThat(new ClientWrites(target, TestItems.KEYS, "expires").among(changes))
                .containsExactly(put, live, permanent);
        assertThat(new ClientWrites(target, TestItems.KEYS, null).among(changes))
                .as("without a TTL attribute, only the marker counts")
                .containsExactly(expired, put, live, absent, permanent);
    }
}
