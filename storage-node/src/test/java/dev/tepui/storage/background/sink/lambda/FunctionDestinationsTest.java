package dev.tepui.storage.background.sink.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.background.sink.destination.Destination;
import dev.tepui.storage.background.sink.destination.SendOutcome;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.simulation.sinks.FunctionTables;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that two tables whose sinks name the same Secret never share a function. */
class FunctionDestinationsTest {
    private static final String TOKEN = "t".repeat(32);

    @Test
    void shouldWaitIfTheSecretNamesAnotherTable() {
        Table orders = FunctionTables.orders();
        Destination destination = new FunctionDestinations(null, tokens("OrdersV2"), "eu-test-1")
                .open(orders, orders.consumers().sinks().wanted().getFirst());

        assertThat(destination.send(null, List.of()))
                .isCompletedWithValue(
                        new SendOutcome.Waiting("the Secret token belongs to a function of another table"));
    }

    @Test
    void shouldUseSeparateQueuesWhileMembersHoldDifferentVersionsOfTheSecret() {
        String queue = tokens("orders").find("token").function();

        assertThat(tokens("orders").authenticate(TOKEN)).isEqualTo(queue);
        assertThat(tokens("OrdersV2").authenticate(TOKEN)).isNotNull().isNotEqualTo(queue);
        assertThat(FunctionTokens.secretOf(queue)).isEqualTo("token");
    }

    private static FunctionTokens tokens(String table) {
        return new FunctionTokens(() -> List.of("token"), secret -> Map.of("token", TOKEN, "table", table));
    }
}
