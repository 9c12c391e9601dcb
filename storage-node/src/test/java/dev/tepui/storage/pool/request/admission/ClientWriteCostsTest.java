package dev.tepui.storage.pool.request.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.command.ItemKey;
import org.junit.jupiter.api.Test;

class ClientWriteCostsTest {
    private static final ItemKey KEY = new ItemKey(1, 1, null);

    @Test
    void shouldLetOneLargeItemFillTheSmallestWindow() {
        assertThat(Demand.ofWrite(KEY, 1, 60_000).cost()).isGreaterThan(Gate.PROPOSALS.floor());
    }

    @Test
    void shouldNotSurchargeABatchOfSmallItems() {
        assertThat(Demand.ofWrite(KEY, 25, 60_000).cost()).isEqualTo(Costs.ofWrite(25, 60_000));
    }
}
